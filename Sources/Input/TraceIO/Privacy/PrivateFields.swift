import TraceEvents

/// Replaces the value of a field in a quotation, if the field's name says that it is a host, a key or a value.
///
/// It must leave pseudonyms and masked secrets as they are. To hide another field, add its name to one of the lists at the end.
struct PrivateFields {
  let text: ScannedText
  /// The end of the longest known text that begins at an offset.
  let endOfKnownValue: (Int, KnownTexts) -> Int?

  func edit(ofFieldNamed word: Range<Int>, _ table: inout PseudonymTable) -> ScannedText.Edit? {
    let isOption = text.has("--", at: word.lowerBound - 2)
    let name = isOption ? word.lowerBound - 2..<word.upperBound : word
    guard mayNameField(word), let (start, separator) = text.valueStart(ofName: name) else { return nil }
    let field = String(decoding: text.bytes[word].filter(\.isLetter).map(\.lowercased), as: UTF8.self)
    if Self.commandFields.contains(field), let bracket = openingBracket(ofValueAt: start) {
      return structuredCommand(at: start, bracket: bracket, &table)
    }
    if text.has(oneOf: "{[", at: start) { return nil }

    let quoted = text.quotedValue(at: start)
    let value = quoted ?? text.bareValue(at: start)
    guard !value.isEmpty, !text.has("[masked", at: value.lowerBound) else { return nil }
    // After a colon and a space, a sentence may go on.
    let isCertain = quoted != nil || separator == .explicit || text.has(oneOf: ":", at: start - 1)
    let isNameOption = isOption && field == "name"
    if Self.hostFields.contains(where: field.hasSuffix) || isNameOption {
      let endsLine = value.upperBound == text.count
      return isCertain || endsLine ? host(at: value, &table) : nil
    }
    guard isCertain else { return nil }
    return keyOrValue(
      at: quoted ?? wholeValue(beginningWith: value, in: field, table.known), in: field, &table)
  }

  /// A value without quotation marks may have spaces, as Go and Java print a string.
  private func wholeValue(beginningWith first: Range<Int>, in field: String, _ known: KnownTexts) -> Range<
    Int
  > {
    let isReplaced = CommonWords.pseudonym(text.bytes[first]) != nil
    guard Self.valueFields.contains(field), !isReplaced else { return first }
    let phraseEnd = ProseWords.endOfPhrase(beginningWith: first, in: text)
    let knownEnd = endOfKnownValue(first.lowerBound, known) ?? phraseEnd
    let unbalancedEnd =
      Self.commandFields.contains(field) ? text.endOfUnbalancedValue(at: first.lowerBound) : nil
    return first.lowerBound..<max(phraseEnd, knownEnd, unbalancedEnd ?? phraseEnd)
  }

  /// The bracket of `{…}`, or that after the name of a type, as in `Put[…]` and `Put { … }`.
  private func openingBracket(ofValueAt start: Int) -> Int? {
    var bracket = start
    if text[start].isCapital { bracket = text.endOfWord(from: start, with: "_") }
    if bracket > start, text.has(" { ", at: bracket) { bracket += 1 }
    return text.has(oneOf: "{[(", at: bracket) ? bracket : nil
  }

  private func host(at value: Range<Int>, _ table: inout PseudonymTable) -> ScannedText.Edit? {
    let bytes = text.bytes[value]
    guard !bytes.contains(UInt8(ascii: " ")), !bytes.contains(UInt8(ascii: "\\")) else { return nil }
    return (value, table.name(Array(bytes), .host, .quotations))
  }

  private func keyOrValue(
    at value: Range<Int>, in field: String, _ table: inout PseudonymTable
  ) -> ScannedText.Edit? {
    let bytes = text.bytes[value]
    guard CommonWords.pseudonym(bytes) == nil else { return nil }
    guard !["nil", "null"].contains(text.lowercased(value)) else { return nil }
    if Self.keyFields.contains(field) { return (value, table.key(bytes)) }
    guard Self.valueFields.contains(field) else { return nil }
    return table.value(PayloadHash(of: bytes.span)).map { (value, $0) }
  }

  /// Replaces a command in brackets as a whole, or up to the end of a quotation that was cut within it.
  private func structuredCommand(at start: Int, bracket: Int, _ table: inout PseudonymTable) -> ScannedText
    .Edit?
  {
    guard !text.has("[masked", at: start) else { return nil }
    let range = start..<(text.bytes.span.endOfBrackets(at: bracket) ?? text.count)
    let digest = CommandPart.digest(of: PrintedValue(text.bytes[range]))
    let quote = Array((text.has("\\\":", at: start - 3) ? "\\\"" : "\"").utf8)
    return table.value(digest).map { (range, quote + $0 + quote) }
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
