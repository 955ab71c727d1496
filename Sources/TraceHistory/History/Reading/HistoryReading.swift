import TraceCore

/// Builds the history of a group from what was kept of its servers' lines.
package struct HistoryReading {
  package let evidence: GroupEvidence
  package private(set) var history = ClusterHistory()
  package private(set) var outages: OutageReading
  /// For each leadership, the last moment at which followers are shown to follow it.
  private(set) var lastFollowed: [Sighting?] = []

  private var group: GroupRecord { evidence.group }

  package init(_ group: GroupRecord, _ hosts: HostEvidence) {
    evidence = GroupEvidence(group, hosts)
    history.unplacedLeaders = UnplacedLeaders(group).all
    outages = OutageReading(evidence, hasUnplacedLeaders: !history.unplacedLeaders.isEmpty)
    history.restarts = evidence.restarts
    history.initialMembers = evidence.membership.initialMembers
    history.membershipChanges = evidence.membership.changes.map(\.change)
    history.shortages = ShortageReading(evidence).shortages
    history.ongoingElections = OngoingElections(group: group).all
    let last = readLeaderships()
    if history.leaderships.isEmpty, history.unplacedLeaders.isEmpty {
      history.unnamedLeaders = UnnamedLeaders(group: group).all
    }
    history.leaderlessReports = group.servers.compactMap(leaderlessReports)
    readFinalState(after: last)
  }

  /// Adds all leaderships to the history, and returns those of the last term.
  private mutating func readLeaderships() -> [(led: LeaderTerm, end: EndReading)] {
    var candidates: [Term: Set<ServerID>] = [:]
    for campaign in group.campaigns + group.heardCampaigns where !campaign.isPreVote {
      if let term = campaign.term { candidates[term, default: []].insert(campaign.server) }
    }
    let all = group.leaderTerms.isEmpty ? group.termlessLeaders : group.leaderTerms
    var earlier: [(led: LeaderTerm, end: EndReading)] = []
    var rest = all[...]
    history.leaderships.reserveCapacity(all.count)
    while let rank = rest.first?.rank {
      let rivals = Self.inOrderOfTime(Array(rest.prefix { $0.rank == rank }))
      rest = rest.dropFirst(rivals.count)
      let predecessor = history.leaderships.indices.last
      let readings = rivals.map {
        (led: $0, end: EndReading($0, next: rest.first, evidence, candidates: candidates))
      }
      for (i, (led, reading)) in readings.enumerated() {
        var leadership = ClusterHistory.Leadership(
          reference: led.reference, start: led.begin.position, end: reading.end,
          outageBefore: outages.outage(before: led, after: earlier.last),
          predecessor: predecessor, rivals: rivals[..<i].reversed().map(\.leader))
        leadership.isFirstOfCluster =
          history.leaderships.isEmpty && history.unplacedLeaders.isEmpty
          && group.history(of: led.witness)?.clusterBegin(before: led.term) != nil
        history.leaderships.append(leadership)
        lastFollowed.append(reading.lastFollowed)
      }
      earlier = readings
    }
    return earlier
  }

  /// Terms do not order two leaders of one term, so their timestamps do.
  private static func inOrderOfTime(_ rivals: [LeaderTerm]) -> [LeaderTerm] {
    guard rivals.count > 1, rivals.allSatisfy(\.begin.time.isKnown) else { return rivals }
    return rivals.sorted { $0.begin.time.value?.nanoseconds ?? 0 < $1.begin.time.value?.nanoseconds ?? 0 }
  }

  /// The reports of a server that it has no leader, unless it shows one afterwards.
  private func leaderlessReports(of record: ServerRecord) -> LeaderlessReports? {
    let showsLeaders =
      !history.leaderships.isEmpty || !history.unplacedLeaders.isEmpty || !history.unnamedLeaders.isEmpty
    if showsLeaders {
      guard let last = record.segments.last, last.isUp, last.leader == nil, !last.isCampaigning,
        let denials = record.denials, denials.count > 1
      else { return nil }
      return LeaderlessReports(
        server: record.server, count: denials.count,
        duration: DurationBounds(lower: denials.first.bounds(to: denials.last).lower, clock: record.server),
        lines: [denials.first.position, denials.last.position])
    }
    let spells = record.troubles.filter {
      [.leaderUnknown, .readDropped, .proposalDropped].contains($0.trouble)
    }
    guard let first = spells.first?.first, let last = spells.last?.last else { return nil }
    return LeaderlessReports(
      server: record.server, count: spells.reduce(0) { $0 + $1.reports },
      duration: DurationBounds(lower: first.bounds(to: last).lower, clock: record.server),
      lines: [first.position, last.position].uniqued)
  }

  private mutating func readFinalState(after last: [(led: LeaderTerm, end: EndReading)]) {
    var state = ClusterHistory.FinalState(voters: evidence.membership.voters())
    let lacksQuorum =
      history.ongoingElections.contains(where: \.isWholeCluster)
      || history.shortages.last.map { $0.isOngoing && !$0.hasQuorum } ?? false
    if let (led, reading) = last.last, last.count == 1, reading.reason == nil, !lacksQuorum {
      let isFollowed = group.servers.contains { $0.segments.last?.leader == led.leader }
      if isFollowed, !group.mayHaveSuccessor(led) { (state.leader, state.hasLeader) = (led.reference, true) }
    } else if lacksQuorum
      || !last.isEmpty && last.allSatisfy({ $0.end.reason != nil }) && evidence.hasAllLogs
        && history.unplacedLeaders.isEmpty
    {
      state.hasLeader = false
    }
    history.finalOutage = outages.finalOutage(after: last, isCertain: state.hasLeader == false)
    let reading = ServerStateReading(
      evidence: evidence, leader: state.leader?.leader, ongoingElections: history.ongoingElections)
    history.servers = group.participants.map(reading.server)
    if state.hasLeader == nil {
      state.followedLeader = group.servers.count == 1 ? group.servers[0].segments.last?.leader : nil
      state.contestedTerm = group.servers.compactMap { record -> Term? in
        guard record.segments.last?.leader == nil, case .decided(let vote, _)? = record.milestones.last?.kind,
          vote.term.value == record.segments.last?.term, !vote.isPreVote
        else { return nil }
        return vote.term.value
      }.max()
    }
    state.candidates = group.servers.filter { $0.segments.last?.isCampaigning == true }.map(\.server).filter {
      history.server($0)?.state != .down
    }
    history.finalState = state
    history.countToleratedFailures()
  }
}
