/// A 64-bit digest of what an entry, a snapshot or a state machine contains.
///
/// Within one source, equal digests mean equal payloads, except for a collision (probability 2⁻⁶⁴).
/// Digests of different sources must not be compared.
public struct PayloadHash: Hashable, Sendable, BitwiseCopyable {
  public var rawValue: UInt64

  public init(_ rawValue: UInt64) { self.rawValue = rawValue }

  /// Digests bytes with FNV-1a, the same in every run and on every machine.
  public init(of bytes: Span<UInt8>) {
    self = Self.ofEmptyText.appending(bytes)
  }

  package static let ofEmptyText = PayloadHash(0xcbf2_9ce4_8422_2325)
  /// Stands for the value of a key that does not exist.
  package static let absent = PayloadHash(0)

  /// The digest of this digest's text followed by more bytes.
  package func appending(_ bytes: Span<UInt8>) -> PayloadHash {
    var hash = self
    for i in bytes.indices { hash = hash.appending(byte: bytes[i]) }
    return hash
  }

  @inline(__always)
  package func appending(byte: UInt8) -> PayloadHash {
    PayloadHash((rawValue ^ UInt64(byte)) &* 0x100_0000_01b3)
  }
}

extension PayloadHash: CustomStringConvertible {
  /// Sixteen lower-case hexadecimal digits.
  public var description: String {
    let digits = String(rawValue, radix: 16)
    return String(repeating: "0", count: 16 - digits.count) + digits
  }
}
