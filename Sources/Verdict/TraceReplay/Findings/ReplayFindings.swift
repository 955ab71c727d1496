import TraceCore

/// Collects what the rules find, and counts their checks.
struct ReplayFindings {
  /// Without its refutations, its deviations and its status.
  var result = ConformanceResult(status: .inconclusive)
  var partial = PartialReplayResult()
  var sample = FindingSample<Finding>(maximum: 200)
  /// Those that need no rejected step, because they hold whatever lines are missing.
  var contradictions = FindingSample<PropertyFinding>()
  /// The lines that are impossible unless a line is missing, in inputs that may lack one.
  var unexplained = FindingSample<Refutation>()
  var deviations = DeviationTally()
  /// For some rules, the latest step that probably breaks it.
  var suspects: [RuleTable: Refutation] = [:]
  /// By `RuleTable.number`, how often a rule was tested for the property that repeats it.
  var testCounts = [Int](repeating: 0, count: RuleTable.allCases.count)
  /// The further tests that read the trace as written.
  var writtenTestCounts = [Int](repeating: 0, count: RuleTable.allCases.count)
  /// The latest line that lacked a step.
  fileprivate var lastRejected: SourcePosition?
  private(set) var inputsWithMissingLines: Set<Int> = []
  private(set) var serversWithMissingLines: Set<ServerID> = []
  fileprivate var hasRejectedWholeInput = false

  mutating func count(_ event: TraceEvent, isComplete: Bool) {
    result.replayedEvents += 1
    guard !isComplete else { return }
    partial.events += 1
    partial.loggedSteps.formUnion(event.alwaysLogs)
    switch event.kind {
    case .entriesAppended, .committed, .applied: partial.showsReplication = true
    case .messageSent(let message), .messageReceived(let message):
      if message.body.append?.reach != nil { partial.showsReplication = true }
    default: break
    }
  }

  /// A reader may learn late that lines are missing or out of order, which also explains the earlier rejections.
  mutating func noteMissingLines(of server: ServerID, input: Int) {
    guard hasRejectedWholeInput else { return }
    inputsWithMissingLines.insert(input)
    serversWithMissingLines.insert(server)
  }

  mutating func noteGap(input: Int) {
    guard sample.findings.contains(where: { $0.condition?.awaitsDelivery == true }) else { return }
    let earlier = sample.findings
    sample = Self().sample
    for finding in earlier { sample.add(finding.input == input ? finding.withoutDelivery : finding) }
  }

  func hasFinding(at position: SourcePosition) -> Bool {
    sample.findings.contains { $0.refutation.position == position }
  }
}

/// How a rule reports what it finds.
extension Step {
  /// Counts a tested requirement.
  func tested() { shared.findings.result.facts += 1 }

  /// Counts a tested requirement, also for the property that repeats it.
  func tested(_ rule: RuleTable) {
    tested()
    credit(rule)
  }

  /// Counts a test only for the property.
  func credit(_ rule: RuleTable, restsOnWriting: Bool = false) {
    if restsOnWriting {
      shared.findings.writtenTestCounts[rule.number] += 1
    } else {
      shared.findings.testCounts[rule.number] += 1
    }
  }

  func note(_ reason: UnusedEvidence.Reason) { shared.findings.result.unusedEvidence.note(reason, at: event) }

  func finding(_ shown: Statement, _ miss: NearMiss, because causes: [Witness?] = []) -> Finding {
    var lines: [Witness] = []
    for case let cause? in causes where !lines.contains(where: { $0.position == cause.position }) {
      lines.append(cause)
    }
    return Finding(refutation: Refutation(of: event, shown, [miss], causes: lines))
  }

  /// Rejects the line by the state at that line; a harmless failure is a deviation.
  func refute(_ shown: Statement, _ miss: NearMiss?, because causes: Witness?...) {
    refute(shown, miss.map { [$0] } ?? [], because: causes)
  }

  func refute(_ shown: Statement, _ misses: [NearMiss], because causes: [Witness?]) {
    for miss in misses {
      let refutation = Refutation(of: event, shown, [miss], causes: causes.compactMap(\.self).uniqued)
      record(Finding(refutation: refutation, isDirect: true))
    }
  }

