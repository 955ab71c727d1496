import MappingSyntax
import TraceEvents

extension MappingLoader {
  /// Reads `where: {candidate: $server}`: fields and variables of the line, and what they are compared with.
  func conditions(
    _ node: MappingNode?, of events: [EventName]
  ) throws(MappingError) -> [RuleCondition] {
    var conditions: [RuleCondition] = []
    for (key, value) in try node?.pairs() ?? [] {
      let (left, kind) = try left(key, events)
      let text = try value.text()
      let relation = kind == .number ? text.first.flatMap(RuleCondition.Relation.init) : nil
      let operand = relation == nil ? text : String(text.dropFirst().drop { $0 == " " })
      conditions.append(
        RuleCondition(
          left: left, relation: relation ?? .equal, right: try right(operand, at: value, kind, events)))
    }
    return conditions
  }

  private func left(
    _ node: MappingNode, _ events: [EventName]
  ) throws(MappingError) -> (RuleCondition.Operand, FieldKind) {
    let text = try node.text()
    if text.hasPrefix("$") { return try variable(text, node) }
    guard let field = field(text, events), field.kind != .servers else {
      throw node.error(found: "\"\(text)\"", expected: "a single-valued field or a $variable")
    }
    return (.field(field), field.kind)
  }

  private func right(
    _ text: String, at node: MappingNode, _ kind: FieldKind, _ events: [EventName]
  ) throws(MappingError) -> RuleCondition.Operand {
    let isServer = kind == .server || kind == .serverOrNobody
    if text == "$server", isServer { return .server }
    if text.hasPrefix("$") {
      let (operand, found) = try variable(text, node)
      guard found.isTaken(by: kind) else { throw node.error(found: text, expected: kind.title) }
      return operand
    }
    if kind == .number, let number = UInt64(text) { return .constant(number) }
    if kind == .serverOrNobody, text == "none" { return .constant(FieldKind.nobody) }
    if let value = kind.words?.first(where: { $0.word == text })?.value { return .constant(value) }
    if let field = field(text, events), field.kind.isTaken(by: kind) { return .field(field) }
    if kind == .group { return text.contains("*") ? .groupPattern(text) : .groupName(text) }
    if isServer { return .serverName(text) }
    throw node.error(found: "\"\(text)\"", expected: "\(kind.title), a field or a $variable")
  }

  /// Resolves a field name, preferring a field that a line format captures.
  private func field(_ name: String, _ events: [EventName]) -> MappingField? {
    guard let field = MappingField(name) else { return nil }
    let isCapturedByShape = parts.shapes.contains { $0.placeholders.contains { $0.target == .field(field) } }
    return isCapturedByShape ? field : field.meant(for: events)
  }

  private func variable(
    _ text: String, _ node: MappingNode
  ) throws(MappingError) -> (RuleCondition.Operand, FieldKind) {
    guard let number = parser.variables.firstIndex(of: String(text.dropFirst())) else {
      throw node.error(found: text, expected: "$server, or a variable captured by a placeholder {\(text)}")
    }
    return (.variable(number, parser.variableKinds[number]), parser.variableKinds[number])
  }
}

extension FieldKind {
  /// Whether a value of this kind can be assigned to, or compared with, a field of `kind`.
  func isTaken(by kind: FieldKind) -> Bool {
    self == kind || (self == .server && kind == .serverOrNobody)
      || (self == .serverOrNobody && kind == .server)
  }
}
