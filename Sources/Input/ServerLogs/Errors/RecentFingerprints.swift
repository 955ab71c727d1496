/// Remembers the fingerprints of recent error lines, because a failing server repeats a line with only its numbers changed.
struct RecentFingerprints {
  private struct Entry {
    var text: [UInt8] = []
    /// For each byte, the bits that must be equal: all but the value of a digit that the fingerprint ignores.
    var mask: [UInt8] = []
    var fingerprint = ErrorWords.Fingerprint()

    func matches(_ other: Span<UInt8>) -> Bool {
      guard other.count == text.count, text.count >= 8 else { return false }
      let (own, mask, other) = (text.span.bytes, mask.span.bytes, other.bytes)
      // Compare 8 bytes at a time; the last block may overlap the one before it.
      for start in stride(from: 0, to: own.byteCount, by: 8) {
        let offset = min(start, own.byteCount - 8)
        let difference =
          own.unsafeLoadUnaligned(fromByteOffset: offset, as: UInt64.self)
          ^ other.unsafeLoadUnaligned(fromByteOffset: offset, as: UInt64.self)
        if difference & mask.unsafeLoadUnaligned(fromByteOffset: offset, as: UInt64.self) != 0 {
          return false
        }
      }
      return true
    }
  }

  /// A cache indexed by the line's length modulo 64.
  private var entries = [Entry](repeating: Entry(), count: 64)

  mutating func fingerprint(of text: Span<UInt8>) -> ErrorWords.Fingerprint {
    let place = text.count % entries.count
    if entries[place].matches(text) { return entries[place].fingerprint }
    var mask = [UInt8](repeating: 0xff, count: text.count)
    let fingerprint = ErrorWords.fingerprint(of: text) { ignored in
      for i in ignored where text[i].isDigit { mask[i] = 0xf0 }
    }
    entries[place] = Entry(text: text.copied, mask: mask, fingerprint: fingerprint)
    return fingerprint
  }
}
