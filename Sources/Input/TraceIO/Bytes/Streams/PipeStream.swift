/// A pipe or standard input, whose first bytes can be examined and then read again.
///
/// The listing of the inputs must look into a pipe to see whether it carries an archive. It then parks the stream, and the
/// next reader that opens the same name gets it.
final class PipeStream: ByteStream, @unchecked Sendable {
  private let upstream: DescriptorStream
  /// The bytes that are read again before the upstream continues.
  private var replay: BufferedStream?
  /// The bytes read so far during `examine`; nil at other times.
  private var recorded: [UInt8]?

  /// Compressed data that yield nothing within this many bytes are not examined further.
  private static let recordedMaximum = 16 << 20
  /// A parked stream has no owner, so it is never used by two threads.
  private static let parked = Locked<[String: PipeStream]>([:])

  private init(_ upstream: DescriptorStream) { self.upstream = upstream }

  /// Takes the parked stream of a path, or opens the path; `-` is standard input.
  static func open(_ path: String) throws(ReadingError) -> PipeStream {
    if let stream = parked.withLock({ $0.removeValue(forKey: path) }) { return stream }
    guard path != "-" else {
      return PipeStream(
        DescriptorStream(Platform.standardInput, name: ByteSource.standardInputName, closesDescriptor: false))
    }
    do {
      return PipeStream(
        DescriptorStream(try Platform.openForReading(path), name: path, closesDescriptor: true))
    } catch {
      throw ReadingError(error, file: path)
    }
  }

  func park(as path: String) { Self.parked.withLock { $0[path] = self } }

  /// Runs a body that reads from the stream, and then returns to the position before it.
  func examine<Result>(_ body: () -> Result) -> Result {
    recorded = []
    defer {
      replay = BufferedStream(bytes: (recorded ?? []) + (replay?.available ?? []), name: "")
      recorded = nil
    }
    return body()
  }

  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    if recorded?.count ?? 0 > Self.recordedMaximum { return 0 }
    var count = try replay?.read(into: output) ?? 0
    if count == 0 { count = try upstream.read(into: output) }
    recorded?.append(contentsOf: output[..<count])
    return count
  }
}
