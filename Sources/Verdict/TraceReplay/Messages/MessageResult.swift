import TraceCore

/// What the replay of messages has proven when the trace ends.
package struct MessageResult {
  /// The messages that break a rule, in the order of reading.
  package fileprivate(set) var findings: [MessageFinding] = []
  package fileprivate(set) var unusedEvidence: [UnusedEvidence]
  /// Whether a finding that was only counted may hold, although the listed ones of its sort do not.
  package fileprivate(set) var mayHideFinding = false
  fileprivate let testCounts: [RuleTable: Int]

  package func testCount(of rule: ReplayRule) -> Int { testCounts[rule.entry] ?? 0 }
}

/// Keeps the findings, and tests the conditions under which they hold.
extension MessageReplay {
  private enum Outcome {
    case proven(MessageFinding)
    /// No further line can prove it.
    case void
    case awaitsDelivery
    case unknownConfiguration
  }

  /// For some rules, the deviation that the same defect causes.
  private static let milderForms: [RuleTable: RuleTable] = [
    .requestShowsOwnLog: .requestShowsOwnLog, .appliedInOrder: .appliedInOrder, .voteIsKept: .voteIsKept,
    .termDoesNotFall: .responseOfRequestTerm, .higherTermIsAdopted: .responseOfRequestTerm,
  ]

  package var result: MessageResult {
    var result = MessageResult(unusedEvidence: unusedEvidence, testCounts: testCounts)
    for sign in quorums.groups.prefix(groups.count).compactMap(\.unrecordedChange) where messageCount > 0 {
      result.unusedEvidence.note(.unrecordedChange, server: sign.stranger, at: sign.position)
    }
    for finding in findings.findings {
      let line = finding.refutation
      switch outcome(of: finding) {
      case .proven(let proven): result.findings.append(proven)
      case .void, .awaitsDelivery: result.mayHideFinding = result.mayHideFinding || line.unlistedCount > 0
      case .unknownConfiguration where quorums[line.group].unrecordedChange != nil: break
      case .unknownConfiguration:
        result.unusedEvidence.note(.unknownConfiguration, server: line.server, at: line.position)
      }
    }
    return result
  }

  /// Adds the findings to the result of the other replays.
  package func adding(_ own: MessageResult, to other: ConformanceResult) -> ConformanceResult {
    var result = other
    result.deviations += deviations.deviations { symbols.isDoubtful($0) }
    result.showsStates = showsStates
    result.unsupportedDivergence = unsupportedDivergence
    guard messageCount > 0 else { return result }
    let known = Set(other.refutations.map(\.position))
    let refutations = own.findings.map(\.refutation).filter { !known.contains($0.position) }
    var all = other.refutations + refutations
    if all.allSatisfy({ $0.position.file == all[0].position.file }) { all.sort { $0.position < $1.position } }
    result.refutations = all
    result.checkedMessages = messageCount
    result.backings.add(backings)
    result.suspects = RuleTable.allCases.compactMap { suspects[$0] }
    // A deviation is not called harmless once one like it has done harm.
    let harmful = Set(
      refutations.compactMap { $0.nearMisses.first.flatMap { Self.milderForms[$0.rule.entry] } })
    result.removeDeviations { $0.nearMisses.contains { harmful.contains($0.rule.entry) } }
    result.facts += testCounts.values.reduce(0, +)
    result.settleStatus()
    return result
  }

  /// Keeps a finding; in an ordered input, the earlier lines decide its condition.
  mutating func record(_ found: MessageFinding, _ line: Line) {
    var finding = found
    switch testCondition(of: found) {
    case .void: return
    case .awaitsDelivery where line.dialect.isOrdered: return
    case .proven(let proven) where line.dialect.isOrdered: finding = proven
    default: break
    }
    if finding.needsConfiguration {
      // A sole voter leads and commits without messages.
      finding.shortfall = .init(
        backing: backing(.leadership, in: finding.term, by: [], line), slot: line.slot, dialect: line.dialect,
        lastLog: QuorumRecord.anyLog(before: finding.term))
    }
    if findings.isFull(for: finding.sort) { removeVoidFindings(like: finding) }
    guard findings.add(finding), let shortfall = finding.shortfall, shortfall.awaitsReports else { return }
    let campaign = servers[line.slot].campaigns.last { $0.term == finding.term }
    quorums.awaitReports(
      after: line.event, in: finding.term, slot: line.slot, lastSent: campaign?.sent.values.max() ?? .zero,
      awaitsApplication: line.dialect.configurationUse == .onApply
        && shortfall.backing.decision != .leadership)
  }

