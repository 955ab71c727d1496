/// The bytes that a pipe has delivered, by which it can be opened several times like a file.
///
/// The pipe is read only as far as a stream asks. When the bytes no longer fit in memory, they move to a temporary file if
/// several streams are open, and are forgotten otherwise. So a pipe that is read once needs no disk.
final class PipeCopy: @unchecked Sendable {
  private struct Entry { weak var copy: PipeCopy? }

  /// More than the order stage examines.
  private static let heldMaximum = 12 << 20
  private static let all = Locked<[String: Entry]>([:])

  private let name: String
  private let upstream: DescriptorStream
  /// Guards all variables.
  private let streamCount = Locked(0)
  /// The latest bytes, which begin at `heldOffset`; the earlier ones are in `file`, or forgotten if there is none.
  private var held: [UInt8] = []
  private var heldOffset = 0
  private var file: CInt?
  /// Keeps a search for the format of an endless pipe from filling the disk.
  private var fileLengthMaximum = 1 << 30
  private var failure: ReadingError?
  private var hasEnded = false
  /// Keeps the copy alive until its next stream is opened.
  private var parked: PipeCopy?

  /// Opens a pipe; `-` is standard input.
  init(opening path: String) throws(ReadingError) {
    let descriptor: CInt
    do { descriptor = path == "-" ? Platform.standardInput : try Platform.openForReading(path) } catch {
      throw ReadingError(error, file: path)
    }
    name = InputPath.name(of: path)
    upstream = DescriptorStream(descriptor, name: name, closesDescriptor: path != "-")
    Self.all.withLock { $0[name] = Entry(copy: self) }
  }

  deinit { if let file { try? Platform.close(file) } }

  /// The copy of the pipe with this path or name, while something uses it.
  static func existing(_ path: String) -> PipeCopy? { all.withLock { $0[InputPath.name(of: path)]?.copy } }

  func addStream() {
    streamCount.withLock {
      $0 = $0 + 1
      parked = nil
    }
  }
  func removeStream() { streamCount.withLock { $0 -= 1 } }
  func park() { streamCount.withLock { _ in parked = self } }
  func allowAnyLength() { streamCount.withLock { _ in fileLengthMaximum = .max } }

  /// Reads from an offset, waiting for the pipe to reach it; returns 0 at the end.
  func read(at offset: Int, into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    try streamCount.withLock { count in
      Result { () throws(ReadingError) in try read(at: offset, into: output, isShared: count > 1) }
    }.get()
  }

  private func read(at offset: Int, into output: UnsafeMutableRawBufferPointer, isShared: Bool)
    throws(ReadingError) -> Int
  {
    while offset >= heldOffset + held.count {
      if hasEnded { return 0 }
      let hasForgotten = heldOffset > 0 && file == nil
      if hasForgotten || held.count >= Self.heldMaximum {
        if isShared, !hasForgotten {
          try store()
        } else if let file = file.take() {
          try? Platform.close(file)
        }
        heldOffset += held.count
        held.removeAll(keepingCapacity: file != nil || hasForgotten)
      }
      let count = try upstream.read(into: output)
      held += UnsafeRawBufferPointer(rebasing: output[..<count])
      hasEnded = count == 0
    }
    if offset >= heldOffset {
      let bytes = held[(offset - heldOffset)...].prefix(output.count)
      bytes.withUnsafeBytes { output.copyMemory(from: $0) }
      return bytes.count
    }
    guard let file else { throw unreadable("the pipe has already been read") }
    do { return try Platform.read(file, at: offset, into: output) } catch { throw unreadable(error.reason) }
  }

  /// Appends the held bytes to a file without a name, which disappears with the process.
  private func store() throws(ReadingError) {
    if let failure { throw failure }
    guard heldOffset < fileLengthMaximum else {
      throw unreadable("the pipe is too long to be examined; save it to a file first")
    }
    let folder = Platform.environment("TMPDIR") ?? "/tmp"
    do {
      if file == nil { file = try Platform.createUnnamed(in: folder) }
      if let file { try Platform.write(held, to: file) }
    } catch {
      let refusal = unreadable(
        "its temporary copy in \(folder) failed (\(error.reason)); set TMPDIR to another folder")
      failure = refusal
      throw refusal
    }
  }

  private func unreadable(_ reason: String) -> ReadingError {
    ReadingError(file: name, kind: .unreadable(reason: reason))
  }
}
