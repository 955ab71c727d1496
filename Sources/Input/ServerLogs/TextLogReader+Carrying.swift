/// Carries variables from one line of a server to the next.
extension TextLogReader {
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
    for (variable, source) in matcher.mapping.rules[rule].keeps {
      var lines = linesOfConditions(of: rule, owner)
      carried.addLines(of: source, for: owner, except: line, to: &lines)
      carried.set(variable, to: carried.value(of: source, for: owner), of: owner, at: line, with: lines)
    }
    for variable in matcher.mapping.rules[rule].forgets {
      carried.set(variable, to: nil, of: owner, at: line)
    }
  }

  /// The lines that supplied the variables in the rule's conditions.
  private func linesOfConditions(of rule: Int, _ owner: LineOwner) -> ContextLines {
    var lines = ContextLines()
    for (variable, _) in facts.equals { lines.add(carried.lines(of: variable, for: owner)) }
    for condition in matcher.mapping.rules[rule].conditions {
      for case .variable(let variable, _) in [condition.left, condition.right] {
        lines.add(carried.lines(of: variable, for: owner))
      }
    }
    return lines
  }

  /// The term and indexes that the line shows, from its rule's settings and its captures.
  @inline(__always)
  func progress(of owner: LineOwner, _ rule: Int) -> OrderWatch.Progress {
    var progress = OrderWatch.Progress()
    for event in matcher.mapping.rules[rule].events {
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
