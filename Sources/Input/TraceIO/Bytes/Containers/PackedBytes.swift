private import CZstd

/// The content of a member, kept in memory as small zstd frames that can be read without a long-lived decoder.
struct PackedBytes: Sendable {
  private struct Frame {
    let packed: [UInt8]
    let plainLength: Int
  }

  /// The most plain bytes of one frame, and so the buffer of one reader.
  static let frameLength = 256 << 10

  private var frames: [Frame] = []
  /// The bytes of memory in use.
  private(set) var length = 0
  /// The error that follows the bytes.
  var failure: ReadingError?

  /// Compresses members one after another with the same buffers.
  final class Packer {
    private let context = ZSTD_createCCtx()
    private var plain = [UInt8](repeating: 0, count: PackedBytes.frameLength)
    private var packed = [UInt8](repeating: 0, count: ZSTD_compressBound(PackedBytes.frameLength))

    deinit { ZSTD_freeCCtx(context) }

    /// Reads a stream to its end or its error, or until the result takes more than `lengthMaximum` bytes.
    func pack(_ stream: any ByteStream, lengthMaximum: Int) -> PackedBytes {
      var result = PackedBytes()
      var hasEnded = false
      while !hasEnded, result.length <= lengthMaximum {
        var count = 0
        while !hasEnded, count < plain.count {
          do throws(ReadingError) {
            let more = try stream.read(into: &plain, from: count)
            count += more
            hasEnded = more == 0
          } catch {
            result.failure = error
            hasEnded = true
          }
        }
        guard count > 0 else { break }
        let capacity = packed.count
        let length = ZSTD_compressCCtx(context, &packed, capacity, plain, count, 1)
        precondition(
          ZSTD_isError(length) == 0, "zstd cannot compress into a buffer of the size that it asked for")
        result.frames.append(Frame(packed: Array(packed[..<length]), plainLength: count))
        result.length += length
      }
      return result
    }
  }

  /// Drops all but the first frame, which is enough to detect the format.
  mutating func keepOnlyStart() {
    frames = Array(frames.prefix(1))
    length = frames.first?.packed.count ?? 0
  }

  /// The plain bytes, which are decompressed one frame at a time.
  func stream() -> any ByteStream {
    var unread = frames[...]
    var current = BufferedStream(bytes: [], name: "")
    return ClosureStream { [failure] (output) throws(ReadingError) in
      if current.unreadCount == 0 {
        guard let frame = unread.popFirst() else {
          if let failure { throw failure }
          return 0
        }
        var plain = [UInt8](repeating: 0, count: frame.plainLength)
        let count = ZSTD_decompress(&plain, frame.plainLength, frame.packed, frame.packed.count)
        precondition(count == frame.plainLength, "zstd cannot read its own frame")
        current = BufferedStream(bytes: plain, name: "")
      }
      return try current.read(into: output)
    }
  }
}
