/// Counts the tests of the rules, and keeps what they find.
///
/// `refute` rejects a line by the state at that line. `record` keeps a finding from bounds, whose conditions later lines may
/// decide. `violate` reports only to a property.
struct Recorder: StepReader {
  let step: ReplayedStep
  private var configurations: Configurations { Configurations(step: step) }

  /// Counts a tested requirement.
  func tested() { findings.result.facts += 1 }

  /// Counts a tested requirement, also for the property that repeats it.
  func tested(_ rule: Rule) {
    tested()
    credit(rule)
  }

  /// Counts a test only for the property.
  func credit(_ rule: Rule, restsOnWriting: Bool = false) {
    if restsOnWriting {
      findings.writtenTestCounts[rule.number] += 1
    } else {
      findings.testCounts[rule.number] += 1
    }
  }

  func note(_ reason: UnusedEvidence.Reason) { findings.result.unusedEvidence.note(reason, at: event) }

  func finding(
    _ shown: Statement, _ miss: Values, as gravity: Gravity = .ofRule, because causes: [Witness?] = []
  ) -> PendingRefutation {
    var lines: [Witness] = []
    for case let cause? in causes where !lines.contains(where: { $0.position == cause.position }) {
      lines.append(cause)
    }
    return PendingRefutation(refutation: Finding(of: event, shown, miss, causes: lines).weighed(as: gravity))
  }

  /// A finding that rests on the state at its line.
  func directFinding(
    _ shown: Statement, _ miss: Values, as gravity: Gravity = .ofRule, because causes: [Witness?]
  ) -> PendingRefutation {
    let refutation = Finding(of: event, shown, miss, causes: causes.compactMap(\.self).uniqued)
    return PendingRefutation(refutation: refutation.weighed(as: gravity), isDirect: true)
  }

  /// Rejects the line by the state at that line; a harmless failure is a deviation.
  func refute(_ shown: Statement, _ miss: Values?, as gravity: Gravity = .ofRule, because causes: Witness?...)
  {
    refute(shown, miss.asList, as: gravity, because: causes)
  }

  func refute(
    _ shown: Statement, _ misses: [Values], as gravity: Gravity = .ofRule, because causes: [Witness?]
  ) {
    for miss in misses { record(directFinding(shown, miss, as: gravity, because: causes)) }
  }

  /// Reports to a property what its lines prove without a rejected step.
  func violate(
    _ values: Values, in term: Term? = nil, by witnesses: Witness?..., blaming line: SourcePosition? = nil,
    assuming premises: Needs = []
  ) {
    var found = Finding(
      values, in: event.group, witnesses.compactMap(\.self), blaming: line ?? event.position)
    found.premises = premises
    if let term { found = found.taken(by: event.server, in: term) }
    findings.contradictions.add(found)
  }

  /// Keeps a finding which assumes that its server got each entry and commit index by a message or from a quorum.
  func recordUnlessAlone(_ found: PendingRefutation, in term: Term) {
    let hasHeardPeer = process.inputs.last != nil || lasting.following.term > .zero
    guard hasHeardPeer || event.message != nil || !configurations.possible.isEmpty else { return }
    var finding = found
    finding.shortfall = PendingRefutation.Shortfall(
      backing: configurations.backing(.leadership, in: term, by: []), slot: slot, dialect: dialect,
      lastLog: QuorumRecord.anyLog(before: term), rulesOutSolitude: true)
    record(finding)
  }

  func record(_ found: PendingRefutation) {
    var finding = found
    finding.input = input
    let countsQuorum = [.leaderHasVotes, .commitNeedsQuorum].contains(finding.refutation.rule)
    finding.countsDeclaredVoters =
      configurations.declared != nil && (countsQuorum || finding.shortfall != nil)
    if finding.refutation.isDeviation {
      return findings.deviations.add(
        finding.refutation, at: event, acceptedBy: isComplete ? finding.dialectParameter : nil)
    }
    let judge = FindingJudge(group: group, quorums: quorumRecord)
    switch judge.testCondition(of: finding) {
    case .void: return
    // In an ordered input, no later line can take the proof back.
    case .proven(let proven) where dialect.isOrdered: finding = proven
    case .doubted where dialect.isOrdered && findings.sample.isFull(for: finding.sort): return
    default: if !lasting.recording.showsEachPromise(dialect) { finding = finding.withoutDelivery }
    }
    if findings.sample.isFull(for: finding.sort) { removeVoidFindings(of: finding.sort, judge) }
    guard findings.sample.add(finding), let shortfall = finding.shortfall, shortfall.awaitsReports
    else {
      return
    }
    let lastSent = lasting.campaigns.find(shortfall.backing.term).flatMap {
      lasting.campaigns[$0].sent.values.max()
    }
    quorumRecord.awaitReports(
      after: event, in: shortfall.backing.term, slot: slot, lastSent: lastSent ?? .zero,
      awaitsApplication: dialect.configurationUse == .onApply && shortfall.backing.decision != .leadership)
  }

  /// Makes room for a finding, unless an earlier one of its sort already found none.
  private func removeVoidFindings(of sort: FindingSort, _ judge: FindingJudge) {
    guard !findings.sample.hasUnlisted(sort) else { return }
    let void = findings.sample.findings.filter {
      if $0.sort == sort, case .void = judge.outcome(of: $0) { true } else { false }
    }
    let lines = Set(void.map(\.refutation.position))
    findings.sample.remove { lines.contains($0.refutation.position) && $0.sort == sort }
    for line in lines where !findings.hasFinding(at: line) {
      quorumRecord.forgetReports(after: line)
    }
  }

  /// Takes back this server's findings that the line has explained.
  func withdrawFindings(where isExplained: (PendingRefutation) -> Bool) {
    findings.sample.remove {
      $0.refutation.server == event.server && $0.refutation.group == event.group && isExplained($0)
    }
  }

  /// Keeps a finding that rests on those values; it is a proof only if the trace is declared complete.
  func recordAsWritten(_ found: PendingRefutation) {
    if isComplete, let rule = found.refutation.rule { tested(rule) }
    record(found.provided(isComplete ? nil : .inDoubt(.everyChange)))
  }

  /// Rejects a message for contradicting its sender's state.
  func refuteSent(_ miss: Values, as gravity: Gravity = .ofRule) {
    let request = event.message?.body.isResponse == true ? process.handling.receipt : nil
    refute(sentStatement, miss, as: gravity, because: process.lastLines.role, request, process.lastLines.log)
  }
}
