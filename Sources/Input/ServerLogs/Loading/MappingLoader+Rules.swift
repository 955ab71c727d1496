import MappingSyntax
import TraceEvents

extension MappingLoader {
  private static let ruleKeys = [
    "line", "part", "keys", "where", "event", "set", "events", "keep", "forget", "needsLife", "ownerFollows",
    "mayPrecedeStart", "beginsCluster", "beginsProcess", "showsStateBefore", "group", "membership",
    "alwaysLogs",
  ]

  /// Reads a rule and adds its patterns, each checked against all before it.
  mutating func addRule(_ node: MappingNode) throws(MappingError) {
    let fields = try node.fields(Self.ruleKeys)
    if parts.statedRules != nil { try Self.require(Self.autoRuleKeys, in: node) }
    if let part = fields["part"], parts.statedRules == nil || fields["line"] != nil {
      throw part.error(found: "the key \"part\"", expected: "it only with lines: auto, and in place of line")
    }
    var lines = try templates(fields["line"] ?? fields["part"], of: node)
    var keys = try keyTemplates(fields["keys"])
    let events = try events(fields, of: node)
    for i in lines.indices { lines[i].1.settleFields(for: events.map(\.name)) }
    for i in keys.indices {
      var template = keys[i].template
      template.settleFields(for: events.map(\.name))
      keys[i] = KeyTemplate(slot: keys[i].slot, template: template)
    }
    let rule = MappingRule(
      line: node.line, keys: keys, events: events, isStart: events.contains { $0.name == .start },
      forgets: try forgets(fields["forget"]),
      keeps: try keeps(fields["keep"]), conditions: try conditions(fields["where"], of: events.map(\.name)),
      needsLife: try needsLife(fields["needsLife"]),
      ownerFollows: try fields["ownerFollows"]?.boolean() ?? false,
      mayPrecedeStart: try fields["mayPrecedeStart"]?.boolean() ?? false,
      beginsCluster: try beginsCluster(fields["beginsCluster"], events),
      beginsProcess: try fields["beginsProcess"]?.boolean() ?? false,
      showsStateBefore: try fields["showsStateBefore"]?.boolean() ?? false,
      group: try fields["group"]?.text(), membership: try membership(fields["membership"]),
      alwaysLogs: try loggedSteps(fields["alwaysLogs"], events)
    )
    for (line, template) in lines {
      if !isChecked {
        try RuleCheck(rule: rule, template: template, shapes: parts.shapes).run(at: line)
        if parts.statedRules == nil {
          try checkThatNoneTakes(template, keys, at: line)
        } else {
          try addAutoRule(template, events, isPart: fields["part"] != nil, at: line)
        }
      }
      parts.patterns.append(
        MappingPattern(
          template: template, rule: parts.rules.count,
          isConditional: rule.isConditional || template.isConditional))
    }
    parts.rules.append(rule)
  }

  private mutating func templates(
    _ node: MappingNode?, of rule: MappingNode
  ) throws(MappingError) -> [(MappingNode, Template)] {
    guard let node else { return [(rule, Template.anything)] }
    var templates: [(MappingNode, Template)] = []
    for line in try node.list() {
      templates.append((line, try template(line.textOfLine(), of: line, at: .rule)))
    }
    return templates
  }

  private mutating func events(
    _ fields: [String: MappingNode], of rule: MappingNode
  ) throws(MappingError) -> [EventRule] {
    if let events = fields["events"] {
      if let one = fields["event"] ?? fields["set"] {
        throw one.error(
          found: "event or set next to events", expected: "event and set inside the items of events")
      }
      var rules: [EventRule] = []
      for node in try events.list() {
        let fields = try node.fields(["event", "set"])
        guard let event = fields["event"] else {
          throw node.error(found: "no event", expected: "event: NAME")
        }
        rules.append(try self.event(event, fields["set"]))
      }
      return rules
    }
    if let event = fields["event"] { return [try self.event(event, fields["set"])] }
    if let set = fields["set"] { throw set.error(found: "set without event", expected: "event: NAME") }
    return []
  }

