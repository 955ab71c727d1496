/// The first and the last bytes of a regular file, which show what wrote it.
struct FileEnds {
  private static let headLength = 1 << 16
  static let tailLength = 256

  private let path: String
  private let length: Int
  /// Both are empty if the file cannot be read.
  private(set) var head: [UInt8] = []
  private var tail: [UInt8] = []

  /// Nil for anything but a regular file.
  init?(at path: String) {
    guard let status = Platform.status(of: path), status.kind == .regular else { return nil }
    self.path = path
    length = Int(status.length)
    guard let descriptor = try? Platform.openForReading(path) else { return }
    defer { try? Platform.close(descriptor) }
    head = Self.read(descriptor, at: 0, count: Self.headLength)
    tail = Self.read(descriptor, at: max(length - Self.tailLength, 0), count: Self.tailLength)
  }

  var namesRaftTrace: Bool { [head, tail].contains(where: OutputStamp.isNamed) }

  /// Whether a stamp at either end has the checksum of the file, which this reads whole.
  var matchesStamp: Bool {
    let inHead = head.firstRange(of: OutputStamp.label.utf8)?.upperBound
    let inTail = tail.endOfLast(OutputStamp.label).map { length - tail.count + $0 }
    return [inHead, inTail].compactMap(\.self).contains(where: hasChecksum(at:))
  }

  private func hasChecksum(at offset: Int) -> Bool {
    guard let descriptor = try? Platform.openForReading(path) else { return false }
    defer { try? Platform.close(descriptor) }
    var checksum = Checksum(omitting: OutputStamp.omittedBytes(at: offset, in: head))
    while case let part = Self.read(descriptor, at: checksum.length, count: Self.headLength), !part.isEmpty {
      checksum.add(part)
    }
    return checksum.digits == Self.read(descriptor, at: offset, count: Checksum.digitCount)
  }

  private static func read(_ descriptor: CInt, at offset: Int, count: Int) -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: count)
    let length = bytes.withUnsafeMutableBytes { try? Platform.read(descriptor, at: offset, into: $0) }
    return Array(bytes[..<(length ?? 0)])
  }
}