  /// Makes room for a finding, unless an earlier one of its sort already found none.
  private mutating func removeVoidFindings(like finding: MessageFinding) {
    let sort = finding.sort
    guard !findings.hasUnlisted(sort) else { return }
    let void = findings.findings.filter {
      if $0.sort == sort, case .void = outcome(of: $0) { true } else { false }
    }
    let lines = Set(void.map(\.refutation.position))
    findings.remove { lines.contains($0.refutation.position) && $0.sort == sort }
    for line in lines where !hasFinding(at: line) { quorums.forgetReports(after: line) }
  }

  func hasFinding(at position: SourcePosition) -> Bool {
    findings.findings.contains { $0.refutation.position == position }
  }

  /// Drops the findings that wait for an old acknowledgement's delivery, if this new one would pass for it.
  mutating func noteAcknowledged(_ index: LogIndex, in term: Term, _ line: Line) {
    guard servers[line.slot].restart != nil else { return }
    findings.remove {
      guard case .acknowledgementDelivered(term, let needed, mustBeFirst: true)? = $0.condition else {
        return false
      }
      return needed <= index && $0.refutation.server == line.event.server
        && $0.refutation.group == line.event.group
    }
  }

  private func outcome(of finding: MessageFinding) -> Outcome {
    let outcome = testCondition(of: finding)
    guard case .proven = outcome, let shortfall = finding.shortfall else { return outcome }
    let backing = shortfall.backing
    let count = quorums.recount(
      backing, slot: shortfall.slot, lastLog: shortfall.lastLog, use: shortfall.dialect.configurationUse,
      isInOrder: isInOrder(shortfall)
    ) { backing.includes($0) || mayHaveReported($0, for: shortfall) }
    guard count != .reached else { return .void }
    let isKnown = finding.needsConfiguration ? followsChanges(shortfall) : count != .unknown
    return isKnown ? outcome : .unknownConfiguration
  }

  /// Whether the replay knew of each change of a server's configuration when it took effect.
  private func followsChanges(_ shortfall: MessageFinding.Shortfall) -> Bool {
    let group = quorums[shortfall.backing.group]
    let isReported = group.isAnnounced || quorums.servers[shortfall.slot].isInStates
    guard group.unrecordedChange == nil else {
      return isInOrder(shortfall) && !group.hasUnrecordedChange(before: shortfall.backing.position)
    }
    return !group.hasChanged || isReported || isInOrder(shortfall)
  }

  /// Whether each leader's lines came before those of the servers that got its entries.
  private func isInOrder(_ shortfall: MessageFinding.Shortfall) -> Bool {
    shortfall.dialect.isOrdered || !groups[Int(shortfall.backing.group.rawValue)].hasEarlyReceipt
  }

  private func mayHaveReported(_ follower: ServerID, for shortfall: MessageFinding.Shortfall) -> Bool {
    let backing = shortfall.backing
    guard case .commit(let index) = backing.decision, shortfall.possibleSupporters.contains(follower) else {
      return false
    }
    let replies = groups[Int(backing.group.rawValue)].replies[.init(server: follower, term: backing.term)]
    return replies?.implied ?? .zero >= index
  }

  /// A proven finding gets the line that meets its condition.
  private func testCondition(of finding: MessageFinding) -> Outcome {
    var finding = finding
    let server = finding.refutation.server
    guard let condition = finding.condition.take() else { return .proven(finding) }
    let group = groups[Int(finding.refutation.group.rawValue)]
    var delivery: MessageGroup.Delivery?
    switch condition {
    case .neverCommitted(let index, let term):
      return group.mayHaveCommitted(index, through: term) ? .void : .proven(finding)
    case .acknowledgementDelivered(let term, let index, _):
      delivery = group.deliveredAcknowledgements[.init(server: server, term: term)]
      if delivery?.index ?? .zero < index { return .awaitsDelivery }
    case .voteDelivered(let term, let candidate):
      delivery = group.deliveredVotes[.init(server: server, term: term)]
      if delivery?.witness.server != candidate { return .awaitsDelivery }
    }
    guard let delivery else { return .awaitsDelivery }
    finding.refutation.causes.insert(delivery.witness, at: min(1, finding.refutation.causes.count))
    return .proven(finding)
  }
}
