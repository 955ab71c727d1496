/// A set of bytes, such as a character class or the bytes that a line can begin with.
package struct ByteSet: Equatable, Sendable {
  private var words: InlineArray<4, UInt64> = InlineArray(repeating: 0)

  package static func == (a: ByteSet, b: ByteSet) -> Bool {
    (0..<4).allSatisfy { a.words[$0] == b.words[$0] }
  }

  package init() {}

  package init(_ byte: UInt8) { insert(byte) }

  package init(_ ranges: ClosedRange<UInt8>...) {
    for range in ranges { insert(range) }
  }

  package func contains(_ byte: UInt8) -> Bool { words[Int(byte >> 6)] >> UInt64(byte & 63) & 1 == 1 }

  mutating func insert(_ byte: UInt8) { words[Int(byte >> 6)] |= 1 << UInt64(byte & 63) }

  package mutating func insert(_ range: ClosedRange<UInt8>) {
    for byte in range { insert(byte) }
  }

  package mutating func formUnion(_ other: ByteSet) {
    for i in 0..<4 { words[i] |= other.words[i] }
  }

  package var inverted: ByteSet {
    var result = self
    for i in 0..<4 { result.words[i] = ~result.words[i] }
    return result
  }

  /// The class `\d`, `\w` or `\s`, or its complement for the capital letter; nil for any other letter.
  package init?(classLetter letter: UInt8) {
    switch letter {
    case UInt8(ascii: "d"): self = ByteSet(0x30...0x39)
    case UInt8(ascii: "w"): self = ByteSet(0x30...0x39, 0x41...0x5a, 0x5f...0x5f, 0x61...0x7a)
    case UInt8(ascii: "s"): self = ByteSet(0x09...0x0d, 0x20...0x20)
    case UInt8(ascii: "D"), UInt8(ascii: "W"), UInt8(ascii: "S"):
      guard let set = ByteSet(classLetter: letter | 0x20) else { return nil }
      self = set.inverted
    default: return nil
    }
  }
}