  /// Rejects a line that only a step without a line could explain.
  ///
  /// It forgets what that step may have changed, so that one gap is reported once.
  func reject(_ shown: Statement, _ miss: NearMiss, lacking step: MissingStep, because causes: [Witness?]) {
    if isComplete { return refute(shown, [miss], because: causes) }
    var refutation = Refutation(of: event, shown, [miss], causes: causes.compactMap(\.self))
    refutation.missingStep = step
    implied.allowForUnloggedTerm()
    implied.allowForUnloggedVote()
    let isWhole = dialect.coverage == .whole
    if isWhole { shared.findings.hasRejectedWholeInput = true }
    // No line is missing at a deviation, so the role is still known and can expose a later violation.
    if isWhole, miss.isHarmless { return record(Finding(refutation: refutation)) }

    implied.assume(nil)
    process.election = nil
    process.hasNeverLed = false
    guard shared.findings.lastRejected != event.position else { return }
    shared.findings.lastRejected = event.position
    if isWhole { return record(Finding(refutation: refutation, isDirect: true)) }
    shared.findings.unexplained.add(refutation)
  }

  /// Reports to a property what its lines prove without a rejected step.
  func violate(
    _ clash: Clash, _ witnesses: Witness?..., blaming line: SourcePosition? = nil,
    restsOnWriting: Bool = false
  ) {
    shared.findings.contradictions.add(
      PropertyFinding(
        group: event.group, clash: clash, witnesses: witnesses.compactMap(\.self),
        blamed: line ?? event.position, restsOnWriting: restsOnWriting))
  }

  /// Keeps a finding which assumes that its server got each entry and commit index by a message or from a quorum.
  func recordUnlessAlone(_ found: Finding, in term: Term) {
    let hasHeardPeer = process.inputs.last != nil || server.following.term > .zero
    guard hasHeardPeer || event.message != nil || !possibleConfigurations.isEmpty else { return }
    var finding = found
    finding.shortfall = Finding.Shortfall(
      backing: backing(.leadership, in: term, by: []), slot: slot, dialect: dialect,
      lastLog: QuorumRecord.anyLog(before: term), rulesOutSolitude: true)
    record(finding)
  }

  func record(_ found: Finding) {
    var finding = found
    finding.input = input
    let countsQuorum = [.leaderHasVotes, .commitNeedsQuorum].contains(finding.refutation.firstRule)
    finding.countsDeclaredVoters = declaredConfiguration != nil && (countsQuorum || finding.shortfall != nil)
    if !isComplete { finding.refutation.nearMisses[0].dialectParameter = nil }
    if case let miss = finding.refutation.nearMisses[0], miss.isHarmless {
      return shared.findings.deviations.add(miss, at: event) { finding.refutation }
    }
    let judge = FindingJudge(group: group, quorums: shared.quorums)
    switch judge.testCondition(of: finding) {
    case .void: return
    // In an ordered input, no later line can take the proof back.
    case .proven(let proven) where dialect.isOrdered: finding = proven
    case .doubted where dialect.isOrdered && shared.findings.sample.isFull(for: finding.sort): return
    default: if !showsEachPromise { finding = finding.withoutDelivery }
    }
    if shared.findings.sample.isFull(for: finding.sort) { removeVoidFindings(of: finding.sort, judge) }
    guard shared.findings.sample.add(finding), let shortfall = finding.shortfall, shortfall.awaitsReports
    else {
      return
    }
    let lastSent = server.knownCampaign(shortfall.backing.term).flatMap {
      server.campaigns[$0].sent.values.max()
    }
    shared.quorums.awaitReports(
      after: event, in: shortfall.backing.term, slot: slot, lastSent: lastSent ?? .zero,
      awaitsApplication: dialect.configurationUse == .onApply && shortfall.backing.decision != .leadership)
  }

  /// Makes room for a finding, unless an earlier one of its sort already found none.
  private func removeVoidFindings(of sort: FindingSort, _ judge: FindingJudge) {
    guard !shared.findings.sample.hasUnlisted(sort) else { return }
    let void = shared.findings.sample.findings.filter {
      if $0.sort == sort, case .void = judge.outcome(of: $0) { true } else { false }
    }
    let lines = Set(void.map(\.refutation.position))
    shared.findings.sample.remove { lines.contains($0.refutation.position) && $0.sort == sort }
    for line in lines where !shared.findings.hasFinding(at: line) {
      shared.quorums.forgetReports(after: line)
    }
  }

  /// Takes back this server's findings that the line has explained.
  func withdrawFindings(where isExplained: (Finding) -> Bool) {
    shared.findings.sample.remove {
      $0.refutation.server == event.server && $0.refutation.group == event.group && isExplained($0)
    }
  }
}

extension RuleTable {
  /// Its place in `allCases`; hashing its name for each event would be costly.
  var number: Int { Int(unsafeBitCast(self, to: UInt8.self)) }
}
