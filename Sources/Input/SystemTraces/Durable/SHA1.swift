/// SHA-1 (RFC 3174), the checksum of OVSDB's records and of the entries in dumps of etcd's log; it is not used for security.
package enum SHA1 {
  /// The digest as 40 lower-case hexadecimal digits.
  package static func digits(of bytes: Span<UInt8>) -> [UInt8] {
    digest(bytes).flatMap { word in (0..<8).map { UInt8(word >> UInt32(4 * (7 - $0)) & 15).hexadecimalDigit }
    }
  }

  /// The first five bytes as ten lower-case hexadecimal digits.
  static func prefix(of bytes: Span<UInt8>) -> [UInt8] { Array(digits(of: bytes).prefix(10)) }

  private static func digest(_ bytes: Span<UInt8>) -> [UInt32] {
    // The padding is a 1 bit, zeros up to the last eight bytes of a block, and the length in bits.
    var padded = bytes.copied + [0x80]
    while padded.count % 64 != 56 { padded.append(0) }
    withUnsafeBytes(of: (UInt64(bytes.count) * 8).bigEndian) { padded += $0 }
    var state: [UInt32] = [0x6745_2301, 0xefcd_ab89, 0x98ba_dcfe, 0x1032_5476, 0xc3d2_e1f0]
    for start in stride(from: 0, to: padded.count, by: 64) { mix(padded[start..<start + 64], into: &state) }
    return state
  }

  private static func mix(_ block: ArraySlice<UInt8>, into state: inout [UInt32]) {
    var words = (0..<16).map { i in
      (0..<4).reduce(UInt32(0)) { $0 << 8 | UInt32(block[block.startIndex + 4 * i + $1]) }
    }
    for i in 16..<80 {
      words.append(rotated(words[i - 3] ^ words[i - 8] ^ words[i - 14] ^ words[i - 16], 1))
    }
    var a = state[0]
    var b = state[1]
    var c = state[2]
    var d = state[3]
    var e = state[4]
    for i in 0..<80 {
      let (chosen, constant): (UInt32, UInt32) =
        switch i {
        case ..<20: (b & c | ~b & d, 0x5a82_7999)
        case ..<40: (b ^ c ^ d, 0x6ed9_eba1)
        case ..<60: (b & c | b & d | c & d, 0x8f1b_bcdc)
        default: (b ^ c ^ d, 0xca62_c1d6)
        }
      let next = rotated(a, 5) &+ chosen &+ e &+ constant &+ words[i]
      e = d
      d = c
      c = rotated(b, 30)
      b = a
      a = next
    }
    for (i, value) in [a, b, c, d, e].enumerated() { state[i] &+= value }
  }

  private static func rotated(_ word: UInt32, _ count: UInt32) -> UInt32 {
    word << count | word >> (32 - count)
  }
}
