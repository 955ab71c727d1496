import Dispatch

/// Decompresses the next part of a long file on another thread while the caller works on the previous one.
///
/// A short file never starts a thread. The upstream must not wait for a writer, and must share no state with other streams.
final class ReadAheadStream: ByteStream {
  /// One read of the upstream; the thread that performs it owns all fields until `done` is left.
  private final class Part: @unchecked Sendable {
    let upstream: any ByteStream
    var bytes: [UInt8] = []
    var result = Result<Int, ReadingError>.success(0)
    let done = DispatchGroup()
    /// Unlike the global queue, a serial queue gets a thread even if parallel checks occupy all processors.
    private let queue = DispatchQueue(label: "raft-trace.read-ahead")

    init(_ upstream: any ByteStream) { self.upstream = upstream }

    func start() {
      if bytes.isEmpty { bytes = [UInt8](repeating: 0, count: partLength) }
      queue.async(group: done) { [self] in
        result = Result { () throws(ReadingError) in try upstream.read(into: &bytes, from: 0) }
      }
    }
  }

  private static let partLength = 1 << 19
  /// The number of bytes that are read on the caller's thread before reading ahead begins.
  private static let directLength = 1 << 20

  private let next: Part
  private var delivered = 0
  private var isStarted = false
  private var bytes: [UInt8] = []
  private var unread = 0..<0

  init(_ upstream: any ByteStream) { next = Part(upstream) }

  func read(into output: UnsafeMutableRawBufferPointer) throws(ReadingError) -> Int {
    guard isStarted else {
      let count = try next.upstream.read(into: output)
      delivered += count
      isStarted = delivered >= Self.directLength
      if isStarted { next.start() }
      return count
    }
    if unread.isEmpty {
      next.done.wait()
      unread = 0..<(try next.result.get())
      if unread.isEmpty { return 0 }
      swap(&bytes, &next.bytes)
      next.start()
    }
    let taken = unread.prefix(output.count)
    bytes[taken].withUnsafeBytes { output.copyMemory(from: $0) }
    unread = taken.upperBound..<unread.upperBound
    return taken.count
  }
}
