private import CZstd

/// Decompresses concatenated zstd frames (RFC 8878 §3).
///
/// The library discards the output of a call that fails. It is therefore given one block at a time, without the next header, so
/// that all blocks before a corrupt one are delivered.
final class ZstdDecoder: StreamDecoder {
  private let stream: OpaquePointer
  /// The size of a block's header (RFC 8878 §3.1.1.2).
  private static let headerLength = 3

  /// The bytes that the library needs for the current block and the next header; 0 between frames.
  private var wantedCount = 1
  /// Whether the last call filled its output, so that the library may have more pending.
  private var outputWasFilled = false

  init() {
    guard let stream = ZSTD_createDStream() else { preconditionFailure("zstd cannot be initialized") }
    self.stream = stream
    // The library accepts windows above 128 MiB, which `zstd --long` writes, only on request.
    ZSTD_DCtx_setParameter(stream, ZSTD_d_windowLogMax, 31)
  }

  /// The extra MiB allows for the decoder's state besides its window.
  var hasLargeWindow: Bool { ZSTD_sizeof_DStream(stream) > InputLimits.ordinaryWindowLength + (1 << 20) }

  deinit {
    ZSTD_freeDStream(stream)
  }

  func decode(
    _ input: BufferedStream, into output: UnsafeMutableRawBufferPointer, count: inout Int
  ) throws(ReadingError) {
    while count < output.count {
      if input.unreadCount == 0, !outputWasFilled {
        if count > 0 { return }
        guard try input.refill() else { return try finish(input) }
      }
      try decompress(input, into: output, count: &count)
    }
  }

  private func finish(_ input: BufferedStream) throws(ReadingError) {
    if wantedCount > 0 { throw ReadingError(file: input.name, kind: .truncatedCompression(.zstd)) }
  }

  private func decompress(
    _ input: BufferedStream, into output: UnsafeMutableRawBufferPointer, count: inout Int
  ) throws(ReadingError) {
    var status = 0
    var decoded = ZSTD_outBuffer(dst: output.baseAddress, size: output.count, pos: count)
    input.consume { bytes in
      let length = min(bytes.count, max(wantedCount - Self.headerLength, 1))
      var given = ZSTD_inBuffer(src: bytes.baseAddress, size: length, pos: 0)
      status = ZSTD_decompressStream(stream, &decoded, &given)
      return given.pos
    }
    count = decoded.pos
    if ZSTD_isError(status) != 0 {
      let reason = String(cString: ZSTD_getErrorName(status))
      throw ReadingError(file: input.name, kind: .corruptCompression(.zstd, reason: reason))
    }
    wantedCount = status
    outputWasFilled = decoded.pos == decoded.size && wantedCount > 0
  }
}