  private mutating func event(_ node: MappingNode, _ set: MappingNode?) throws(MappingError) -> EventRule {
    let event: EventName = try node.choice("event")
    var settings: [Setting] = []
    for (key, value) in try set?.pairs() ?? [] {
      let name = try key.text()
      guard let field = MappingField(name)?.meant(for: [event]),
        field.kind != .servers
      else {
        let rule = EventRule(name: event, settings: [])
        let choices = MappingField.choices(for: name) { rule.takes($0) && $0.kind != .servers }
        throw key.error(found: "the field \"\(name)\"", expected: "a single-valued field: \(choices)")
      }
      settings.append(try setting(field, value))
    }
    return EventRule(name: event, settings: settings)
  }

  private func setting(_ field: MappingField, _ node: MappingNode) throws(MappingError) -> Setting {
    let text = try node.text()
    if text == "$server" {
      guard field.kind == .server || field.kind == .serverOrNobody else {
        throw node.error(found: "$server for \(field.name)", expected: field.kind.title)
      }
      return Setting(field: field, source: .server)
    }
    if text.hasPrefix("$") {
      return Setting(field: field, source: try sum(text, of: field.kind, for: field.name, node))
    }
    guard let value = field.constant(text) else {
      throw node.error(found: "\"\(text)\" for \(field.name)", expected: field.kind.constants)
    }
    return Setting(field: field, source: .constant(value))
  }

  /// Reads `$first+$count-1`: variables and numbers, added and subtracted.
  private func sum(
    _ text: String, of kind: FieldKind, for use: String, _ node: MappingNode
  ) throws(MappingError) -> Setting.Source {
    var terms: [Setting.Term] = []
    var offset = 0
    var rest = text[...]
    var isSubtracted = false
    while true {
      let end = rest.firstIndex { $0 == "+" || $0 == "-" } ?? rest.endIndex
      let word = rest[..<end]
      if let number = Int(word), word.first?.isNumber == true, !terms.isEmpty, number < 1 << 32 {
        offset += isSubtracted ? -number : number
      } else if word.hasPrefix("$"), let number = parser.variables.firstIndex(of: String(word.dropFirst())) {
        guard parser.variableKinds[number].isTaken(by: kind) else {
          throw node.error(found: "\(text) for \(use)", expected: kind.title)
        }
        terms.append(Setting.Term(variable: number, isSubtracted: isSubtracted))
      } else {
        throw node.error(
          found: text,
          expected: "numbers and variables captured by earlier {$name} placeholders, joined by + or -")
      }
      guard end < rest.endIndex else { break }
      isSubtracted = rest[end] == "-"
      rest = rest[rest.index(after: end)...]
    }
    guard kind == .number || (terms.count == 1 && offset == 0) else {
      throw node.error(found: "\(text) for \(use)", expected: kind.title)
    }
    return .sum(terms, offset: offset)
  }

  /// Reads `keep: {term: $vote}`.
  private mutating func keeps(
    _ node: MappingNode?
  ) throws(MappingError) -> [(variable: Int, source: Setting.Source)] {
    var keeps: [(variable: Int, source: Setting.Source)] = []
    for (key, value) in try node?.pairs() ?? [] {
      let name = try key.text()
      let text = try value.text()
      let kind =
        parser.kind(ofVariable: String(text.prefix { $0 != "+" && $0 != "-" }.dropFirst())) ?? .number
      let source: Setting.Source =
        if let number = UInt64(text) { .constant(number) } else {
          try sum(text, of: kind, for: "$\(name)", value)
        }
      let number = try key.locating { () throws(MappingFault) in try parser.variable(name, kind: kind) }
      keeps.append((number, source))
    }
    return keeps
  }

