/// A step that breaks a rule or completes a violation, and so may be the cause of a behavior's failure.
struct BehaviorFinding {
  let step: Int
  let server: ServerID
  let ground: BehaviorStory.Ground
  /// The rule that is broken, or that says the same as the violated property.
  let rule: Rule?
  var evidence: [Int]
  /// False if a variant of Raft may allow the step, so that it counts only as the cause of a proven fault.
  var isProven = true
  /// False if the states only suggest what the server did.
  var isCertain = true
  /// What the report lists for it, in the replay's form.
  var refutation: Finding?
  /// Whether the server holds a copy of an entry without having adopted its term, as in MongoDB.
  var pullsLaterEntry = false

  var faulty: FaultyStep? { ground.faulty }
  var violation: Finding? { ground.violation }

  func breaks(_ rules: Rule...) -> Bool { rule.map { rules.contains($0) } ?? false }

  /// Whether it violates one of the guarantees that Raft's rules exist for.
  var isOutcome: Bool {
    [
      .electionSafety, .leaderCompleteness, .stateMachineSafety, .committedNeverOverwritten, .logMatching,
      .stateHashAgrees, .ackedSurvives, .linearizability,
    ].contains(violation?.property)
  }

  /// Whether a correct step can show it after an earlier wrong one.
  var isSymptom: Bool { isOutcome || breaks(.committedNotTruncated, .commitWithinLog) }

  var dropsEntries: Bool { breaks(.truncateOnlyOnConflict, .acknowledgedEntryIsKept) }

  /// Whether popular specifications take such steps, mostly without consequences.
  var isOftenHarmless: Bool { dropsEntries || breaks(.commitDoesNotFall) || pullsLaterEntry }

  /// Whether it can be the cause of a failure whatever else happens.
  var isDecisive: Bool { !isSymptom && !isOftenHarmless }

  var isWrongVote: Bool { breaks(.voteLogUpToDate, .voteIsKept, .restartKeepsVote) }

  var lacksMajority: Bool { breaks(.leaderHasVotes, .commitNeedsQuorum) }

  var changesMembership: Bool { breaks(.changeIsOneStep, .changeWaitsForCommit, .changeNeedsOwnCommit) }

  func isConfirmed(by other: BehaviorFinding) -> Bool {
    let isSameRule = other.rule == rule || other.breaks(.leaderHasVotes) && breaks(.countedVotesArrived)
    return other.step == step && other.server == server && isSameRule
  }

  /// The finding once the replay or a property has proven the same.
  func confirmed(by proof: BehaviorFinding) -> BehaviorFinding {
    var finding = self
    finding.isProven = true
    finding.isCertain = true
    // The messages show why a server changed its log, or what it was told to commit.
    if case .refuted = proof.ground, [4, 5].contains(faulty?.fault.ruleNumber) {
      finding.evidence += proof.evidence
    }
    return finding
  }
}

extension BehaviorIndex {
  /// - Parameter rule: the name under which the report lists it, if that is not the fault's own.
  func finding(
    _ faulty: FaultyStep, breaking rule: Rule? = nil, _ act: Act, _ shown: Statement, _ evidence: [Act?],
    isProven: Bool = false
  ) -> BehaviorFinding {
    let rule = rule ?? faulty.fault.rule
    let showsSender = [.countedVotesArrived, .acceptNeedsPrevious].contains(rule)
    let refutation = Finding(
      group: group, step: Witness(position: states[act.step].position, server: act.server, statement: shown),
      nearMisses: [NearMiss(of: rule)], causes: [])
    return BehaviorFinding(
      step: act.step, server: act.server, ground: .contradicted(faulty), rule: rule,
      evidence: evidence.compactMap { $0?.step } + (showsSender ? senders[act.step] : []),
      isProven: isProven, refutation: refutation)
  }

  func finding(_ found: Finding) -> BehaviorFinding? {
    found.isRefutation ? finding(ofStep: found) : finding(ofViolation: found)
  }

  private func finding(ofStep refutation: Finding) -> BehaviorFinding? {
    guard let step = step(at: refutation.position), !refutation.nearMisses.isEmpty else { return nil }
    // What the server did in an earlier term is rarely why this step is wrong.
    let term = states[max(0, step - 1)][refutation.server]?.shownTerm
    let causes = refutation.causes.compactMap { self.step(at: $0.position) }.filter {
      states[$0][refutation.server]?.shownTerm == term
    }
    return BehaviorFinding(
      step: step, server: refutation.server, ground: .refuted(refutation),
      rule: refutation.rule,
      evidence: causes + senders[step], refutation: refutation)
  }

  private func finding(ofViolation violation: Finding) -> BehaviorFinding? {
    let lines = violation.witnesses.compactMap { line in step(at: line.position).map { ($0, line.server) } }
    guard let (step, server) = lines.reversed().max(by: { $0.0 < $1.0 }) else { return nil }
    var finding = BehaviorFinding(
      step: step, server: server, ground: .violated(violation), rule: violation.rule,
      evidence: lines.map(\.0))
    if case .entryTermAheadOfServer(_, let term, _) = violation.clash {
      finding.pullsLaterEntry = elections[term]?.contains { $0.server != server && $0.step < step } == true
    }
    return finding
  }
}
