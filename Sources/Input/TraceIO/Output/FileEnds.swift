/// The first and the last bytes of a regular file, which show what wrote it.
struct FileEnds {
  private static let headLength = 1 << 16
  private static let tailLength = 256

  /// Both are empty if the file cannot be read.
  private(set) var head: [UInt8] = []
  private var tail: [UInt8] = []
  /// Whether `head` is the whole file.
  let isWhole: Bool

  /// Nil for anything but a regular file.
  init?(at path: String) {
    guard let status = Platform.status(of: path), status.kind == .regular else { return nil }
    let length = Int(status.length)
    isWhole = length <= Self.headLength
    guard let descriptor = try? Platform.openForReading(path) else { return }
    defer { try? Platform.close(descriptor) }
    head = Self.read(descriptor, at: 0, count: Self.headLength)
    tail = Self.read(descriptor, at: max(length - Self.tailLength, 0), count: Self.tailLength)
  }

  /// The head as text.
  var opening: String { Self.text(head[...]) }

  /// The tail as text, without the final line break.
  var ending: String {
    let text = Self.text(tail[...])
    return text.hasSuffix("\n") ? String(text.dropLast()) : text
  }

  /// The lines of the head that are complete and not empty.
  var lines: [String] {
    let all = head.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    return (isWhole ? all[...] : all.dropLast()).map(Self.text).filter { !$0.isEmpty }
  }

  /// Drops carriage returns, which Git may add when it checks a file out.
  private static func text(_ bytes: ArraySlice<UInt8>) -> String {
    String(decoding: bytes.filter { $0 != UInt8(ascii: "\r") }, as: UTF8.self)
  }

  private static func read(_ descriptor: CInt, at offset: Int, count: Int) -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: count)
    let length = bytes.withUnsafeMutableBytes { try? Platform.read(descriptor, at: offset, into: $0) }
    return Array(bytes[..<(length ?? 0)])
  }
}
