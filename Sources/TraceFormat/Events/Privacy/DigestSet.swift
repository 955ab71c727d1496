/// A set of digests that forgets none, in bounded memory.
///
/// Beyond `exactMaximum` digests it is a Bloom filter, and so may contain one that was never inserted. That masks a
/// harmless word, but never shows a secret.
struct DigestSet {
  private static let exactMaximum = 1 << 16
  /// 16 MiB, in which three million digests give less than one false hit in a million.
  private static let bitCount: UInt64 = 1 << 27
  private static let bitsPerDigest: UInt64 = 8

  private var exact: Set<PayloadHash> = []
  private var words: [UInt64] = []

  var isEmpty: Bool { exact.isEmpty }

  mutating func insert(_ digest: PayloadHash) {
    guard exact.count >= Self.exactMaximum else {
      exact.insert(digest)
      return
    }
    if words.isEmpty { words = Array(repeating: 0, count: Int(Self.bitCount / 64)) }
    for number in 0..<Self.bitsPerDigest {
      let bit = Self.bit(number, of: digest)
      words[bit / 64] |= 1 << (bit % 64)
    }
  }

  func contains(_ digest: PayloadHash) -> Bool {
    if exact.contains(digest) { return true }
    guard !words.isEmpty else { return false }
    return (0..<Self.bitsPerDigest).allSatisfy { number in
      let bit = Self.bit(number, of: digest)
      return words[bit / 64] >> (bit % 64) & 1 == 1
    }
  }

  private static func bit(_ number: UInt64, of digest: PayloadHash) -> Int {
    Int((digest.rawValue.mixed &+ number).mixed % bitCount)
  }
}
