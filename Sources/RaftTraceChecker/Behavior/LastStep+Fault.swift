/// Leads from a model checker's failure to the wrong step that `DamageTracer` chooses.
extension LastStep {
  /// A finding that explains a failure, the other steps that a reader needs to see, and whether it only happens before it.
  private typealias Cause = (finding: Finding, steps: [Int], isEarlier: Bool)

  /// The first wrong step on which the damage depends, or else the last step; only the damage if that step may be right.
  var tracedFault: Fault? {
    let damage = damage
    guard var cause = damage.map(cause(of:)) ?? ownCause else { return nil }
    let unread = rules.index.unreadVariables(excusing: cause.finding)
    if unread.isEmpty {
      cause.finding = notingUnreadTallies(cause.finding)
    } else {
      guard let damage else { return nil }
      cause.steps.append(rules.index.step(of: cause.finding))
      cause.finding = damage
      cause.finding.unreadVariables = unread
    }
    return Fault(
      at: cause.finding, chain: rules.index.witnesses(at: cause.steps), damage: damage,
      explainsFailure: !cause.isEarlier && depends(on: cause.finding, through: damage))
  }

  /// The traced fault, or else the first proven one, with the wrong steps that do not follow from it.
  func told(_ traced: Fault?) -> Fault? {
    let proven = rules.findings.filter(\.isProven)
    let first = (proven.first { !$0.isOftenHarmless } ?? proven.first).map {
      Fault(at: notingUnreadTallies($0), chain: [], damage: damage, explainsFailure: false)
    }
    guard var fault = traced ?? first else { return nil }
    fault.others = unrelated(to: fault.finding)
    return fault
  }

  /// The first finding of each kind that neither is the wrong step nor may follow from it.
  func unrelated(to wrong: Finding?) -> [Finding] {
    let marked = wrong.map(rules.index.step(of:))
    var kinds: Set<Rule?> = []
    var previous: Int?
    let unrelated = rules.findings.filter { finding in
      let step = rules.index.step(of: finding)
      let isWrong = finding.isProven || finding.lacksMajority && finding.rule == wrong?.rule
      let mayFollow = finding.mayFollowFault || step >= marked ?? 0 && !finding.isOftenHarmless
      guard isWrong, !mayFollow, step != marked, step != previous else { return false }
      previous = step
      return kinds.insert(finding.rule).inserted
    }
    return unrelated.map(notingUnreadTallies)
  }

  private func notingUnreadTallies(_ finding: Finding) -> Finding {
    var noted = finding
    noted.unreadVariables = rules.index.unreadTallies(behind: finding)
    return noted
  }

  private func cause(of damage: Finding) -> Cause {
    let harms = [damage] + rules.findings.filter { $0.isHarm && $0 != damage }
    let proof = damage.witnesses.compactMap { rules.index.step(at: $0.position) }
    let traced = harms.lazy.compactMap(wrongStep).first ?? harms.lazy.compactMap(guessedStep).first
    var cause: Cause = traced.map { ($0, [], false) } ?? earlierFault(than: proof) ?? (damage, [], false)
    cause.steps = landmarks(of: damage) + proof
    return cause
  }

  private var ownCause: Cause? {
    let related = suspects
    let decisive = (related.flatMap(rules.writers) + related).filter(\.isDecisive)
    let chosen =
      DamageTracer.firstWrongStep(among: decisive)
      ?? DamageTracer.firstWrongStep(among: related.filter { !$0.mayFollowFault })
    guard let chosen else { return earlierFault(than: [step]) ?? related.first.map { ($0, [], false) } }
    if let traced = wrongStep(behind: chosen) ?? guessedStep(behind: chosen) { return (traced, [], false) }
    return (rules.refined(chosen), landmarks, false)
  }

  /// The suspected step on which a violation depends.
  private func wrongStep(behind damage: Finding) -> Finding? {
    let index = rules.index
    guard let dependence = Dependence(damage, rules.judge) else { return nil }
    let split = SplitQuorums(dependence.decisions, in: index)
    // Once two quorums have decided apart, correct servers contradict each other.
    let end = min(index.step(of: damage), split?.step ?? .max)
    var suspects = suspectedSteps.filter { index.step(of: $0.finding) <= end }
    // If a server was in both quorums and voted wrongly, their size is not the cause.
    let quorumsOverlap = suspects.contains {
      $0.finding.breaks(.voteLogUpToDate, .voteIsKept, .restartKeepsVote) && dependence.includes($0.step)
    }
    if quorumsOverlap { suspects.removeAll { $0.finding.lacksMajority } }
    let traced = DamageTracer(rules.judge, suspecting: suspects.map(\.step)).cause(of: damage)
    let chosen = suspects.first { $0.step.step == traced?.step && $0.step.values == traced?.values }
    if let chosen { return rules.refined(chosen.finding) }
    return DamageTracer.firstWrongStep(among: split?.suspects(among: rules.findings, in: index) ?? [])
  }

  /// The findings of the states, the steps that wrote their values, and the steps that only the replay proves wrong.
  private var suspectedSteps: [(step: Finding, finding: Finding)] {
    let own = rules.findings.flatMap(rules.writers) + rules.findings
    let stated = own.filter(\.isRecorded).map { (step: $0, finding: $0) }
    let proofs = rules.findings.filter { !$0.isRecorded && $0.isDecisive }
    let confirmed = rules.contradicted.compactMap { step in
      proofs.first(where: step.sharesStep).map { (step: step, finding: $0) }
    }
    return (stated + confirmed).filter { !rules.isSpareVote($0.step) }
  }

  /// What the violation's own lines suggest, such as a follower that stores another command.
  private func guessedStep(behind violation: Finding) -> Finding? {
    guard !violation.isRefutation, let cause = DamageTracer(rules.judge, suspecting: []).cause(of: violation),
      rules.index.step(at: cause.step.position) != nil
    else { return nil }
    // The record has one configuration for each state, where a specification may allow several.
    if [.changeIsOneStep, .configurationIsLatest].contains(cause.values.rule) { return nil }
    return rules.refined(cause.needing([.harm, .inference]))
  }

  /// A proven fault that is one of these steps, or else the first that happens before them.
  private func earlierFault(than steps: [Int]) -> Cause? {
    let index = rules.index
    let faults = rules.findings.filter { $0.isProven && $0.isDecisive }
    if let own = faults.first(where: { steps.contains(index.step(of: $0)) }) { return (own, [], false) }
    let past = index.causalPast(of: steps)
    return faults.first { past.contains(index.step(of: $0)) }.map { ($0, [], true) }
  }

  /// The decisions that clash, the creation of their entries, and the changes of configuration between them.
  private func landmarks(of damage: Finding) -> [Int] {
    let index = rules.index
    let end = index.step(of: damage)
    let decisions = Dependence(damage, rules.judge)?.decisions ?? []
    let committed = (decisions + damage.witnesses).compactMap(\.committedEntry)
    let added = index.changes[end].compactMap { $0.addedEntries.first?.position.value }
    let creations = (committed + added).compactMap { index.copies[$0]?.first?.step }
    let changes = SplitQuorums(decisions, in: index)?.changes.map(\.step) ?? []
    let steps = decisions.compactMap { index.step(at: $0.position) } + creations + changes
    return steps.filter { $0 <= end }
  }
}
