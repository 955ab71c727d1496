private import CZlib

/// Decompresses concatenated gzip members (RFC 1952 §2.2).
final class GzipDecoder: StreamDecoder {
  /// Allocated, because zlib keeps the stream's address.
  private let stream: UnsafeMutablePointer<z_stream>
  private var memberIsOpen = true
  /// Whether the last call filled its output, so that zlib may have more pending.
  private var outputWasFilled = false

  init() {
    stream = .allocate(capacity: 1)
    stream.initialize(to: z_stream())
    let status = rt_inflate_init(stream)
    precondition(status == Z_OK, "zlib cannot be initialized: \(status)")
  }

  deinit {
    inflateEnd(stream)
    stream.deallocate()
  }

  func decode(
    _ input: BufferedStream, into output: UnsafeMutableRawBufferPointer, count: inout Int
  ) throws(ReadingError) {
    while count < output.count {
      if input.unreadCount == 0, !outputWasFilled {
        if count > 0 { return }
        guard try input.refill() else { return try finish(input) }
      }
      if !memberIsOpen {
        guard try openMember(input) else { continue }
      }
      try inflate(input, into: output, count: &count)
    }
  }

  private func finish(_ input: BufferedStream) throws(ReadingError) {
    if memberIsOpen { throw ReadingError(file: input.name, kind: .truncatedCompression(.gzip)) }
  }

  /// Begins the next member; false if the window held only padding.
  ///
  /// Zeros after the last member pad the file to a block size, and gzip(1) ignores them too.
  private func openMember(_ input: BufferedStream) throws(ReadingError) -> Bool {
    input.consume { bytes in bytes.firstIndex { $0 != 0 } ?? bytes.count }
    guard input.unreadCount > 0 else { return false }
    guard input.peek(0) == Compression.gzip.magic[0] else {
      throw corrupt(input, "unexpected bytes follow the compressed stream")
    }
    inflateReset(stream)
    memberIsOpen = true
    return true
  }

  private func inflate(
    _ input: BufferedStream, into output: UnsafeMutableRawBufferPointer, count: inout Int
  ) throws(ReadingError) {
    var status = Z_OK
    let room = UInt32(clamping: output.count - count)
    stream.pointee.next_out = output.baseAddress?.advanced(by: count).assumingMemoryBound(to: UInt8.self)
    stream.pointee.avail_out = room
    input.consume { bytes in
      let given = UInt32(clamping: bytes.count)
      stream.pointee.next_in = .init(mutating: bytes.baseAddress?.assumingMemoryBound(to: UInt8.self))
      stream.pointee.avail_in = given
      status = CZlib.inflate(stream, Z_NO_FLUSH)
      return Int(given - stream.pointee.avail_in)
    }
    count += Int(room - stream.pointee.avail_out)
    outputWasFilled = stream.pointee.avail_out == 0
    switch status {
    case Z_OK, Z_BUF_ERROR: break
    case Z_STREAM_END:
      memberIsOpen = false
      outputWasFilled = false
    default: throw corrupt(input, stream.pointee.msg.map { String(cString: $0) } ?? "zlib error \(status)")
    }
  }

  private func corrupt(_ input: BufferedStream, _ reason: String) -> ReadingError {
    ReadingError(file: input.name, kind: .corruptCompression(.gzip, reason: reason))
  }
}
