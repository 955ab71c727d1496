import SafetyRules

/// What the states, the replay and the properties find in one behavior.
struct BehaviorFindings {
  let record: BehaviorRecord
  /// By step; within a step, the most specific comes first.
  let all: [BehaviorFinding]

  var index: BehaviorIndex { record.index }

  init(_ index: BehaviorIndex, _ report: CheckReport) {
    record = BehaviorRecord(index)
    let refutations = (report.conformance?.refutations ?? []).filter { $0.group == index.group }
    let violations = report.violations.filter { $0.group == index.group }
    let reported = refutations.compactMap(index.finding) + violations.compactMap(index.finding)
    let own = record.stateFindings.map { finding in
      reported.first(where: finding.isConfirmed).map(finding.confirmed) ?? finding
    }
    all = (own.filter(\.isProven) + reported + own.filter { !$0.isProven }).sorted { $0.step < $1.step }
  }

  /// The finding to report if none explains the failure.
  var firstFault: BehaviorFinding? {
    all.first { $0.isProven && !$0.isOftenHarmless } ?? all.first(where: \.isProven)
  }

  /// The first finding of each kind that neither is the wrong step nor may follow from it.
  func unrelated(to wrong: BehaviorFinding?) -> [BehaviorFinding] {
    var rules: Set<Rule?> = []
    var steps = [wrong?.step]
    return all.filter { finding in
      guard finding.isProven || finding.lacksMajority && finding.rule == wrong?.rule, !finding.isSymptom,
        finding.step < wrong?.step ?? 0 || finding.isOftenHarmless, steps[0] != finding.step,
        steps.last != finding.step
      else { return false }
      steps.append(finding.step)
      return rules.insert(finding.rule).inserted
    }
  }

  /// What the messages show of a wrong step: that it obeyed a wrong message, or which requirement it ignored.
  func refined(_ finding: BehaviorFinding) -> BehaviorFinding {
    if var sending = wrongSending(behind: finding) {
      sending.evidence.append(finding.step)
      return refined(sending)
    }
    guard !finding.isProven, let proof = refutation(of: finding.server, in: finding.step) else {
      return countedCopy(finding) ?? finding
    }
    guard proof.rule == finding.rule else { return countedCopy(proof) ?? proof }
    var confirmed = finding.confirmed(by: proof)
    confirmed.refutation = proof.refutation
    return confirmed
  }

  /// An append without a leader, if it copies the entry of a deposed one that then counts it.
  private func countedCopy(_ finding: BehaviorFinding) -> BehaviorFinding? {
    guard finding.breaks(.onlyLeaderAppends) else { return nil }
    for commit in all {
      guard case .countsLaterTerm(_, finding.server, let term)? = commit.faulty?.fault,
        let entry = commit.refutation?.step.committedEntry,
        let copy = index.copies[entry]?.first(where: { $0.step == finding.step })
      else { continue }
      let fault = RuleFault.acceptsFromOldLeader(entry, leader: commit.server, ownTerm: term)
      return BehaviorFinding(
        step: finding.step, server: finding.server,
        ground: .contradicted(record.faultyStep(fault, copy, .inTerm(term))), rule: fault.rule,
        evidence: finding.evidence + commit.evidence + [commit.step], refutation: finding.refutation)
    }
    return nil
  }

  /// The replay's finding about a server's step, unless it is a symptom or is often harmless.
  private func refutation(of server: ServerID, in step: Int) -> BehaviorFinding? {
    all.first { finding in
      guard case .refuted = finding.ground else { return false }
      return finding.step == step && finding.server == server && finding.isDecisive
    }
  }

  /// The earlier step that wrongly sent the message on which a server acts, or one of the copies that it commits.
  private func wrongSending(behind finding: BehaviorFinding) -> BehaviorFinding? {
    guard let change = index.changes[finding.step].first(where: { $0.id == finding.server }) else {
      return nil
    }
    if let sending = wrongSending(behind: change) ?? misstatedLog(behind: finding, change) { return sending }
    guard let entry = finding.refutation?.step.committedEntry else { return nil }
    for copy in index.copies[entry] ?? [] where copy.step < finding.step {
      let storing = index.changes[copy.step].first { $0.id == copy.server }
      guard var sending = storing.flatMap(wrongSending(behind:)) else { continue }
      sending.evidence.append(copy.step)
      return sending
    }
    return nil
  }

  private func wrongSending(behind change: ServerChange) -> BehaviorFinding? {
    for (_, sending) in index.requests(behind: change) where sending.step < change.step {
      if let wrong = refutation(of: sending.id, in: sending.step) { return wrong }
    }
    return nil
  }

  /// The request by which a vote for a stale log was right; the replay lists only some of a fault's repetitions.
  private func misstatedLog(behind finding: BehaviorFinding, _ change: ServerChange) -> BehaviorFinding? {
    guard case .votesForStaleLog(_, let offered, let own)? = finding.faulty?.fault,
      all.contains(where: { $0.breaks(.requestShowsOwnLog) })
    else { return nil }
    for (message, sending) in index.requests(behind: change) {
      guard case .requestVoteRequest(let request) = message.body, let claimed = request.lastLog.value,
        UpToDateVote.judge(candidate: claimed, voter: own) == .supported
      else { continue }
      let miss = NearMiss(of: .requestShowsOwnLog, expected: .position(offered), found: .position(claimed))
      return index.finding(
        Finding(
          group: index.group,
          step: Witness(
            position: index.states[sending.step].position, server: sending.id, statement: .sent(message)),
          nearMisses: [miss], causes: []))
    }
    return nil
  }
}
