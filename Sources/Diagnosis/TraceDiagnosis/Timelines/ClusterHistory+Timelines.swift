import TraceEvents
import TraceHistory

/// The public form of the timelines and of the claims behind them.
extension ClusterHistory {
  init(_ ledger: Ledger, _ seen: Observations) {
    self = seen.history
    for (i, timeline) in zip(servers.indices, ledger.timelines.servers) { servers[i].read(timeline, seen) }
    let duplicates = Set(seen.startsOfDuplicates.map(\.line))
    restarts.removeAll { $0.lines.contains(where: duplicates.contains) }
    shortages = ledger.all(.bareMajority, .noQuorum).sorted { $0.id < $1.id }.compactMap {
      $0.fact as? VoterShortage
    }
    finalState.read(ledger, seen)
    let logged = servers.filter { !$0.files.isEmpty && $0.state != .removed }
    finalState.hasShutDown =
      logged.count > 1 && seen.evidence.hasAllLogs
      && logged.allSatisfy { $0.state == .down && $0.processes.last?.end?.manner == .shutdown }
  }
}

extension ClusterHistory.FinalState {
  fileprivate mutating func read(_ ledger: Ledger, _ seen: Observations) {
    let end = ledger.timelines.cluster.atEnd
    let members = ledger.current(.voters).first
    voters = members?.says.subjects.compactMap(\.server)
    hasLeader = end.leader.map { $0.condition != .nobody }
    if case .server(.server(let server)) = end.leader?.condition {
      let resets = seen.history.leaderships.last?.reference.resets ?? 0
      leader = ClusterHistory.Leadership.Reference(leader: server, term: end.leader?.term, resets: resets)
    }
    toleratedFailures = end.toleratedFailures?.condition
    acceptsWrites = end.writes.map { $0.condition == .accepted }
    refusesWrites = ledger.holds(.refusesWrites)
    candidates = ledger.current(.lacksLeader).compactMap(\.subject).filter(seen.endsInCampaign)
      .compactMap(\.server)
    if members?.isGuess == true { guesses.insert(.voters) }
    if end.leader?.isGuess == true { guesses.insert(.leader) }
    if end.writes?.isGuess == true { guesses.insert(.writes) }
    if end.toleratedFailures?.isGuess == true { guesses.insert(.toleratedFailures) }
  }
}

extension ClusterHistory.Server {
  fileprivate mutating func read(_ timeline: ServerTimeline, _ seen: Observations) {
    let health = timeline.health
    processes = timeline.processes
    state =
      [State.up, .down, .unreachable, .failing, .removed].first { $0.rawValue == health.condition.rawValue }
      ?? .unknown
    isStateGuess = health.isGuess
    stateLine = state == .up ? nil : health.line
    guard state == .down || state == .unreachable else { return }
    lastError =
      seen.group.servers.lazy.compactMap { [id] record in
        record.signs.filter { $0.trouble == .peerUnreachable && $0.peer == id && $0.detail != nil }
          .max { $0.last.isBeforeInLog($1.last) }?.detail
      }.first
  }
}
