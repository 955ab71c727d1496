/// Relates the violations to the steps that the six rules contradict.
extension CheckReport {
  /// What a trace must show of each server for the cause of damage to be found.
  package enum Need: CaseIterable, Sendable {
    case votes
    case logs
    case commits
    case everyStep
  }

  /// The first wrong step on which a violation depends; nil if the record of terms shows none.
  package func tracedCause(of violation: Finding) -> Finding? {
    guard let tracer = tracers[violation.group] else { return nil }
    if let cause = tracer.cause(of: violation, among: violations) { return cause }
    return faultyStep(at: violation.firstUnexplained, in: violation.group).flatMap {
      $0.amounts(to: violation) ? $0 : nil
    }
  }

  /// The step of a line that only the six rules have proven wrong.
  package func faultyStep(at line: SourcePosition?, in group: GroupID) -> Finding? {
    faultySteps.first { $0.step.position == line && $0.group == group }
  }

  /// The steps that the six rules have proven wrong, or to which damage is traced.
  package var blamedSteps: [Finding] { faultySteps + violations.compactMap(tracedCause) }

  /// The lines of the steps that are proven wrong, or that the report suspects.
  package var accusedLines: Set<SourcePosition> {
    let violating = violations.filter { !$0.isSymptom }.compactMap(\.firstUnexplained)
    let suspected = doubts.filter(\.isRecorded)
    return Set(violating + (conformance?.refutations ?? []).map(\.position))
      .union((faultySteps + suspected).map(\.step.position))
  }

  /// Those lines, and all others that a story could blame for damage.
  package var questionableLines: Set<SourcePosition> {
    accusedLines.union(tracers.values.flatMap(\.wrongLines)).union(violations.compactMap(\.firstUnexplained))
  }

  /// Whether a group's lines were not chosen to record its steps, as those of a server's log.
  package func isFromIncidentalLines(_ group: GroupID) -> Bool {
    records[group]?.kinds.needs.suggests(.regularLines) != true
  }

  /// Whether the report has no damage, and leads with a step for which the lines of other servers show no support.
  package var restsOnCount: Bool {
    guard damage.isEmpty, !isAboutStates, let first = leadingRefutation,
      records[first.group]?.kinds.isOrdered == false
    else { return false }
    return faultyStep(at: first.position, in: first.group)?.values.rule?.needsSupport == true
  }

  package func needs(ofCauseIn group: GroupID) -> [Need] {
    guard let record = records[group] else { return [.everyStep] }
    let showsLogs =
      record.kinds.hasAppendLines
      || record.offices.contains { $0.firstLog.map { record[$0].statesLog } == true }
    let isAboutLogs = violations.contains {
      $0.group == group && $0.isSymptom && $0.property != .electionSafety
    }
    let needs: [Need?] = [
      record.coverage.showsVotes ? nil : .votes, showsLogs || !isAboutLogs ? nil : .logs,
      record.coverage.committers.isEmpty && isAboutLogs ? .commits : nil,
    ]
    return needs.allSatisfy { $0 == nil } ? [.everyStep] : needs.compactMap(\.self)
  }
}

extension Rule {
  /// Whether a step breaks it because no other server has voted, stored, committed or led before.
  var needsSupport: Bool {
    [.leaderHasVotes, .commitNeedsQuorum, .commitNeedsCause, .onlyLeaderAppends].contains(self)
  }
}

extension PropertyKind {
  /// Whether correct steps can lead to it after a wrong one.
  package var isSymptom: Bool {
    [.electionSafety, .logMatching, .leaderCompleteness, .stateMachineSafety, .committedNeverOverwritten]
      .contains(self)
  }
}
