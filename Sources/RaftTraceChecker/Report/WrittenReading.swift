/// What became of reading a native trace as written.
package struct WrittenReading: Sendable {
  /// Whether any source that changes roles or logs says nothing about its completeness.
  package var applies = false
  /// The first line which shows that the trace omits others.
  package var omission: UnusedEvidence?
  /// After an omission, the properties that are violated only if no line is missing.
  package var dependentProperties: Set<PropertyKind> = []

  /// The first violation that was set aside, and that no omitted line is shown to explain.
  var openViolation: Finding?
  /// Those of the groups that record appends.
  var habits: [GroupID: RecordingHabits] = [:]

  /// The lines that may be the first of a step, although they were checked by themselves.
  var unprovenHabits: [SourcePosition: PossibleHabit] = [:]

  package init() {}

  package var recordsAppends: Bool { !habits.isEmpty }

  /// Whether a log without a line before this event is empty.
  package func followsFirstEntry(_ event: TraceEvent) -> Bool {
    habits[event.group]?.followsFirstEntry(event) ?? false
  }

  /// Whether the log of a source's server changes only at its lines.
  package func carriesLogs(of group: GroupID, _ dialect: SourceDialect) -> Bool {
    habits[group] != nil && dialect.needs[.everyChange] >= (omitsByHabit(in: group) ? .granted : .suggested)
  }

  /// Whether no log of some group was followed from line to line.
  package var omitsByHabit: Bool { habits.keys.contains(where: omitsByHabit) }

  private func omitsByHabit(in group: GroupID) -> Bool { habits[group]?.omissions.isHabit == true }

  func putsInDoubt(_ violation: Finding) -> Bool {
    habits[violation.group]?.omissions.putInDoubt(violation.witnesses) == true
  }

  /// A doubt of the replay in the light of the omissions; nil if one explains it.
  func weighing(_ doubt: Finding) -> Finding? {
    let own = habits[doubt.group] ?? RecordingHabits()
    var weighed = doubt
    switch doubt.needs {
    case .everyChange where own.omissions.putInDoubt(doubt.witnesses): return nil
    // A snapshot without a line explains a skipped command.
    case .everyApply: weighed.withholdsVerdict = own.recordsSnapshots || own.omissions.isEmpty
    case .everySnapshot: weighed.withholdsVerdict = own.recordsSnapshots
    default: break
    }
    return weighed
  }
}

extension CheckReport {
  /// Whether the only violations are second votes, of which one assumes that a printed vote was sent.
  ///
  /// `CheckReport.assumption` asks this first, and then states no other assumption.
  package var restsOnPrintedVote: Bool {
    violations.allSatisfy { $0.property == .oneVotePerTerm }
      && violations.contains { $0.witnesses.first?.position == voteAssumedSent }
  }

  /// Whether a violation assumes that no line is missing, although the trace does not declare it.
  package var restsOnWriting: Bool { violations.contains { $0.premises.contains(.everyChange) } }
}
