/// Bytes that arrive over time, read without waiting for them.
protocol LiveSource: AnyObject {
  /// The descriptor that becomes readable when there is more; nil if the source must be polled.
  var signalingDescriptor: CInt? { get }
  /// The current paths of the source's files, oldest first, for reports to cite; empty for a pipe.
  var presentNames: [String] { get }

  func read() throws(ReadingError) -> LiveChunk
  /// Whether a file is one of this source's files, under whichever name.
  func hasRead(_ other: OpenFile) -> Bool
  /// Whether a file's name and its content so far are those of a copy that is made for a rotation.
  func mayBeCopied(to other: OpenFile) -> Bool
}

extension LiveSource {
  var signalingDescriptor: CInt? { nil }
  var presentNames: [String] { [] }

  func hasRead(_ other: OpenFile) -> Bool { false }
  func mayBeCopied(to other: OpenFile) -> Bool { false }

  /// The most bytes of one chunk.
  static var chunkLength: Int { LineReader.probeLength }
}

/// What one read of a live source gives.
enum LiveChunk {
  case bytes([UInt8])
  case nothingYet
  /// The following bytes are the start of a new file.
  case rotation(Rotation)
  case end
}

/// How a followed file was replaced.
package enum Rotation: String, Sendable {
  /// The old file was renamed and read to its end, and no other file came between.
  case renamed
  /// The old file was deleted or moved away, or another file may have come between.
  case replaced
  /// The file was emptied in place.
  case truncated

  package var mayLoseLines: Bool { self != .renamed }
}

/// A pipe, a terminal or standard input, which ends when its writers close it.
final class LivePipe: LiveSource {
  private let descriptor: CInt
  private let name: String

  var signalingDescriptor: CInt? { descriptor }

  init(_ descriptor: CInt, name: String) {
    self.descriptor = descriptor
    self.name = name
  }

  deinit {
    if descriptor != Platform.standardInput { try? Platform.close(descriptor) }
  }

  func read() throws(ReadingError) -> LiveChunk {
    // A named pipe that has had no writer yet would read as ended, but is not reported as readable.
    guard Platform.waitForInput([descriptor], milliseconds: 0) else { return .nothingYet }
    var bytes = [UInt8](repeating: 0, count: 1 << 16)
    let count: Int
    do { count = try Platform.read(descriptor, into: &bytes) } catch { throw ReadingError(error, file: name) }
    return count == 0 ? .end : .bytes(Array(bytes[..<count]))
  }
}
