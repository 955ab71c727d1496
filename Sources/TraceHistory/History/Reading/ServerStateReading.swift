import TraceCore

/// Decides whether a server is up, down, unreachable or removed when the logs end.
struct ServerStateReading {
  /// Shorter connection failures are attributed to a start or a restart, in nanoseconds.
  private static let failureMinimum: Int64 = 2_000_000_000
  /// A peer repeats its report of a lasting failure within this time, in nanoseconds.
  private static let repetitionMaximum: Int64 = 15_000_000_000

  /// A peer may repeat the error of its last probe for this long after a server has started, in nanoseconds.
  private static let probeInterval: Int64 = 5_000_000_000

  let evidence: GroupEvidence
  /// The leader when the logs end.
  let leader: ServerID?
  let ongoingElections: [OngoingElection]

  func server(_ id: ServerID) -> ClusterHistory.Server {
    let group = evidence.group
    var lifetimes = evidence.lifetimes[id] ?? []
    if group.history(of: id) == nil, isStillRefused(id),
      let end = evidence.peers.end(of: id, after: nil, until: nil)
    {
      lifetimes = [Lifetime(manner: .unknown, serving: end.earliest, ended: end.latest)]
    }
    var server = ClusterHistory.Server(
      id: id, files: group.history(of: id)?.files ?? [], processes: lifetimes.map(\.process))
    let failures = unresolvedFailures(of: id)
    let lasting = failures.filter {
      $0.failure.symptom != .unknown && ($0.last.time ?? 0) &- ($0.first.time ?? 0) >= Self.failureMinimum
    }
    // A host that rejoined under a new ID is ambiguous, and its later lines may be those of the new member.
    if evidence.membership.isRemoved(id), !group.symbols.isDoubtful(id) {
      server.state = .removed
      server.stateLine = evidence.membership.changes.last { $0.change.server == id }?.at.stamp.position
    } else if let last = lifetimes.last, last.manner != nil || last.raftStopped != nil {
      (server.state, server.stateLine) = (.down, (last.left ?? last.serving)?.stamp.position)
    } else if let leader, leader != id,
      let report = lasting.last(where: { $0.reporter == leader && $0.failure.error != nil })
    {
      (server.state, server.stateLine, server.lastError) = (
        .unreachable, report.last.stamp.position, report.failure.error
      )
    } else if let leader, leader != id, let election = ongoingElections.first(where: { $0.server == id }) {
      (server.state, server.stateLine) = (.unreachable, election.lines.last)
    } else if !lifetimes.isEmpty,
      id == leader || !failures.contains(where: { $0.failure.symptom != .unknown }) && !isSilent(id)
    {
      server.state = .up
    }
    return server
  }

  /// Whether a server logs nothing about an election that it would have logged, so that it may be paused.
  private func isSilent(_ id: ServerID) -> Bool {
    guard let last = evidence.lastLines[id], let known = evidence.group.history(of: id)?.segments.last?.leader
    else { return false }
    let elections: [(server: ServerID, at: Stamp)]
    if let leader {
      let election = evidence.group.history(of: leader)?.segments.last(where: \.leads)?.begin
      elections = known == leader ? [] : election.asList.map { (leader, $0) }
    } else {
      elections = ongoingElections.flatMap { each in each.lines.prefix(1).map { (each.server, Stamp(at: $0)) }
      }
    }
    return elections.contains {
      evidence.clock.isLater(evidence.clock.sighting($0.at, of: $0.server), than: last)
    }
  }

  /// The failures to reach a server that are repeated until the logs end, and after which it is not shown to work.
  private func unresolvedFailures(of id: ServerID) -> [PeerReports.Report] {
    let record = evidence.group.history(of: id)
    var signs = evidence.group.servers.compactMap { other in
      other.contacts.answered[id].map { evidence.clock.sighting($0.last, of: other.server) }
    }
    if let segment = record?.segments.last, segment.leader != nil {
      // A follower logs its own side of a broken connection when it resumes.
      signs.append(evidence.lastLines[id] ?? evidence.clock.sighting(segment.lastAlive, of: id))
      signs += (evidence.lifetimes[id]?.last?.start?.earlier(by: -Self.probeInterval)).asList
    }
    signs += (evidence.lifetimes[id]?.last?.start).asList
    let recent = (evidence.lastLine?.time).map { $0 &- Self.repetitionMaximum }
    return evidence.peers.about(id, from: max(signs.latest?.time ?? .min, recent ?? .min), until: nil)
  }

  private func isStillRefused(_ id: ServerID) -> Bool {
    unresolvedFailures(of: id).contains { report in
      report.failure.symptom == .refused
        && (report.last.time ?? 0) &- (report.first.time ?? 0) >= Self.failureMinimum
        && (evidence.lastLine?.time ?? 0) &- (report.last.time ?? 0) <= Self.failureMinimum
    }
  }
}
