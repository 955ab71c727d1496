import TraceEvents
import TraceIO

/// What the words of an error line show: its wording without numbers, the servers that it names, and a duration.
///
/// `wording` and `duration` run on many lines, so they read bytes and create no `String`. `RecentFingerprints` reuses a wording for lines
/// that differ only in their digits, so it must not depend on the values of digits.
enum ErrorWords {
  /// Two FNV-style hashes: one of a line's words without digits, and one of the peers that it names.
  struct Fingerprint: Hashable {
    var form: UInt64 = 0xcbf2_9ce4_8422_2325
    var peers: UInt64 = 0xcbf2_9ce4_8422_2325
  }

  /// The words after which a small number is a server.
  private static let serverNouns = ["node", "peer", "member", "store", "server", "voter", "id", "controller"]
    .map { Array($0.utf8) }
  /// The words that precede a duration which is configured and not measured.
  private static let limitWords: [StaticString] = [
    "expected-duration", "less than", "interval", "threshold", "limit", "timeout",
  ]

  static func isPartOfName(_ byte: UInt8) -> Bool {
    byte.isWordByte || byte == UInt8(ascii: ".") || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "@")
  }

  /// The part of a fingerprint that does not depend on the values of digits.
  struct Wording {
    fileprivate var form = Fingerprint().form
    /// The words that name servers.
    fileprivate var peers: [Range<Int>] = []

    func fingerprint(of text: Span<UInt8>) -> Fingerprint {
      var result = Fingerprint(form: form)
      for word in peers {
        var hash: UInt64 = 0
        for i in word { hash = hash &* 31 &+ UInt64(text[i]) }
        result.peers = (result.peers ^ hash) &* 0x100_0000_01b3
      }
      return result
    }
  }

  /// Splits a line into words, and ignores those that have digits but name no server, such as a time.
  static func wording(of text: Span<UInt8>) -> Wording {
    var result = Wording()
    var position = 0
    var previous = 0..<0
    while position < text.count {
      guard isPartOfName(text[position]) else {
        position += 1
        continue
      }
      let start = position
      var hash: UInt64 = 0
      var digits = 0
      var dots = 0
      while position < text.count, isPartOfName(text[position]) {
        let byte = text[position]
        hash = hash &* 31 &+ UInt64(byte)
        if byte.isDigit { digits += 1 } else if byte == UInt8(ascii: ".") { dots += 1 }
        position += 1
      }
      let word = start..<position
      if digits == 0 {
        result.form = (result.form ^ hash) &* 0x100_0000_01b3
      } else if mayNameServer(word, digits: digits, dots: dots, after: previous, in: text) {
        result.peers.append(word)
      }
      previous = word
    }
    return result
  }

  /// Whether a word with digits is a name, an IP address, a hexadecimal ID, or a small number after a word such as "node".
  @inline(__always)
  private static func mayNameServer(
    _ word: Range<Int>, digits: Int, dots: Int, after previous: Range<Int>, in text: Span<UInt8>
  ) -> Bool {
    if text[word.lowerBound].isLetter || dots >= 3 { return true }
    if dots == 0, digits < word.count, isID(length: word.count) { return true }
    return word.count <= 4 && isServerNoun(previous, in: text)
  }

  /// Whether a word is as long as a 64-bit hexadecimal ID, which may lack leading zeros, or as a UUID.
  static func isID(length: Int) -> Bool { 14...16 ~= length || length == 36 }

  static func isServerNoun(_ word: Range<Int>, in text: Span<UInt8>) -> Bool {
    serverNouns.contains { noun in
      // Only "id" may be the end of a longer word, as in `nodeId`.
      let fits = noun.count == 2 ? word.count >= 2 : word.count == noun.count
      let start = word.upperBound - noun.count
      return fits && noun.indices.allSatisfy { text[start + $0] | 0x20 == noun[$0] }
    }
  }

  /// The words that may name a server, with their ports, and the other end of a connection among them.
  static func names(in text: [UInt8]) -> (names: [String], address: String?) {
    let search = PeerSearch(in: text)
    return (search.names, search.address)
  }

  /// The longest duration in a text, in nanoseconds, apart from the limits that it states.
  static func duration(in text: Span<UInt8>) -> Int64? {
    var longest: UInt64?
    var position = 0
    while position < text.count {
      guard beginsNumber(at: position, in: text) else {
        position += 1
        continue
      }
      let digits = position..<text.endOfDigits(from: position)
      if let found = duration(beginningWith: digits, in: text), !isLimit(position..<found.end, in: text) {
        longest = max(longest ?? 0, found.nanoseconds)
      }
      position = digits.upperBound
    }
    return longest.map { Int64(clamping: $0) }
  }

  @inline(__always)
  private static func beginsNumber(at position: Int, in text: Span<UInt8>) -> Bool {
    text[position].isDigit && (position == 0 || !isPartOfName(text[position - 1]))
  }

  /// Reads `1.5s` or `250 ms`.
  private static func duration(
    beginningWith digits: Range<Int>, in text: Span<UInt8>
  ) -> (nanoseconds: UInt64, end: Int)? {
    if let duration = DurationText.duration(in: text, at: digits.lowerBound) {
      let endsWord = duration.end == text.count || !text[duration.end].isWordByte
      if endsWord { return (duration.number, duration.end) }
    }
    guard digits.count <= 9, text.matches(" ms", at: digits.upperBound) else { return nil }
    let milliseconds = digits.reduce(UInt64(0)) { $0 * 10 + UInt64(text[$1] & 0xf) }
    return (milliseconds * 1_000_000, digits.upperBound + 3)
  }

  /// Whether a duration is a setting, as in "the 100ms timeout", "expected less than 1s" or `"heartbeat-interval":"100ms"`.
  private static func isLimit(_ duration: Range<Int>, in text: Span<UInt8>) -> Bool {
    if text.matches(" timeout", at: duration.upperBound) { return true }
    var end = duration.lowerBound
    while end > 0, duration.lowerBound - end < 5, !text[end - 1].isLetter { end -= 1 }
    return limitWords.contains {
      end >= $0.utf8CodeUnitCount && text.matches($0, at: end - $0.utf8CodeUnitCount)
    }
  }
}
