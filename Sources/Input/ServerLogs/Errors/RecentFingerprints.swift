/// Remembers the fingerprints of recent error lines, because a failing server repeats a line with only its numbers changed.
struct RecentFingerprints {
  private struct Entry {
    var text: [UInt8] = []
    /// For each byte, the bits that must be equal: all but the value of a digit that the fingerprint ignores.
    var mask: [UInt8] = []
    var fingerprint = ErrorWords.Fingerprint()

    func matches(_ other: Span<UInt8>) -> Bool {
      guard other.count == text.count, !text.isEmpty else { return false }
      let (own, mask) = (text.span, mask.span)
      var differs: UInt8 = 0
      // The compiler turns this loop into vector instructions.
      for i in 0..<own.count { differs |= (own[unchecked: i] ^ other[unchecked: i]) & mask[unchecked: i] }
      return differs == 0
    }
  }

  /// A cache indexed by the line's length and three of its letters.
  private var entries = [Entry](repeating: Entry(), count: 256)

  mutating func fingerprint(of text: Span<UInt8>) -> ErrorWords.Fingerprint {
    func letter(_ byte: UInt8) -> Int { byte.isLetter ? Int(byte) : 0 }
    let letters = letter(text.byte(text.count / 2)) * 7 + letter(text.byte(text.count * 3 / 4)) * 31
    let place = (text.count + letters + letter(text.byte(text.count - 3)) * 131) % entries.count
    if entries[place].matches(text) { return entries[place].fingerprint }
    var mask = [UInt8](repeating: 0xff, count: text.count)
    let fingerprint = ErrorWords.fingerprint(of: text) { ignored in
      for i in ignored where text[i].isDigit { mask[i] = 0xf0 }
    }
    entries[place] = Entry(text: text.copied, mask: mask, fingerprint: fingerprint)
    return fingerprint
  }
}
