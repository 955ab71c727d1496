/// The bytes from which a server or the history was decoded, kept until that part of the state changes.
///
/// Most steps change only the network. Comparing these few bytes shows that a part is unchanged, so that it need not be
/// copied, compared field by field or encoded again. A part whose encoding exceeds `capacity` is not cached.
struct CachedEncoding: BitwiseCopyable {
  /// The encoding, padded with zeros.
  private var block = SIMD4<UInt64>.zero
  /// The length of the encoding, or 0 if nothing is cached.
  private var count = 0

  private static var capacity: Int { MemoryLayout<SIMD4<UInt64>>.size }

  @inline(__always)
  var isEmpty: Bool { count == 0 }

  @inline(__always)
  mutating func clear() { count = 0 }

  /// Whether both encodings are cached and equal.
  @inline(__always)
  func matches(_ other: CachedEncoding) -> Bool {
    let difference = block ^ other.block
    return !isEmpty && count == other.count
      && difference[0] | difference[1] | difference[2] | difference[3] == 0
  }

  /// Appends the encoding, and returns whether one is cached.
  @inline(__always)
  func append(to bytes: inout StateWriter) -> Bool {
    bytes.append(first: count, of: block)
    return !isEmpty
  }

  /// Caches the bytes from which the part was just decoded.
  @inline(__always)
  mutating func store(_ encoding: UnsafeBufferPointer<UInt8>) {
    guard encoding.count <= Self.capacity else { return clear() }
    block = .zero
    count = encoding.count
    withUnsafeMutableBytes(of: &block) { $0.copyMemory(from: UnsafeRawBufferPointer(encoding)) }
  }
}
