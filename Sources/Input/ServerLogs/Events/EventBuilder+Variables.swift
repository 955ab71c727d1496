import TraceEvents
import TraceIO

/// Carries variables from one line of a server to the next, and tests the conditions that use them.
extension EventBuilder {
  /// Moves the variables and ordering state of a renamed server to its new ID.
  mutating func takeOver(as owner: LineOwner) {
    guard let former = owners.formerName(of: owner) else { return }
    carried.rename(former, to: owner.server)
    order.rename(former, to: owner.server)
  }

  /// Stores the line's `{$name}` captures.
  mutating func carryCaptures(of owner: LineOwner, _ line: Int) {
    for variable in facts.variables { carried.set(variable.number, to: variable.value, of: owner, at: line) }
  }

  mutating func keepAndForget(by rule: Int, of owner: LineOwner, _ line: Int) {
    for (variable, source) in mapping.rules[rule].keeps {
      var lines = linesOfConditions(of: rule, owner)
      carried.addLines(of: source, for: owner, except: line, to: &lines)
      carried.set(variable, to: carried.value(of: source, for: owner), of: owner, at: line, with: lines)
    }
    for variable in mapping.rules[rule].forgets {
      carried.set(variable, to: nil, of: owner, at: line)
    }
  }

  /// The lines that supplied the variables in the rule's conditions.
  private func linesOfConditions(of rule: Int, _ owner: LineOwner) -> ContextLines {
    var lines = ContextLines()
    for (variable, _) in facts.equals { lines.add(carried.lines(of: variable, for: owner)) }
    for condition in mapping.rules[rule].conditions {
      for case .variable(let variable, _) in [condition.left, condition.right] {
        lines.add(carried.lines(of: variable, for: owner))
      }
    }
    return lines
  }

  /// Whether the line in `facts` meets the conditions of a rule whose templates it matches.
  mutating func conditionsHold(ofRule number: Int) -> Bool {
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

  /// The term and indexes that the line shows, from its rule's settings and its captures.
  @inline(__always)
  func progress(of owner: LineOwner, _ rule: Int) -> OrderWatch.Progress {
    var progress = OrderWatch.Progress()
    for event in mapping.rules[rule].events {
      if event.name != .troubleReported { progress.isRaftEvent = true }
      switch event.name {
      case .roleChanged, .voteGranted: progress.step = UInt64(rule)
      case .start: progress.isStart = true
      case .committed: progress.commitIndex = facts.value(of: .event(.index))
      case .snapshotTaken: progress.entryTerm = facts.value(of: .event(.term))
      case .applied: progress.appliedIndex = facts.value(of: .event(.index))
      default: break
      }
      for setting in event.settings {
        if case .state(let field, _) = setting.field,
          let value = carried.value(of: setting.source, for: owner)
        {
          progress.note(field, value)
        }
      }
    }
    for assignment in facts.assignments {
      if case .state(let field, _) = assignment.field { progress.note(field, assignment.value) }
      progress.step = progress.step.map { ($0 ^ assignment.value).mixed }
    }
    progress.step = progress.step.map { ($0 ^ (progress.term ?? 0)).mixed }
    return progress
  }
}

extension OrderWatch.Progress {
  fileprivate mutating func note(_ field: MappingField.StateField, _ value: UInt64) {
    switch field {
    case .currentTerm: term = value
    case .commitIndex: commitIndex = value
    case .lastApplied: appliedIndex = value
    case .lastLogIndex: lastLogIndex = value
    default: break
    }
  }
}
