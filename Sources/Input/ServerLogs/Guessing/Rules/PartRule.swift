/// A rule whose template matches a part of a line; without an event, it supplies fields to the line's other rule.
struct PartRule: Sendable {
  let template: Template
  let rule: LineRule

  /// Whether a line ends with the words of the template, so that its last value may be cut off.
  func isCut(in line: GuessedLine) -> Bool {
    guard template.parts.count > 1, !template.endsInFixedText else { return false }
    let words = PrintedValue(template.literal(template.parts[template.parts.count - 2])).bytes
    return words.contains(0x20) && line.text.suffix(words.count) == words
  }

  /// The values in the line as it was printed, or else as `formats --test` shows it.
  func match(_ line: GuessedLine) -> RuleMatch? {
    (template.values(within: line.text) ?? template.values(within: Array(line.pieces.text.utf8)))
      .map { RuleMatch(rule: rule, values: $0) }
  }
}

extension RuleMatch {
  /// The match with one more field; an earlier value stays unless `replaces`.
  func supplying(_ field: MappingField, _ value: String?, replaces: Bool = false) -> RuleMatch {
    guard let value, replaces || self[field] == nil else { return self }
    var wider = rule
    wider.slots = rule.slots.map { $0 == .field(field) ? .ignored : $0 } + [.field(field)]
    return RuleMatch(rule: wider, values: values + [value])
  }
}
