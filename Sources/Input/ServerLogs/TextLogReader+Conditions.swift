extension TextLogReader {
  /// Whether the line in `facts` meets the conditions of a rule whose templates it matches.
  mutating func conditionsHold(ofRule number: Int) -> Bool {
    let mapping = matcher.mapping
    guard !mapping.rules[number].needsLife || facts.processID?.isDistinctive == true else { return false }
    guard !mapping.rules[number].conditions.isEmpty || !facts.equals.isEmpty else { return true }
    let owner = owners.expectedOwner(facts, rule: number)
    if let owner { takeOver(as: owner) }
    for (variable, value) in facts.equals {
      guard let owner, carried.value(of: variable, for: owner) == value else { return false }
    }
    return mapping.rules[number].conditions.allSatisfy { condition in
      guard let left = value(of: condition.left, owner), let right = value(of: condition.right, owner) else {
        return false
      }
      return condition.relation.holds(left, right)
    }
  }

  private func value(of operand: RuleCondition.Operand, _ owner: LineOwner?) -> UInt64? {
    switch operand {
    case .constant(let value): return value
    case .field(.event(.group)): return owners.group(of: facts).map { UInt64($0.rawValue) }
    case .field(let field): return facts.value(of: field).map { canonical($0, field.kind) }
    case .variable(let number, let kind):
      let captured = facts.variables.last { $0.number == number }?.value
      let value = captured ?? owner.flatMap { carried.value(of: number, for: $0) }
      return value.map { canonical($0, kind) }
    case .server: return owner.map { UInt64(symbols.canonical($0.server).rawValue) }
    case .groupName(let name): return UInt64(symbols.group(name).rawValue)
    case .groupPattern(let pattern):
      guard let group = owners.group(of: facts) else { return nil }
      return Platform.matches(symbols[group], pattern: pattern) ? UInt64(group.rawValue) : nil
    case .serverName(let name):
      let name = Array(name.utf8)
      return UInt64(symbols.canonical(owners.names.server(name.span)).rawValue)
    }
  }

  /// Maps server aliases to one ID, so that they compare equal.
  private func canonical(_ value: UInt64, _ kind: FieldKind) -> UInt64 {
    guard kind == .server || kind == .serverOrNobody && value != FieldKind.nobody else { return value }
    return UInt64(symbols.canonical(ServerID(UInt32(value))).rawValue)
  }
}
