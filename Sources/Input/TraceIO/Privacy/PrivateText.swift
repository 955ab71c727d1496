import TraceEvents

/// Finds the host names, addresses, keys and values in a text.
///
/// It walks the words, and replaces addresses and known names itself. In a quotation, `HostNames` and `PrivateFields` find new ones.
/// Redacting a redacted text must change nothing.
struct PrivateText {
  enum Kind {
    /// A piece of the input, in which new names are also recognized by their form and by their fields.
    case quotation
    /// An output of raft-trace, whose own words and syntax must stay intact.
    case report
  }

  private let text: ScannedText
  private let kind: Kind
  /// For each byte, whether it is part of a word; escapes and typographic punctuation are not.
  private let isInWord: [Bool]

  init(_ bytes: [UInt8], _ kind: Kind) {
    text = ScannedText(bytes)
    self.kind = kind
    isInWord = Self.wordBytes(of: text)
  }

  private static func wordBytes(of text: ScannedText) -> [Bool] {
    var isInWord = [Bool](repeating: false, count: text.count + 1)
    var offset = 0
    while offset < text.count {
      let byte = text.bytes[offset]
      // These are not parts of words: the UTF-8 sequences of symbols (U+2000 to U+2FFF) and of Latin-1 punctuation,
      // terminal color codes, and escapes such as `\n` and `%20`.
      let skipped =
        switch byte {
        case 0xe2: 3
        case 0xc2: 2
        case 0x1b: text.end(from: offset) { !text[$0].isSmallLetter } + 1 - offset
        case UInt8(ascii: "\\"), UInt8(ascii: "%"): text.escapeLength(at: offset)
        default: 0
        }
      isInWord[offset] = skipped == 0 && (byte.isAlphanumeric || byte >= 0x80)
      offset += max(skipped, 1)
    }
    return isInWord
  }

  func redacted(with table: inout PseudonymTable) -> [UInt8] { text.applying(edits(with: &table)) }

  /// The text with pseudonyms only for the commands of known entries, and for known commands that have a secret.
  func withoutCommands(_ table: inout PseudonymTable) -> [UInt8] {
    text.applying(edits { command(at: $0, &table) })
  }

  func edits(with table: inout PseudonymTable) -> [ScannedText.Edit] { edits { edit(at: $0, &table) } }

  private func edits(_ editAt: (Int) -> ScannedText.Edit?) -> [ScannedText.Edit] {
    var edits: [ScannedText.Edit] = []
    var offset = 0
    while offset < text.count {
      if isBoundary(offset), let edit = editAt(offset) {
        edits.append(edit)
        offset = max(edit.range.upperBound, offset + 1)
      } else {
        offset += 1
      }
    }
    return edits.filter { !text.bytes[$0.range].elementsEqual($0.replacement) }
  }

  private func isBoundary(_ offset: Int) -> Bool { offset == 0 || !isInWord[offset - 1] || !isInWord[offset] }

  /// The replacement for the text at an offset: an address, a name seen before, a new name, or the value of a field.
  private func edit(at start: Int, _ table: inout PseudonymTable) -> ScannedText.Edit? {
    let known = table.known.mayBegin(at: start, in: text) ? knownText(at: start, &table) : nil
    guard isInWord[start] else { return known }
    let knownEnd = known?.range.upperBound
    if let address = NetworkAddress(at: start, in: text), knownEnd.mayBeAtMost(address.range.upperBound) {
      return (address.range, table.pseudonym(of: address, in: text))
    }
    guard kind == .quotation, !continuesWord(at: start) else { return known }
    let word = DottedWord(at: start, in: text)
    if let known, known.range.upperBound >= word.range.upperBound { return known }
    if isFragment(word.range) { return (word.range, Array("*".utf8)) }
    if let prefix = HostNames(text: text, isInWord: isInWord).prefix(of: word) {
      return (word.range, table.name(Array(text.bytes[word.range]), prefix, .quotations))
    }
    if let known { return known }
    return PrivateFields(text: text) { endOfKnownValue(at: $0, $1) }.edit(ofFieldNamed: word.range, &table)
  }

  /// Whether an offset lies within a dotted or hyphenated word, which has been examined with its start.
  private func continuesWord(at start: Int) -> Bool {
    start >= 2 && text.has(oneOf: "._-", at: start - 1) && isInWord[start - 2]
  }

