/// Explains why a line matches no rule.
extension LineMatcher {
  /// The first key that prevents a match with a rule whose template matches the message; catch-all templates are ignored.
  func keyThatDiffers(_ shape: Int, _ line: Span<UInt8>) -> (key: String, rule: Int?)? {
    for pattern in mapping.patterns where pattern.template.parts.contains(where: { !$0.isPlaceholder }) {
      var captures: [Capture] = []
      let rule = mapping.rules[pattern.rule]
      guard withMessage(shape, line, { pattern.template.matches($0, &captures) }) == true else { continue }
      for key in rule.keys
      where values.withValue(key.slot, in: line, { key.template.matches($0, &captures) }) != true {
        return (mapping.keys[key.slot], rule.line)
      }
    }
    return nil
  }
}
