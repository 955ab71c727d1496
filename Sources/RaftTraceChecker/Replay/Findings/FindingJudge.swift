/// Tests the conditions of a group's findings against the lines so far.
struct FindingJudge {
  enum Outcome {
    case proven(PendingRefutation)
    /// No further line can prove it.
    case void
    /// The trace does not seem to record what the finding misses.
    case unrecorded
    case doubted(Needs)
    case unknownConfiguration
  }

  let group: GroupTerms
  let quorums: QuorumRecord
  /// Empty before the trace ends.
  var servers: [ReplayedServer] = []

  func outcome(of finding: PendingRefutation) -> Outcome {
    if finding.countsDeclaredVoters, quorums.declaredConfiguration(of: finding.refutation.group) == nil {
      return .unknownConfiguration
    }
    let outcome = testCondition(of: finding)
    guard case .proven = outcome, let shortfall = finding.shortfall else { return outcome }
    let backing = shortfall.backing
    let count = quorums.recount(
      backing, slot: shortfall.slot, lastLog: shortfall.lastLog, use: shortfall.dialect.configurationUse,
      isInOrder: isInOrder(shortfall)
    ) { backing.includes($0) || mayHaveReported($0, for: shortfall) }
    guard count != .reached else { return .void }
    let isKnown = shortfall.rulesOutSolitude ? followsChanges(shortfall) : count != .unknown
    guard isKnown else { return .unknownConfiguration }
    return shortfall.followsGap ? .doubted(.configurationAfterGap) : outcome
  }

  /// A proven finding gets the line that meets its condition.
  func testCondition(of found: PendingRefutation) -> Outcome {
    var finding = found
    let server = finding.refutation.server
    let delivery: Witness?
    switch finding.condition.take() {
    case nil: return .proven(finding)
    case .inDoubt(let needs): return .doubted(needs)
    case .neverCommitted(let index, let term):
      return group.mayHaveCommitted(index, through: term) ? .void : .proven(finding)
    case .isRecorded(let type, let assumesConfiguration):
      let isRecorded = type == .requestVoteResponse ? group.showsVoteResponses : group.showsAcknowledgements
      guard isRecorded else { return .unrecorded }
      return assumesConfiguration ? .doubted(.configuration) : .proven(finding)
    case .logsEveryWrite(let slot):
      return slot < servers.count && servers[slot].promises.disk.logsEveryWrite
        ? .proven(finding) : .unrecorded
    case .acknowledgementDelivered(let term, let index):
      delivery = group[server, term].deliveredEntry.flatMap { $0.index >= index ? $0.witness : nil }
    case .consentDelivered(let term): delivery = group[server, term].deliveredConsent
    case .voteDelivered(let term, let candidate):
      delivery = group[server, term].deliveredVote.flatMap { $0.server == candidate ? $0 : nil }
    }
    guard let delivery else { return .doubted(.delivery) }
    finding.refutation.causes.insert(delivery, at: min(1, finding.refutation.causes.count))
    return .proven(finding)
  }

  /// Whether the replay knew of each change of a server's configuration when it took effect.
  private func followsChanges(_ shortfall: PendingRefutation.Shortfall) -> Bool {
    let membership = quorums[shortfall.backing.group]
    guard membership.unrecordedChange == nil else {
      return isInOrder(shortfall) && !membership.hasUnrecordedChange(before: shortfall.backing.position)
    }
    let isReported = membership.isAnnounced || quorums.servers[shortfall.slot].isInStates
    return !membership.hasChanged || isReported || isInOrder(shortfall)
  }

  /// Whether each leader's lines came before those of the servers that got its entries.
  private func isInOrder(_ shortfall: PendingRefutation.Shortfall) -> Bool {
    shortfall.dialect.isOrdered || !group.hasEarlyReceipt
  }

  private func mayHaveReported(_ follower: ServerID, for shortfall: PendingRefutation.Shortfall) -> Bool {
    guard case .commit(let index) = shortfall.backing.decision else { return false }
    return shortfall.possibleSupporters.contains(follower)
      && group[follower, shortfall.backing.term].implied >= index
  }
}