  /// Whether a word was cut when the text was shortened, so that it cannot be recognized.
  private func isFragment(_ word: Range<Int>) -> Bool {
    let end = text.end(from: word.upperBound) { text.has(oneOf: "._-", at: $0) }
    if text.has("…", at: end) || text.has(" … ", at: end) { return true }
    var start = word.lowerBound
    if text.has(oneOf: "._-", at: start - 1) { start -= 1 }
    // The offsets are in bytes, and "…" has three.
    return text.has("…", at: start - 3) || text.has(" … ", at: start - 5)
  }

  // MARK: - Known names

  /// The replacement for a name or value that the table already has, if one begins at an offset.
  private func knownText(at start: Int, _ table: inout PseudonymTable) -> ScannedText.Edit? {
    let matches = table.known.matches(
      at: start, in: text, ignoresCase: kind == .quotation, isBoundary: isBoundary)
    for (end, meaning) in matches {
      switch meaning {
      case .word(let pseudonym, let scope) where applies(scope, to: start..<end):
        return (start..<end, pseudonym)
      case .value(let digest) where kind == .quotation: return table.value(digest).map { (start..<end, $0) }
      case .entry(let parts) where kind == .quotation:
        return (start..<end, table.entry(text.bytes[start..<end], parts: parts))
      case .word, .value, .entry: continue
      }
    }
    return nil
  }

  private func command(at start: Int, _ table: inout PseudonymTable) -> ScannedText.Edit? {
    guard table.known.mayBegin(at: start, in: text),
      let match = table.known.matches(at: start, in: text, ignoresCase: false, isBoundary: isBoundary).first
    else { return nil }
    let range = start..<match.end
    switch match.meaning {
    case .entry(let parts): return (range, table.entry(text.bytes[range], parts: parts))
    case .value(let digest):
      // Any other value may be the name by which a secret after it is recognized.
      let isWhole = text[match.end] <= UInt8(ascii: " ") || text.has(oneOf: "\\\"',)]}", at: match.end)
      guard isWhole, SecretMask.masking(Array(text.bytes[range])) != nil else { return nil }
      return table.value(digest).map { (range, $0) }
    case .word: return nil
    }
  }

  private func endOfKnownValue(at start: Int, _ known: KnownTexts) -> Int? {
    known.matches(at: start, in: text, ignoresCase: false, isBoundary: isBoundary).first?.end
  }

  /// Whether a known name is replaced at this place.
  ///
  /// Outside its scope, it is replaced only if it is a whole quotation, is part of a path, or precedes a port or a domain.
  private func applies(_ scope: KnownTexts.Scope, to range: Range<Int>) -> Bool {
    switch kind {
    case .report:
      if mayBeSyntax(range) { return false }
      if scope >= .everywhere { return true }
    case .quotation:
      if scope >= .quotations || range.count == text.count { return true }
    }
    return isInPath(range) || precedesPortOrDomain(range)
  }

  /// Whether a name may also be a part of the report's own sentences or syntax.
  private func mayBeSyntax(_ range: Range<Int>) -> Bool {
    let name = text.bytes[range]
    if name.contains(UInt8(ascii: "\"")) || name.contains(UInt8(ascii: " ")) { return true }
    // A name without digits or punctuation may equal a key or a constant of JSON or XML.
    guard name.allSatisfy({ $0.isSmallLetter || $0.isCapital }) else { return false }
    let before = range.lowerBound - 1
    let after = range.upperBound
    let isString = text.has(oneOf: "\"", at: before) && text.has(oneOf: "\"", at: after)
    let isTag = text.has(oneOf: "<", at: before) || text.has("</", at: before - 1)
    let isAttribute = text.has("=\"", at: after)
    return isString || isTag || isAttribute
  }

  private func isInPath(_ range: Range<Int>) -> Bool {
    text.has(oneOf: "/", at: range.lowerBound - 1) || text.has(oneOf: "/", at: range.upperBound)
  }

  private func precedesPortOrDomain(_ range: Range<Int>) -> Bool {
    let after = range.upperBound
    if text.has(oneOf: ":", at: after) {
      let isJSONKey = text.has(oneOf: "\"", at: after - 1)
      return text[after + 1].isDigit && !isJSONKey
    }
    return text.has(oneOf: ".", at: after) && text[after + 1].isAlphanumeric
  }
}