  /// Reads `alwaysLogs: [becomeLeader, vote]`.
  private func loggedSteps(_ node: MappingNode?, _ events: [EventRule]) throws(MappingError) -> LoggedSteps {
    guard let node else { return LoggedSteps() }
    guard events.contains(where: { $0.name != .troubleReported }) else {
      throw node.error(
        found: "alwaysLogs in a rule without a Raft event", expected: "an event other than troubleReported")
    }
    var steps: [LoggedStep] = []
    for name in try node.list() { steps.append(try name.choice("step")) }
    return LoggedSteps(steps)
  }

  private func beginsCluster(_ node: MappingNode?, _ events: [EventRule]) throws(MappingError) -> Bool {
    guard let node, try node.boolean() else { return false }
    guard events.isEmpty else {
      throw node.error(
        found: "beginsCluster in a rule with an event",
        expected: "a rule without an event, because beginsCluster applies to all servers")
    }
    return true
  }

  private func membership(_ node: MappingNode?) throws(MappingError) -> MembershipBlocks.Part? {
    guard let node else { return nil }
    let text = try node.text()
    guard let part = MembershipBlocks.Part(rawValue: text) else {
      throw node.error(found: "\"\(text)\" for membership", expected: "begins, continues or ends")
    }
    return part
  }

  private func needsLife(_ node: MappingNode?) throws(MappingError) -> Bool {
    guard let node, try node.boolean() else { return false }
    guard parts.shapes.contains(where: \.hasProcessID) else {
      throw node.error(found: "needsLife", expected: "a {life} placeholder under lines")
    }
    return true
  }

  private func forgets(_ node: MappingNode?) throws(MappingError) -> [Int] {
    var numbers: [Int] = []
    for name in try node?.list() ?? [] {
      let text = try name.text()
      guard let number = parser.variables.firstIndex(of: text) else {
        throw name.error(
          found: "\"\(text)\"", expected: "a variable captured by an earlier placeholder {$\(text)}")
      }
      numbers.append(number)
    }
    return numbers
  }

  /// Rejects a pattern that is unreachable, because an earlier unconditional one matches all of its lines.
  private func checkThatNoneTakes(
    _ template: Template, _ keys: [KeyTemplate], at node: MappingNode
  ) throws(MappingError) {
    for pattern in parts.patterns where pattern.template.takesAll(of: template) {
      let rule = pattern.rule < parts.rules.count ? parts.rules[pattern.rule] : nil
      if let rule, rule.isConditional || pattern.template.isConditional { continue }
      let conditions = rule?.keys ?? keys
      let isTaken = conditions.allSatisfy { condition in
        keys.contains { $0.slot == condition.slot && condition.template.takesAll(of: $0.template) }
      }
      guard isTaken else { continue }
      let line = rule?.line ?? node.line ?? 0
      throw node.error(
        found: "an unreachable rule",
        expected: "it before the rule at line \(line), which matches all of its lines")
    }
  }
}

extension Template {
  /// The template of a rule that matches only on keys.
  fileprivate static var anything: Template {
    var template = Template()
    template.append(Placeholder(target: .ignored, type: PlaceholderType(element: .rest)))
    return template
  }
}

extension MappingField {
  /// Parses a constant in `set:`; nil if it is not valid for the field.
  fileprivate func constant(_ text: String) -> UInt64? {
    switch kind {
    case .number: UInt64(text)
    case .serverOrNobody: text == "none" ? FieldKind.nobody : nil
    case .server, .servers, .group, .name, .detail, .digest, .time, .duration: nil
    case .boolean, .role, .messageType, .action, .outcome, .trouble:
      kind.words?.first { $0.word == text }?.value
    }
  }
}

extension FieldKind {
  /// The values that `set:` accepts for this kind, for error messages.
  fileprivate var constants: String {
    switch self {
    case .number: "a number or a $variable"
    case .server: "$server or a $variable"
    case .serverOrNobody: "none, $server or a $variable"
    case .servers, .group, .name, .detail, .digest, .time, .duration:
      "a placeholder, because this field cannot be set to a constant"
    case .boolean, .role, .messageType, .action, .outcome, .trouble:
      (words ?? []).map(\.word).joined(separator: ", ")
    }
  }
}
