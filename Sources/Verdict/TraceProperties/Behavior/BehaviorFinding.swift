import TraceCore

/// A step that breaks a rule or completes a violation, and so may be the cause of a behavior's failure.
struct BehaviorFinding {
  let step: Int
  let server: ServerID
  let fault: BehaviorFault
  var evidence: [Int]
  /// False if a variant of Raft may allow the step, so that it counts only as the cause of a proven fault.
  var isProven = true
  /// The finding in the replay's form, if it comes from the states.
  var refutation: Refutation?
  /// Whether the server holds a copy of an entry without having adopted its term, as in MongoDB.
  var pullsLaterEntry = false
  var traced: FaultyStep?

  var violation: Violation? { if case .violated(let violation) = fault { violation } else { nil } }

  /// The rule that is broken, or that says the same as the violated property.
  var rule: RuleTable? { fault.rule?.entry ?? violation.flatMap { Self.rules[$0.kind] } }

  static let rules: [PropertyKind: RuleTable] = [
    .oneVotePerTerm: .voteIsKept, .voteDurable: .restartKeepsVote, .termMonotonic: .termDoesNotFall,
    .voteUpToDate: .voteLogUpToDate, .leaderAppendOnly: .leaderKeepsLog, .commitMonotonic: .commitDoesNotFall,
    .commitCurrentTerm: .commitNeedsCurrentTerm, .commitLeLast: .commitWithinLog,
    .committedNeverOverwritten: .committedNotTruncated, .prevLogConform: .acceptNeedsPrevious,
    .followerCommitBound: .followerCommitBound, .leaderHasQuorum: .leaderHasVotes,
    .commitQuorum: .commitNeedsQuorum,
  ]

  func breaks(_ rules: RuleTable...) -> Bool { rule.map { rules.contains($0) } ?? false }

  /// Whether it violates one of the guarantees that Raft's rules exist for.
  var isOutcome: Bool {
    [
      .electionSafety, .leaderCompleteness, .stateMachineSafety, .committedNeverOverwritten, .logMatching,
      .stateHashAgrees, .ackedSurvives, .linearizability,
    ].contains(violation?.kind)
  }

  /// Whether a correct step can show it after an earlier wrong one.
  var isSymptom: Bool { isOutcome || breaks(.committedNotTruncated, .commitWithinLog) }

  var dropsEntries: Bool { breaks(.truncateOnlyOnConflict, .acknowledgedEntryIsKept) }

  /// Whether popular specifications take such steps, mostly without consequences.
  var isOftenHarmless: Bool { dropsEntries || breaks(.commitDoesNotFall) || pullsLaterEntry }

  var lacksMajority: Bool { breaks(.leaderHasVotes, .commitNeedsQuorum) }

  var changesMembership: Bool { breaks(.changeIsOneStep, .changeWaitsForCommit, .changeNeedsOwnCommit) }
}

extension BehaviorIndex {
  /// The findings of the states, the replay and the properties, by step; within a step, the most specific comes first.
  func findings(with report: CheckReport) -> [BehaviorFinding] {
    let refutations = (report.conformance?.refutations ?? []).filter { $0.group == group }
    let reported =
      refutations.compactMap(finding) + report.violations.filter { $0.group == group }.compactMap(finding)
    let own = stateFindings.compactMap { finding -> BehaviorFinding? in
      var finding = finding
      let same = reported.first {
        $0.step == finding.step && $0.server == finding.server
          && ($0.rule == finding.rule || $0.breaks(.leaderHasVotes) && finding.breaks(.countedVotesArrived))
      }
      guard var same else { return finding }
      // The responses prove what the states only suggest.
      if case .probableSecondVote = finding.fault { return nil }
      if case .refuted = finding.fault, case .refuted = same.fault {
        same.evidence += finding.evidence
        return same
      }
      finding.isProven = true
      return finding
    }
    return (own.filter(\.isProven) + reported + own.filter { !$0.isProven }).sorted { $0.step < $1.step }
  }

  func finding(_ rule: RuleTable, _ act: Act, _ shown: Statement, _ evidence: [Act?], isProven: Bool = false)
    -> BehaviorFinding
  {
    finding(.refuted(refutation(rule, act, shown)), act, shown, evidence, isProven: isProven)
  }

  func finding(
    _ fault: BehaviorFault, _ act: Act, _ shown: Statement, _ evidence: [Act?], isProven: Bool = false
  ) -> BehaviorFinding {
    let showsSender = [.countedVotesArrived, .acceptNeedsPrevious].contains(fault.rule?.entry)
    return BehaviorFinding(
      step: act.step, server: act.server, fault: fault,
      evidence: evidence.compactMap { $0?.step } + (showsSender ? senders[act.step] : []),
      isProven: isProven, refutation: fault.rule.map { refutation($0.entry, act, shown) })
  }

  func refutation(_ rule: RuleTable, _ act: Act, _ shown: Statement) -> Refutation {
    Refutation(
      group: group, server: act.server, position: states[act.step].position, shown: shown,
      nearMisses: [NearMiss(of: rule)], causes: [])
  }

  private func finding(_ refutation: Refutation) -> BehaviorFinding? {
    guard let step = step(at: refutation.position), !refutation.nearMisses.isEmpty else { return nil }
    // What the server did in an earlier term is rarely why this step is wrong.
    let term = states[max(0, step - 1)][refutation.server]?.shownTerm
    let causes = refutation.causes.compactMap { self.step(at: $0.position) }.filter {
      states[$0][refutation.server]?.shownTerm == term
    }
    return BehaviorFinding(
      step: step, server: refutation.server, fault: .refuted(refutation),
      evidence: causes + senders[step])
  }

  private func finding(_ violation: Violation) -> BehaviorFinding? {
    let lines = violation.witnesses.compactMap { line in step(at: line.position).map { ($0, line.server) } }
    guard let (step, server) = lines.reversed().max(by: { $0.0 < $1.0 }) else { return nil }
    var finding = BehaviorFinding(
      step: step, server: server, fault: .violated(violation), evidence: lines.map(\.0))
    if case .entryTermAheadOfServer(_, let term, _) = violation.clash {
      finding.pullsLaterEntry = elections[term]?.contains { $0.server != server && $0.step < step } == true
    }
    return finding
  }
}
