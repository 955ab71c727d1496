private import CZlib

extension [UInt8] {
  /// The bytes compressed as one gzip member (RFC 1952).
  package var gzipped: [UInt8] { gzipped(level: Z_DEFAULT_COMPRESSION) }

  /// The same, larger and in less time.
  package var quicklyGzipped: [UInt8] { gzipped(level: 2) }

  private func gzipped(level: Int32) -> [UInt8] {
    // zlib keeps the stream's address.
    let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
    stream.initialize(to: z_stream())
    defer { stream.deallocate() }
    // 31 selects the largest window and a gzip header; 8 is the default use of memory.
    let status = deflateInit2_(
      stream, level, Z_DEFLATED, 31, 8, Z_DEFAULT_STRATEGY, zlibVersion(),
      Int32(MemoryLayout<z_stream>.size))
    precondition(status == Z_OK, "zlib cannot be initialized: \(status)")
    defer { deflateEnd(stream) }
    return withUnsafeBufferPointer { input in
      [UInt8](unsafeUninitializedCapacity: Int(deflateBound(stream, uLong(count)))) { output, written in
        stream.pointee.next_in = .init(mutating: input.baseAddress)
        stream.pointee.avail_in = uInt(count)
        stream.pointee.next_out = output.baseAddress
        stream.pointee.avail_out = uInt(output.count)
        let status = deflate(stream, Z_FINISH)
        precondition(status == Z_STREAM_END, "zlib cannot compress into a buffer of its own bound: \(status)")
        written = Int(stream.pointee.total_out)
      }
    }
  }
}
