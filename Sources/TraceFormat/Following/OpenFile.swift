/// A file that stays open for reading, even if it is renamed or deleted.
final class OpenFile {
  /// The first and the last bytes that were read of a file, by which the file or a copy of it is recognized.
  struct Mark {
    fileprivate static let lengthMaximum = 1024

    private(set) var offset = 0
    private(set) var head: [UInt8] = []
    private(set) var tail: [UInt8] = []

    mutating func advance(past bytes: [UInt8]) {
      offset += bytes.count
      head += bytes.prefix(Self.lengthMaximum - head.count)
      tail = Array((tail + bytes.suffix(Self.lengthMaximum)).suffix(Self.lengthMaximum))
    }
  }

  let identity: Platform.Status.Identity
  let path: String
  private let descriptor: CInt

  /// - Throws: why the path cannot be opened, or that it is not a regular file.
  init(_ path: String) throws(ReadingError) {
    let descriptor: CInt
    do { descriptor = try Platform.openWithoutWaiting(path) } catch { throw ReadingError(error, file: path) }
    guard let status = Platform.status(of: descriptor), status.kind == .regular else {
      try? Platform.close(descriptor)
      throw ReadingError(file: path, kind: .unreadable(reason: "it is no longer a regular file"))
    }
    self.path = path
    self.descriptor = descriptor
    identity = status.identity
  }

  deinit { try? Platform.close(descriptor) }

  /// Up to `count` bytes after a mark; nil if the file no longer has the mark's bytes at that offset.
  ///
  /// One system call reads both, so a file that was truncated and has grown again is never mistaken for the old one.
  func bytes(after mark: Mark, count: Int) throws(ReadingError) -> [UInt8]? {
    let start = mark.offset - mark.tail.count
    let length = min(mark.tail.count + count, (Platform.status(of: descriptor)?.length ?? .max) - start)
    guard length >= mark.tail.count else { return nil }
    var bytes = [UInt8](repeating: 0, count: length)
    do {
      let read = try bytes.withUnsafeMutableBufferPointer { (buffer) throws(Platform.Failure) in
        try Platform.read(descriptor, at: start, into: UnsafeMutableRawBufferPointer(buffer))
      }
      bytes.removeLast(length - read)
    } catch {
      throw ReadingError(error, file: path)
    }
    guard bytes.starts(with: mark.tail) else { return nil }
    bytes.removeFirst(mark.tail.count)
    return bytes
  }

  /// The first bytes, as many as a mark keeps.
  var head: [UInt8] { (try? bytes(after: Mark(), count: Mark.lengthMaximum)) ?? [] }

  /// Whether the file has the mark's last bytes at the mark's offset.
  func has(_ mark: Mark) -> Bool { (try? bytes(after: mark, count: 0)) != nil }
}
