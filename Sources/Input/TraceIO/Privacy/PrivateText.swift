/// Finds the host names, addresses, keys and values in a text.
///
/// Redacting a redacted text changes nothing.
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
    let text = ScannedText(bytes)
    var isInWord = [Bool](repeating: false, count: bytes.count + 1)
    var offset = 0
    while offset < bytes.count {
      // These are not parts of words: the UTF-8 sequences of symbols (U+2000 to U+2FFF) and of Latin-1 punctuation,
      // terminal color codes, and escapes such as `\n` and `%20`.
      let skipped =
        switch bytes[offset] {
        case 0xe2: 3
        case 0xc2: 2
        case 0x1b: text.end(from: offset) { !text[$0].isSmallLetter } + 1 - offset
        case UInt8(ascii: "\\"), UInt8(ascii: "%"): text.escapeLength(at: offset)
        default: 0
        }
      isInWord[offset] = skipped == 0 && (bytes[offset].isAlphanumeric || bytes[offset] >= 0x80)
      offset += max(skipped, 1)
    }
    self.text = text
    self.kind = kind
    self.isInWord = isInWord
  }

  func redacted(with table: inout PseudonymTable) -> [UInt8] { text.applying(edits(with: &table)) }

  func edits(with table: inout PseudonymTable) -> [ScannedText.Edit] {
    var edits: [ScannedText.Edit] = []
    var offset = 0
    while offset < text.count {
      if isBoundary(offset), let edit = edit(at: offset, &table) {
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
    if let address = NetworkAddress(at: start, in: text),
      address.range.upperBound >= known?.range.upperBound ?? 0
    {
      return (address.range, table.pseudonym(of: address, in: text))
    }
    // The rest of a dotted or hyphenated word has been examined with its start.
    guard kind == .quotation, start < 2 || !text.has(oneOf: "._-", at: start - 1) || !isInWord[start - 2]
    else {
      return known
    }
    let word = DottedWord(at: start, in: text)
    if let known, known.range.upperBound >= word.range.upperBound { return known }
    if isFragment(word.range) { return (word.range, Array("*".utf8)) }
    if let prefix = prefix(ofName: word) {
      return (word.range, table.name(Array(text.bytes[word.range]), prefix, .quotations))
    }
    return known ?? field(named: word.range, &table)
  }

  /// The replacement for a name or value that the table already has, if one begins at an offset.
  private func knownText(at start: Int, _ table: inout PseudonymTable) -> ScannedText.Edit? {
    let matches = table.known.matches(
      at: start, in: text, ignoresCase: kind == .quotation, isBoundary: isBoundary)
    for (end, meaning) in matches {
      switch meaning {
      case .word(let pseudonym, let scope) where applies(scope, to: start..<end):
        return (start..<end, pseudonym)
      case .value(let digest) where kind == .quotation: return table.value(digest).map { (start..<end, $0) }
      case .word, .value: continue
      }
    }
    return nil
  }

  /// Whether a known name is replaced at this place.
  ///
  /// Outside its scope, it is replaced only if it is a whole quotation, is part of a path, or precedes a port or a domain.
  private func applies(_ scope: KnownTexts.Scope, to range: Range<Int>) -> Bool {
    let before = range.lowerBound - 1
    let after = range.upperBound
    let isPlain = text.bytes[range].allSatisfy { $0.isSmallLetter || $0.isCapital }
    if kind == .report {
      // A name without digits or punctuation may equal a key or a constant of JSON or XML.
      let isString = text.has(oneOf: "\"", at: before) && text.has(oneOf: "\"", at: after)
      let isTag =
        text.has(oneOf: "<", at: before) || text.has("</", at: before - 1) || text.has("=\"", at: after)
      if isPlain && (isString || isTag) { return false }
      if text.bytes[range].contains(where: { $0 == UInt8(ascii: "\"") || $0 == UInt8(ascii: " ") }) {
        return false
      }
    }
    if scope >= (kind == .report ? .everywhere : .quotations) { return true }
    if kind == .quotation, range.count == text.count { return true }
    if text.has(oneOf: "/", at: before) || text.has(oneOf: "/", at: after) { return true }
    if text.has(oneOf: ":", at: after) {
      return text[after + 1].isDigit && !text.has(oneOf: "\"", at: after - 1)
    }
    return text.has(oneOf: ".", at: after) && text[after + 1].isAlphanumeric
  }

  /// Whether a word was cut when the text was shortened, so that it cannot be recognized.
  private func isFragment(_ word: Range<Int>) -> Bool {
    let end = text.end(from: word.upperBound) { text.has(oneOf: "._-", at: $0) }
    var start = word.lowerBound
    if text.has(oneOf: "._-", at: start - 1) { start -= 1 }
    // The offsets are in bytes, and "…" has three.
    return text.has("…", at: end) || text.has("…", at: start - 3) || text.has(" … ", at: end)
      || text.has(" … ", at: start - 5)
  }

  /// The pseudonym prefix if a word looks like a host or a user.
  private func prefix(ofName word: DottedWord) -> PseudonymPrefix? {
    let start = word.range.lowerBound
    let end = word.range.upperBound
    if text.has(oneOf: "@", at: end), text[end + 1].isAlphanumeric,
      isDomainName(DottedWord(at: end + 1, in: text))
    {
      return .user
    }
    let hasPort = text.has(oneOf: ":", at: end) && text[end + 1].isDigit && text[end + 2].isDigit
    let isDottedWithPort =
      hasPort && word.isDotted && text[word.last.lowerBound].isSmallLetter
      && !CommonWords.fileEndings.contains(text.lowercased(word.last))
    // An Erlang node is `name@host`, but a Go module is `name@v1.2.3`.
    let isNode =
      text.has(oneOf: "@", at: start - 1) && start >= 2 && isInWord[start - 2] && !text[start].isDigit
      && !text[start + 1].isDigit
    let isHost =
      isDomainName(word) || isDottedWithPort || isNode || isSyslogHost(word.range)
      || text.has("://", at: start - 3) && !text.has(oneOf: "@", at: end)
        && (hasPort || !text.has(oneOf: ":", at: end))
      || text.has("dial tcp ", at: start - 9) || text.has(": lookup ", at: start - 9)
      || text.has("ip-", at: start) && text[start + 3].isDigit
    return isHost && !(word.isDotted && CommonWords.publicDomains.contains(text.lowercased(word.domain)))
      ? .host : nil
  }

  private func isDomainName(_ word: DottedWord) -> Bool {
    let last = word.last
    guard word.isDotted, text[last.lowerBound].isLetter,
      text[last.lowerBound].isSmallLetter || !text.bytes[last].contains(where: \.isSmallLetter),
      !text.has(oneOf: "(=", at: last.upperBound), CommonWords.topLevelDomains.contains(text.lowercased(last))
    else { return false }
    // Java's packages are domain names in reverse.
    return !["org", "com", "io", "java"].contains(text.lowercased(word.first))
  }

  /// Whether a word appears between a time and `program[pid]:`.
  private func isSyslogHost(_ word: Range<Int>) -> Bool {
    guard text.has(oneOf: " ", at: word.lowerBound - 1), text.has(oneOf: " ", at: word.upperBound),
      text[word.lowerBound - 2].isDigit || text.has(oneOf: "Z", at: word.lowerBound - 2),
      word.contains(where: { text[$0].isSmallLetter })
    else { return false }
    let program = text.endOfWord(from: word.upperBound + 1, with: "._-/")
    return text.has(oneOf: "[", at: program)
      && text.has("]:", at: text.end(from: program + 1) { text[$0].isDigit })
  }

  /// The value of a field whose name says that it is a host, a key or a value.
  private func field(named word: Range<Int>, _ table: inout PseudonymTable) -> ScannedText.Edit? {
    let name =
      (text.has("--", at: word.lowerBound - 2) ? word.lowerBound - 2 : word.lowerBound)..<word.upperBound
    guard mayNameField(word), let (start, separator) = text.valueStart(ofName: name) else { return nil }
    let letters = text.bytes[word].filter(\.isLetter).map(\.lowercased)
    let field = String(decoding: letters, as: UTF8.self)
    let quoted = text.quotedValue(at: start)
    // After a colon and a space, a sentence may go on.
    let isCertain = quoted != nil || separator == .explicit || text.has(oneOf: ":", at: start - 1)
    if text.has(oneOf: "{[(", at: start), Self.commandFields.contains(field) {
      return structuredCommand(at: start, &table)
    }
    if text.has(oneOf: "{[", at: start) { return nil }
    let value = quoted ?? text.bareValue(at: start)
    let bytes = text.bytes[value]
    guard !value.isEmpty, !text.has("[masked", at: value.lowerBound) else { return nil }
    if Self.hostFields.contains(where: field.hasSuffix) || name != word && field == "name" {
      let endsLine = value.upperBound == text.count
      guard isCertain || endsLine, !bytes.contains(UInt8(ascii: " ")), !bytes.contains(UInt8(ascii: "\\"))
      else {
        return nil
      }
      return (value, table.name(Array(bytes), .host, .quotations))
    }
    guard isCertain, CommonWords.pseudonym(bytes) == nil, !["nil", "null"].contains(text.lowercased(value))
    else {
      return nil
    }
    if Self.keyFields.contains(field) { return (value, table.key(bytes)) }
    guard Self.valueFields.contains(field) else { return nil }
    return table.value(PayloadHash(of: bytes.span)).map { (value, $0) }
  }

  /// Replaces a command in brackets as a whole, or up to the end of a quotation that was cut within it.
  private func structuredCommand(at start: Int, _ table: inout PseudonymTable) -> ScannedText.Edit? {
    guard !text.has("[masked", at: start) else { return nil }
    let range = start..<(text.bytes.span.endOfBrackets(at: start) ?? text.count)
    let command = PrintedValue(text.bytes[range])
    let spelling = Array((command.canonicalText ?? command.text).utf8)
    let quote = Array((text.has("\\\":", at: start - 3) ? "\\\"" : "\"").utf8)
    return table.value(PayloadHash(of: spelling.span)).map { (range, quote + $0 + quote) }
  }

  /// A quick test of the last two letters of a word.
  private func mayNameField(_ word: Range<Int>) -> Bool {
    guard let last = word.last(where: { text[$0].isLetter }),
      let previous = (word.lowerBound..<last).last(where: { text[$0].isLetter })
    else { return false }
    return Self.lastLetters.mayContain(text[last], text[previous])
  }

  /// The endings of the names of fields that hold a host, without punctuation.
  private static let hostFields = [
    "host", "hostname", "fqdn", "addr", "address", "endpoint", "nodename", "servername", "membername", "pod",
    "podname", "namespace", "namespacename", "instance", "datacenter", "logstreamname",
  ]
  private static let keyFields: Set<String> = ["key", "rangebegin", "rangeend"]
  /// The value fields that never wrap the rest of a record, as `data` and `body` may.
  private static let commandFields: Set<String> = ["value", "val", "command", "cmd"]
  private static let valueFields: Set<String> = [
    "value", "val", "prevvalue", "payload", "command", "cmd", "data", "body",
  ]
  private static let lastLetters = BytePairs(
    (hostFields + keyFields + valueFields + ["name"]).map { Array($0.utf8.reversed()) }.map { ($0[0], $0[1]) }
  )
}
