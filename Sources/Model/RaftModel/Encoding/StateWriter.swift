/// Writes the parts of a state to memory that `StateBytes` has reserved for it.
///
/// Encoding runs for every step of an exploration. The writer has no capacity to check, and its methods are always
/// inlined, so that its position stays in a register.
struct StateWriter {
  private(set) var position: UnsafeMutablePointer<UInt8>

  /// The number of bytes that one writer may write.
  ///
  /// No field's encoding is twice as long as the field.
  static var capacity: Int { 2 * ClusterState.byteCount }

  @inline(__always)
  init(at position: UnsafeMutablePointer<UInt8>) { self.position = position }

  @inline(__always)
  mutating func append(_ byte: UInt8) {
    position.pointee = byte
    position += 1
  }

  /// Appends a number in groups of seven bits, without leading zeros.
  @inline(__always)
  mutating func append(number: UInt64) {
    var rest = number
    while _slowPath(rest >= 0x80) {
      append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    append(UInt8(truncatingIfNeeded: rest))
  }

  @inline(__always)
  mutating func append(word: UInt32) {
    append(first: 4, of: word.littleEndian)
  }

  /// Appends the first bytes of a block.
  ///
  /// It stores the whole block, for which the writer has spare capacity.
  @inline(__always)
  mutating func append<Block: BitwiseCopyable>(first count: Int, of block: Block) {
    UnsafeMutableRawPointer(position).storeBytes(of: block, as: Block.self)
    position += count
  }

  /// Appends the output of another writer.
  ///
  /// It copies blocks of 16 bytes, for which both writers have spare capacity.
  @inline(__always)
  mutating func append(_ bytes: UnsafeBufferPointer<UInt8>) {
    typealias Block = SIMD16<UInt8>
    let source = UnsafeRawPointer(bytes.baseAddress.unsafelyUnwrapped)
    var offset = 0
    repeat {
      let block = source.loadUnaligned(fromByteOffset: offset, as: Block.self)
      UnsafeMutableRawPointer(position).storeBytes(of: block, toByteOffset: offset, as: Block.self)
      offset &+= MemoryLayout<Block>.size
    } while offset < bytes.count
    position += bytes.count
  }
}
