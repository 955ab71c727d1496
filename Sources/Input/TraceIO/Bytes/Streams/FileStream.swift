import Synchronization

/// The bytes of a regular file.
///
/// Only a limited number of these streams keep their descriptor. The others open their file for each read, so that any
/// number of files can be read side by side.
final class FileStream: SeekableStream {
  /// The length when the file was opened.
  let length: Int
  /// The offset of the next read.
  var offset = 0

  private let path: String
  private let identity: Platform.Status.Identity
  private var descriptor: CInt?

  /// Half of the lowest common limit on open files.
  private static let keptMaximum = 128
  private static let keptCount = Atomic(0)

  init(path: String, status: Platform.Status) throws(ReadingError) {
    self.path = path
    length = status.length
    identity = status.identity
    release(try open())
  }

  deinit {
    guard let descriptor else { return }
    try? Platform.close(descriptor)
    Self.keptCount.subtract(1, ordering: .relaxed)
  }

  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    let current: CInt
    if let descriptor { current = descriptor } else { current = try open() }
    defer { if descriptor == nil { release(current) } }
    do {
      let count = try Platform.read(current, at: offset, into: output)
      offset += count
      return count
    } catch {
      throw ReadingError(error, file: path)
    }
  }

  func length(upTo maximum: Int) -> Int? { length <= maximum ? length : nil }

  private func open() throws(ReadingError) -> CInt {
    let opened: CInt
    do { opened = try Platform.openForReading(path) } catch { throw ReadingError(error, file: path) }
    guard offset == 0 || Platform.status(of: opened)?.identity == identity else {
      try? Platform.close(opened)
      throw ReadingError(
        file: path, kind: .unreadable(reason: "the file was replaced while it was being read"))
    }
    return opened
  }

  /// Keeps a descriptor for the next read if the limit allows, and closes it otherwise.
  private func release(_ opened: CInt) {
    guard Self.keptCount.add(1, ordering: .relaxed).newValue > Self.keptMaximum else {
      return descriptor = opened
    }
    Self.keptCount.subtract(1, ordering: .relaxed)
    try? Platform.close(opened)
  }
}
