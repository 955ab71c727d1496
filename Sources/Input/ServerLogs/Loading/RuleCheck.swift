import MappingSyntax
import TraceEvents

/// Checks that a rule supplies every field that its events require, and no field that they lack.
struct RuleCheck {
  let rule: MappingRule
  let template: Template
  let shapes: [LineShape]

  func run(at node: MappingNode) throws(MappingError) {
    try checkThatFieldsAreUsed(node)
    for event in rule.events { try check(event, node) }
  }

  /// The placeholders of the rule's template and keys.
  private var placeholders: [Template.Placeholder] {
    template.placeholders + rule.keys.flatMap(\.template.placeholders)
  }

  private func checkThatFieldsAreUsed(_ node: MappingNode) throws(MappingError) {
    var seen: [MappingField] = []
    for placeholder in placeholders {
      guard case .field(let field) = placeholder.target else { continue }
      guard !seen.contains(field) else {
        throw node.error(found: "two placeholders for \(field.name)", expected: "only one")
      }
      seen.append(field)
      guard rule.events.isEmpty || rule.events.contains(where: { $0.takes(field) }) else {
        let names = rule.events.map(\.name.rawValue).joined(separator: ", ")
        let choices = MappingField.choices { choice in rule.events.contains { $0.takes(choice) } }
        throw node.error(found: "the field \(field.name)", expected: "a field of \(names): \(choices)")
      }
    }
    for event in rule.events {
      for setting in event.settings where !event.takes(setting.field) {
        throw node.error(
          found: "the field \(setting.field.name)",
          expected: "a field of \(event.name.rawValue): \(MappingField.choices(where: event.takes))")
      }
    }
  }

  private func check(_ event: EventRule, _ node: MappingNode) throws(MappingError) {
    var fields = event.settings.map(\.field)
    if rule.membership == .ends { fields.append(.event(.voters)) }
    for placeholder in placeholders + shapes.flatMap(\.placeholders) {
      if case .members = placeholder.target { fields.append(.event(.voters)) }
      if case .alias(.event(.server)) = placeholder.target { fields.append(.event(.name)) }
      guard case .field(let field) = placeholder.target else { continue }
      if !placeholder.type.mayBeNobody || field.kind == .serverOrNobody { fields.append(field) }
    }
    let moments = Set(fields.compactMap(\.moment))
    guard moments.count < 2 || rule.showsStateBefore else {
      throw node.error(
        found: "state fields from both before and after \(event.name)",
        expected:
          "only one of the two; a field without a prefix means after, so write before.currentTerm for the earlier term"
      )
    }
    for type in messageTypes(event) {
      guard let missing = missing(in: event, fields, type) else { continue }
      throw node.error(
        found: "\(event.name) without \(missing)",
        expected: "a placeholder, a key or a set: entry that provides \(missing)")
    }
  }

  /// The possible types of the event's message; `[nil]` if the rule gives none.
  private func messageTypes(_ event: EventRule) -> [UInt64?] {
    for setting in event.settings where setting.field == .message(.type) {
      if case .constant(let value) = setting.source { return [value] }
    }
    for placeholder in placeholders where placeholder.target == .field(.message(.type)) {
      if case .table(let table) = placeholder.type.element { return table.entries.map(\.value) }
    }
    return [nil]
  }

  /// The mapping's name for a required field that the event lacks, if any.
  private func missing(in event: EventRule, _ fields: [MappingField], _ type: UInt64?) -> String? {
    var draft = EventDraft()
    draft.name = event.name
    draft.server = .known(ServerID(0))
    for field in fields where event.takes(field) && field != .message(.type) { draft.set(field, to: 0) }
    if let type { draft.set(.message(.type), to: type) }
    if fields.contains(where: { $0.kind == .servers }) { draft.configuration = .known(ConfigurationID(0)) }
    draft.completeMessage()
    do throws(MissingField) {
      _ = try draft.finish(at: SourcePosition(file: FileID(0), line: 0))
      return nil
    } catch {
      if error.field == "configuration" { return "voters" }
      return event.name.hasMessage ? "message.\(error.field)" : error.field
    }
  }
}

extension MappingField {
  fileprivate var moment: Observation.Moment? {
    if case .state(_, let moment) = self { moment } else { nil }
  }
}
