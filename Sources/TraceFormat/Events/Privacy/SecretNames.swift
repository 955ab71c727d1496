/// Finds the words of a text that may announce a secret, fast enough for every byte of a large input.
///
/// Each such word has one of a few stems of three or four bytes, which cost one look-up per byte. Only a word with a stem is
/// compared with the names. Tested by `SecretSurveyTests`.
enum SecretNames {
  /// The words that announce a secret, and are neither fields nor programs of `SecretArgument`.
  private static let keywords = NameEndings(
    "identified setuser sshpass loginmodule amqpparams jetstream oracle bearer")
  /// Each keyword, each name of `SecretField` and each program of `SecretArgument` needs one.
  private static let stems = """
    pass toke ecre ntia ntif ntit geme key jwt pin sig psk otp pwd auth okie ypt hmac icen salt cove user reds ogin :// \
    pw= pw: pw" pw' pw\\ mqct mqad ongo cql rpk ysq iadb edis cker dman rdct dctl k3s ke2 vaul bao nsul mqp jets acle rer
    """
  private static var hashBits: UInt32 { 15 }
  private static var anyByte: UInt8 { .max }
  /// By the hash of the first three bytes of a stem, its fourth byte or `anyByte`; 0 for other hashes.
  private static let filter: [UInt8] = {
    var filter = [UInt8](repeating: 0, count: 1 << hashBits)
    for stem in stems.utf8.split(separator: UInt8(ascii: " ")).map(Array.init) + [Array("pw ".utf8)] {
      let slot = hash(of: stem.reversed().reduce(0) { $0 << 8 | UInt32($1) })
      filter[slot] = stem.count == 4 && filter[slot] == 0 ? stem[3] : anyByte
    }
    return filter
  }()

  /// Whether a text has a stem; no other text names a secret.
  static func mayOccur(in text: Span<UInt8>) -> Bool { firstStem(in: text, from: 0) != nil }

  /// The end of the first word that may announce a secret, or of the first scheme of a URL with a login.
  static func endOfFirst(in text: ScannedText, from start: Int) -> Int? {
    var offset = start
    while let stem = firstStem(in: text.bytes.span, from: offset) {
      if let end = endOfName(withStemAt: stem, in: text) { return end }
      offset = max(text.end(from: stem) { text[$0].isLetter }, stem + 1)
    }
    return nil
  }

  private static func endOfName(withStemAt stem: Int, in text: ScannedText) -> Int? {
    if text.has("://", at: stem) { return hasLogin(at: stem + 3, in: text) ? stem : nil }
    guard text[stem].isLetter else { return nil }
    var start = stem
    while text[start - 1].isLetter, text.escapeLength(at: start - 2) != 2 { start -= 1 }
    let end = text.end(from: stem) { text[$0].isLetter }
    if announcesSecret(start..<end, in: text) { return end }
    // A name may have two words, as `key_data` has.
    let next = end + 1..<text.end(from: end + 1) { text[$0].isLetter }
    if text.has(oneOf: "_-. ", at: end), announcesSecret(next, in: text) { return next.upperBound }
    return endOfProgram(at: start, in: text)
  }

  private static func announcesSecret(_ word: Range<Int>, in text: ScannedText) -> Bool {
    guard !word.isEmpty else { return false }
    if SecretField.isBlock(word, in: text) || keywords.hasOne(endingAt: word.upperBound - 1, in: text) {
      return true
    }
    guard let field = SecretField(word: word, in: text) else { return false }
    return field != .login || precedesLogin(word, in: text)
  }

  /// Whether `name:password` may follow, which is far rarer than the word `user`.
  private static func precedesLogin(_ word: Range<Int>, in text: ScannedText) -> Bool {
    let start = text.end(from: word.upperBound) { text.has(oneOf: "\\\"' =:,", at: $0) }
    let colon = text.endOfWord(from: start, with: "_-.@")
    return colon > start && text.has(":", at: colon) && !text.has(" ", at: colon + 1)
  }

  private static func endOfProgram(at start: Int, in text: ScannedText) -> Int? {
    let word = start..<text.endOfWord(from: start, with: "_-")
    let hasArguments = text.has(oneOf: " \\\"'", at: word.upperBound)
    guard hasArguments, SecretArgument.all(ofProgram: word, in: text) != nil else { return nil }
    return word.upperBound
  }

  private static func hasLogin(at start: Int, in text: ScannedText) -> Bool {
    // A password may have a slash, but follows a colon.
    let user = text.end(from: start) { !text.has(oneOf: ":@/ \"\n", at: $0) }
    guard !text.has("/", at: user) else { return false }
    return text.has("@", at: text.end(from: user) { $0 < user + 256 && !text.has(oneOf: "@ \"\n", at: $0) })
  }

  /// The offset of the first bytes that have the hash of a stem.
  private static func firstStem(in text: Span<UInt8>, from start: Int) -> Int? {
    let table = filter
    let filter = table.span
    let bytes = text.bytes
    let stepLength = 8
    let limit = text.count - 3
    var offset = start
    while offset < limit {
      // The windows of a step share one branch.
      while offset &+ stepLength <= limit {
        var hits: UInt8 = 0
        for i in 0..<stepLength { hits |= lookUp(offset &+ i, bytes, filter) }
        if hits != 0 { break }
        offset &+= stepLength
      }
      let end = min(offset + stepLength, limit)
      for position in offset..<end {
        let fourth = lookUp(position, bytes, filter)
        if fourth == anyByte || fourth == text[position + 3] | 0x20 { return position }
      }
      offset = end
    }
    // A key such as `db/pwd` may end with its stem.
    return start <= limit && hasStem(atEndOf: text, filter) ? limit : nil
  }

  private static func hasStem(atEndOf text: Span<UInt8>, _ filter: Span<UInt8>) -> Bool {
    let window = (1...3).reduce(UInt32(0)) { $0 << 8 | UInt32(text[text.count - $1]) }
    return filter[hash(of: window)] == anyByte
  }

  /// The filter's entry for the four bytes at an offset, which must lie within the text.
  @inline(__always)
  private static func lookUp(_ offset: Int, _ bytes: RawSpan, _ filter: Span<UInt8>) -> UInt8 {
    let window = bytes.unsafeLoadUnaligned(fromUncheckedByteOffset: offset, as: UInt32.self)
    return filter[unchecked: hash(of: UInt32(littleEndian: window))]
  }

  /// Ignores the case of letters; the factor's low byte is 0, so that the fourth byte is lost.
  @inline(__always)
  private static func hash(of window: UInt32) -> Int {
    Int(truncatingIfNeeded: ((window | 0x20_2020) &* 0x9e37_7b00) &>> (32 &- hashBits))
  }
}
