import TraceEvents

/// The pseudonyms of commands and values; two values get the same pseudonym exactly if they are equal.
///
/// The verdict on a history with appends also depends on which values are concatenations of others. Its values are therefore cut
/// into parts of which none is a prefix of another. Each value then has exactly one decomposition, and is shown part by part.
struct ValuePseudonyms {
  private var texts: [PayloadHash: PayloadTexts.Text] = [:]
  /// The parts, in lexicographic order.
  private var parts: [[UInt8]] = []
  private var partNumbers: [[UInt8]: Int] = [:]
  /// The values of histories with appends.
  private var originals: [PayloadHash: [UInt8]] = [:]

  /// Records all values of a history with appends.
  mutating func learn(appended values: [[UInt8]]) {
    for value in values { originals[PayloadHash(of: value.span)] = value }
    var pending = values.map { Self.unquoted($0[...]) }.sorted { $0.count > $1.count }
    while let value = pending.popLast() {
      let rest = decompose(value).rest
      guard !rest.isEmpty else { continue }
      let place = firstPart(after: rest)
      // `rest` becomes a part, and the parts that begin with it are split after it.
      let longer = place..<(parts[place...].firstIndex { !$0.starts(with: rest) } ?? parts.count)
      pending += parts[longer].map { $0.dropFirst(rest.count) }
      parts.replaceSubrange(longer, with: [Array(rest)])
    }
  }

  /// The pseudonym of a value; nil for one that is absent or empty.
  mutating func text(of digest: PayloadHash) -> PayloadTexts.Text? {
    if digest == .absent || digest == .ofEmptyText { return nil }
    if let text = texts[digest] { return text }
    let whole = Array("\(PseudonymPrefix.value.rawValue)\(texts.count + 1)".utf8)
    // Without its exact text, a value takes no part in the check of appends.
    var text = PayloadTexts.Text(bytes: whole, isExact: originals.isEmpty)
    if let original = originals[digest], let bytes = concatenation(original) {
      text = PayloadTexts.Text(bytes: bytes, isExact: true)
    }
    texts[digest] = text
    return text
  }

  private mutating func concatenation(_ value: [UInt8]) -> [UInt8]? {
    let content = Self.unquoted(value[...])
    let (found, rest) = decompose(content)
    guard rest.isEmpty else { return nil }
    let quote = content.count < value.count ? "\"" : ""
    var text = quote
    for part in found {
      let number = partNumbers[part] ?? partNumbers.count + 1
      partNumbers[part] = number
      text += "(v\(number))"
    }
    return Array((text + quote).utf8)
  }

  private func decompose(_ value: ArraySlice<UInt8>) -> (parts: [[UInt8]], rest: ArraySlice<UInt8>) {
    var found: [[UInt8]] = []
    var rest = value
    while case let place = firstPart(after: rest), place > 0, rest.starts(with: parts[place - 1]) {
      found.append(parts[place - 1])
      rest = rest.dropFirst(parts[place - 1].count)
    }
    return (found, rest)
  }

  private func firstPart(after text: ArraySlice<UInt8>) -> Int {
    parts.partitioningIndex { text.lexicographicallyPrecedes($0) }
  }

  /// Removes the quotation marks that client histories keep around strings.
  static func unquoted(_ text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    let quote = UInt8(ascii: "\"")
    return text.count >= 2 && text.first == quote && text.last == quote ? text.dropFirst().dropLast() : text
  }
}
