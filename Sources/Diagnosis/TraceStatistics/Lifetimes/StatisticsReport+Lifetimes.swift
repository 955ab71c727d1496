import TraceDiagnosis
import TraceEvents
import TraceHistory

extension StatisticsReport.Group {
  /// Adds how the group's lifetime began, and removes what would describe a replaced lifetime as current.
  mutating func add(_ lifetimes: ClusterLifetimes, in period: Period) {
    self.beginning = lifetimes.beginning(of: group)
    formerServers = lifetimes.formerServers
    if lifetimes.isReplaced(group) { end() }
    guard let lifetime = self.beginning else { return }
    let beginning = LifetimeBeginning(lifetime)
    let losses = lifetime.loss.map { RecoveryLoss($0, returning: lifetime.returningServers) }.asList
    if let split = lifetime.split {
      let unplanned = Incident(split, of: beginning, losses: losses)
      let incident = situation?.lead(with: unplanned) ?? unplanned
      warnings.append(ClusterWarning(.splitCluster, group: group, facts: [incident]))
    }
    let hasBegun = Period(until: period.until).overlaps(beginning.lines)
    if let quorum = lifetime.abandonedQuorum, hasBegun, !lifetimes.isReplaced(group) {
      situation?.lead(with: Incident(quorum, of: beginning, losses: losses))
    }
    if period.overlaps(beginning.lines), lifetime.split == nil || lifetime.origin != .wipe {
      let kind: WarningKind =
        switch lifetime.origin {
        case .forcedCluster: .forcedNewCluster
        case .forcedMembership: .forcedMembership
        case .restore: .restoredFromBackup
        case .wipe: .clusterRecreated
        }
      let others = warnings.filter { $0.kind == kind }.flatMap(\.facts).filter {
        !$0.lines.contains(where: beginning.lines.contains)
      }
      warnings.removeAll { $0.kind == kind }
      warnings.append(
        ClusterWarning(kind, group: group, facts: [any Fact](joining: [beginning], losses, others)))
    }
    warnings.sort { $0.kind < $1.kind }
  }

  /// Removes what would describe the group as current.
  mutating func end() {
    history.markReplaced()
    warnings.removeAll { $0.kind == .leaderless || $0.facts.all(Incident.self).contains(where: \.isOngoing) }
    guard var ended = situation else { return }
    ended.incidents = ended.incidents.map(\.ended)
    for i in ended.problems.indices where ended.problems[i].status == .ongoing {
      ended.problems[i].status = .lapsed
    }
    ended.survivor = nil
    ended.missingLogs = []
    situation = ended
  }
}

extension Incident {
  fileprivate init(
    _ quorum: ClusterLifetime.AbandonedQuorum, of beginning: LifetimeBeginning, losses: [RecoveryLoss]
  ) {
    let kind: ServerNote.Kind =
      switch quorum.evidence {
      case .evicted: .evictedByRecovery
      case .followedLeader: .followedEarlierLeader
      case .stoppedLate: .outlivedCluster
      }
    let signs = quorum.lines.map { ServerNote(party: .server($0.server), kind: kind, lines: [$0.position]) }
    self.init(quorum, founders: beginning.servers, evidence: [any Fact](joining: [beginning], signs, losses))
  }

  fileprivate init(_ split: ClusterLifetime.Split, of beginning: LifetimeBeginning, losses: [RecoveryLoss]) {
    let sign = ServerNote(
      party: .server(split.line.server),
      kind: split.isCertain
        ? .rejectedOtherCluster
        : .outlivedCluster,
      lines: [split.line.position])
    let leader = split.leader.map {
      ServerNote(
        party: .server($0.server), kind: .ledEarlierCluster,
        lines: [$0.position])
    }
    self.init(
      split, founders: beginning.servers,
      evidence: [any Fact](joining: [beginning, sign], leader.asList, losses))
  }
}
