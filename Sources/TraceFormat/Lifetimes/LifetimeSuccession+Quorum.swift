/// Whether a recovery was forced on a cluster that still worked.
///
/// The other members then have writes that the recovered ones lack. They look like no split, because they soon exit as removed,
/// or an operator stops them. Members that are dead, or that return later and find no leader, have taken no writes.
extension LifetimeSuccession {
  /// A process of the earlier lifetime that ended after the forced start.
  private struct Outliver {
    let epoch: ServerEpoch
    let span: ServerSpan

    var line: ServerLine { ServerLine(epoch.server, span.position(of: span.removal ?? span.last)) }
  }

  /// Nil unless lines show such a quorum, and some of its members may still have their data.
  func abandonedQuorum(besides split: ClusterLifetime.Split?) -> ClusterLifetime.AbandonedQuorum? {
    guard split?.isOngoing != true else { return nil }
    let others = earlier.filter { !isFounder($0.server) }
    let evicted = others.compactMap(eviction)
    if let quorum = quorum(of: evicted, evidence: .evicted) { return quorum }
    if let quorum = founders.lazy.compactMap(earlierLeader).first { return quorum }
    guard split?.hasStopped == true else { return nil }
    return quorum(of: others.compactMap(lateStop), evidence: .stoppedLate)
  }

  private func isFounder(_ server: ServerID) -> Bool {
    founders.contains { $0.server == symbols.canonical(server) }
  }

  private func quorum(of outlivers: [Outliver], evidence: ClusterLifetime.AbandonedQuorum.Evidence)
    -> ClusterLifetime.AbandonedQuorum?
  {
    let hasOwnLeader = outlivers.contains { $0.span.currentLeader.map(isFounder) == false }
    guard hasOwnLeader || areMajority(outlivers.filter(\.span.mayHaveHadLeader)) else { return nil }
    let holders = outlivers.filter { !hasRejoined($0.epoch) }.map(\.line)
    guard !holders.isEmpty else { return nil }
    return ClusterLifetime.AbandonedQuorum(
      servers: holders.map(\.server).uniqued, lines: holders, evidence: evidence)
  }

  private func areMajority(_ outlivers: [Outliver]) -> Bool {
    guard let epoch = outlivers.first?.epoch else { return false }
    let configuration = epoch.spans.compactMap(\.configuration).last
    let logged = configuration.map { Set(symbols[$0].voters.map(symbols.canonical)) }
    let voters = logged ?? epoch.peers(symbols).union([epoch.server])
    let count = voters.intersection(outlivers.map(\.epoch.server)).count
    return count >= Quorum.majority(of: voters.count)
  }

  /// The first process that exits as removed, unless the earlier lifetime itself may have removed the member.
  private func eviction(of epoch: ServerEpoch) -> Outliver? {
    guard let span = epoch.spans.first(where: \.isRemoved), let line = span.removal else { return nil }
    let witnesses = earlier.filter { $0.server == epoch.server || $0.peers(symbols).contains(epoch.server) }
    let isUnlisted = witnesses.contains { $0.members(symbols)?.contains(epoch.server) == false }
    let isBeforeRecovery = timeSinceRecovery(of: line, in: epoch).map { $0.atMost < 0 } ?? false
    return isUnlisted || isBeforeRecovery ? nil : Outliver(epoch: epoch, span: span)
  }

  private func lateStop(of epoch: ServerEpoch) -> Outliver? {
    let span = epoch.lastSpan
    guard span.hasStopped, let time = timeSinceRecovery(of: span.last, in: epoch), time.atLeast > 0 else {
      return nil
    }
    return Outliver(epoch: epoch, span: span)
  }

  /// The leader that a member follows after it was forced to be alone, and before it wins its own election.
  private func earlierLeader(heardBy founder: ServerEpoch) -> ClusterLifetime.AbandonedQuorum? {
    guard founder.reset == .forcedCluster, let span = founder.spans.first(where: \.hasRun) else { return nil }
    let leaderships = span.elections.filter { $0.key.voter == nil }
    guard let first = leaderships.min(by: { $0.value.order < $1.value.order }), !isFounder(first.key.leader),
      leaderships.contains(where: { isFounder($0.key.leader) })
    else { return nil }
    let leader = symbols.canonical(first.key.leader)
    // Without its log, any new member may be the same machine.
    let hasGrown = founder.members(symbols).map { $0.count > 1 } ?? false
    guard !(earlier.last { $0.server == leader }.map(hasRejoined) ?? hasGrown) else { return nil }
    return ClusterLifetime.AbandonedQuorum(
      servers: [leader], lines: [ServerLine(founder.server, span.position(of: first.value))],
      evidence: .followedLeader)
  }

  /// Whether the machine has followed a leader of the later lifetime, and so no longer uses its earlier data.
  private func hasRejoined(_ old: ServerEpoch) -> Bool {
    later.filter { $0.server == old.server || Self.continues(old, as: $0, symbols) }.flatMap(\.spans)
      .contains { !$0.isRemoved && $0.knowsLeader }
  }

  /// The nanoseconds from the first forced start to a line of another server; nil without timestamps.
  private func timeSinceRecovery(of line: ServerSpan.Line, in epoch: ServerEpoch)
    -> (atLeast: Int64, atMost: Int64)?
  {
    let starts = founders.compactMap { founder in
      founder.beginning.position.time.map { (founder: founder, time: $0) }
    }
    guard let start = starts.min(by: { $0.time < $1.time }), let time = line.time else { return nil }
    let offsets = clockOffsets(of: epoch, from: start.founder)
    let elapsed = time &- start.time.nanoseconds
    return (
      atLeast: elapsed &- (offsets.max() ?? 0) &- start.time.uncertainty,
      atMost: elapsed &- (offsets.min() ?? 0) &+ Self.learningDelay
    )
  }

  /// The nanoseconds by which a server may log an election later than its peers, which distorts the offset of its clock.
  private static let learningDelay: Int64 = 5_000_000_000
}

extension ServerSpan {
  /// Whether the process knew a leader, or ran before its log begins.
  fileprivate var mayHaveHadLeader: Bool { knowsLeader || beginning == .unseen }
}
