import LoggedErrors
import TraceCore

/// Chooses the cause of one episode from its errors and from what the history shows of its server.
struct CauseChoice {
  /// Shorter connection failures are attributed to a server's start or stop, in nanoseconds.
  private static let failureMinimum = 2 * Interval.second
  /// A process listens within this time of its start, in nanoseconds.
  private static let startupMaximum = 3 * Interval.second
  /// A shorter delay cannot have cost a leader its leadership, in nanoseconds.
  private static let delayMinimum = Interval.second / 2

  let episode: Episode
  let evidence: GroupEvidence
  let history: ClusterHistory
  /// The reports of slowness of all servers.
  let delays: [Problem]
  /// Whether the logs show too little of the cluster to dismiss an error as having had no effect.
  let isExcerpt: Bool

  private var server: ServerID? { episode.party?.server }

  /// The problems that are more than the noise of a start or a shutdown.
  var significant: [Problem] {
    episode.problems.filter { problem in
      if problem.level == .fatal || isOfWipedServer(problem) { return true }
      switch problem.effect {
      case .blocksWrites: return true
      case .stops: return (problem.level > .routine || isExcerpt) && !isSurvived(problem)
      case .excludes: return isLastingExclusion(problem)
      case .empty:
        return history.leaderships.isEmpty && history.unplacedLeaders.isEmpty && problem.status != .ended
      default: return isLastingFailure(problem)
      }
    }
  }

  /// Whether a server that had been part of the cluster restarted with empty state.
  private func isOfWipedServer(_ problem: Problem) -> Bool {
    guard problem.effect == .empty, let server, let record = evidence.group.history(of: server),
      let restart = episode.downtimes.compactMap(\.restart?.time).first,
      problem.interval.end >= restart &- Interval.second
    else { return false }
    let elected = evidence.clock.time(of: history.leaderships.first?.start)
    let led = record.segments.first { $0.leader != nil }.flatMap {
      evidence.clock.sighting($0.begin, of: server).time
    }
    return (led ?? (evidence.hasAllLogs ? elected : nil)).map { $0 < restart } ?? false
  }

  /// Whether a server logged an error once or twice and went on with its work.
  private func isSurvived(_ problem: Problem) -> Bool {
    guard problem.count < 3, problem.status != .ongoing, episode.downtimes.isEmpty,
      episode.leadershipEnds.isEmpty,
      problem.cause?.warnings.isEmpty == true
    else { return false }
    return problem.status == .lapsed
      || problem.reporter.server.flatMap { evidence.lastLines[$0]?.time } ?? .min > problem.interval.end
  }

  private func isLastingExclusion(_ problem: Problem) -> Bool {
    guard problem.status != .ended, !isOfShutdown(problem) else { return false }
    // A server need not log that it has found the leader, so only repeated lines count in a cluster that has one.
    return history.leaderships.isEmpty || problem.cause == Cause.memberRemoved
      || problem.status == .ongoing
        && (isExcerpt || episode.runsWithoutRaft
          || problem.interval.length >= Self.failureMinimum && lacksLeader(problem.culprit))
  }

  private func isLastingFailure(_ problem: Problem) -> Bool {
    guard !isOfShutdown(problem), !isOfStartup(problem) else { return false }
    if isExcerpt, problem.status != .ended, problem.isOfCluster || history.finalState.hasLeader != true {
      return true
    }
    guard problem.isOfCluster else { return false }
    if history.finalState.hasLeader != true, problem.status == .ongoing, problem.effect != .closed {
      return true
    }
    let isOfMember = problem.culprit?.server != nil || isExcerpt
    switch problem.effect {
    // An error about an unidentified peer needs many more repetitions than one about a member.
    case .cuts: return problem.count > (isOfMember ? 2 : 20) && problem.interval.length >= Interval.second / 2
    case .silent where episode.downtimes.isEmpty && isConfirmed(problem): return isOfMember
    case .silent, .refused: return isOfMember && problem.interval.length >= Self.failureMinimum
    default: return false
    }
  }

  /// Whether another line of the episode shows that the server did not answer.
  private func isConfirmed(_ problem: Problem) -> Bool {
    episode.leadershipEnds.contains { $0.reason != .quorumLost } || !episode.isolations.isEmpty
      || episode.problems.contains { $0.effect == .silent && $0.reporter != problem.reporter }
      || problem.count > 1
        && campaignTimes.contains {
          problem.interval.overlaps(Interval($0, $0), slack: 2 * Self.failureMinimum)
        }
  }

  /// The times at which the server began to campaign, since the last election before the episode.
  private var campaignTimes: [Int64] {
    guard let server, let record = evidence.group.history(of: server) else { return [] }
    let times = record.segments.map { evidence.clock.sighting($0.begin, of: server).time ?? .min }
    let elections = history.leaderships.reversed().lazy.compactMap { evidence.clock.time(of: $0.start) }
    guard let since = elections.first(where: { $0 < episode.interval.begin }) else { return [] }
    return times.indices.filter { record.segments[$0].isCampaigning && times[$0] > since }.map { times[$0] }
  }

  private func lacksLeader(_ party: Party?) -> Bool {
    party?.server.flatMap(evidence.group.history)?.segments.last.map { $0.leader == nil } ?? false
  }

  /// Whether a link failed only until its peer was started for the first time, or joined.
  private func isOfStartup(_ problem: Problem) -> Bool {
    guard problem.status != .ongoing, episode.downtimes.isEmpty, episode.leadershipEnds.isEmpty else {
      return false
    }
    // Without the peer's log, the reporter's own start is used instead.
    let peer = problem.culprit?.server.flatMap(evidence.group.history)
    guard let record = peer ?? problem.reporter.server.flatMap(evidence.group.history),
      let start = evidence.lifetimes[record.server]?.first?.start?.time
    else { return false }
    let joined = record.segments.first { $0.leader != nil }.flatMap {
      evidence.clock.sighting($0.begin, of: record.server).time
    }
    guard peer != nil else {
      return joined.map {
        problem.interval.begin <= $0 && problem.interval.end &- $0 <= 3 * Self.startupMaximum
      } ?? false
    }
    return problem.status == .ended && problem.interval.begin <= max(start, joined ?? start)
  }

  /// Whether the reporter logged a problem only while one of its processes was shutting down.
  private func isOfShutdown(_ problem: Problem) -> Bool {
    guard problem.cause != Cause.memberRemoved,
      let lifetimes = problem.reporter.server.flatMap({ evidence.lifetimes[$0] })
    else { return false }
    return lifetimes.contains { lifetime in
      guard lifetime.manner == .shutdown, let request = lifetime.serving?.time, let end = lifetime.ended?.time
      else { return false }
      return problem.interval.begin >= request &- Interval.second
        && problem.interval.end <= end &+ Interval.second
    }
  }

  /// The cause, and the problems that show it; nil if the episode is not an incident.
  var choice: (cause: Cause?, problems: [Problem])? {
    let significant = significant
    var candidates = significant.compactMap(\.cause)
    let fatal = significant.filter(\.namesFatalCause).compactMap(\.cause)
    if !episode.losses.isEmpty || significant.contains(where: isOfWipedServer) {
      candidates += Cause.emptyDataDirectory.asList
    }
    // If a server failed well before its removal, the failure is the cause and the removal only its effect.
    if let removal = episode.removal?.lines.first {
      let failure = significant.filter { $0.cause != Cause.memberRemoved }.map(\.interval.begin).min() ?? .max
      if failure &+ 5 * Interval.second > evidence.clock.time(of: removal) ?? .min || failure == .max {
        candidates += Cause.memberRemoved.asList
      }
    }
    if episode.downtimes.isEmpty, let isolation = episode.isolations.first {
      candidates +=
        (isolation.server == server && significant.allSatisfy { $0.effect != .refused }
        ? Cause.partition : .noAnswer).asList
    }
    if significant.contains(where: isRefusedWhileRunning) { candidates += Cause.notListening.asList }
    for manner in episode.downtimes.dropLast(episode.runsWithoutRaft ? 1 : 0).map(\.stop.manner) {
      candidates +=
        (manner == .fatalError ? Cause.fatalError : manner == .shutdown ? .shutDown : .killed).asList
    }
    // Peers cannot connect to a process that never started Raft, so its own error says more.
    if episode.runsWithoutRaft { candidates.removeAll { $0.effect.isNetworkFailure } }
    let delays = episode.downtimes.isEmpty ? precedingDelays : []
    if episode.leadershipEnds.contains(where: { $0.reason == .stalled }) {
      candidates += (delays.first { $0.cause?.measure == .disk }?.cause ?? Cause.paused).asList
    } else if isPartitioned(significant) {
      candidates += Cause.partition.asList
    }
    candidates += delays.compactMap(\.cause)
    func rank(_ cause: Cause) -> Int {
      // An error about a client or another service explains less than any about the cluster.
      let isForeign =
        significant.contains { $0.cause == cause }
        && !significant.contains { $0.cause == cause && $0.isOfCluster }
      return CauseTable.rank(of: cause) + (isForeign && cause.effect.isNetworkFailure ? 1000 : 0)
    }
    guard let cause = (fatal.isEmpty ? candidates : fatal).min(by: { rank($0) < rank($1) }) else {
      let hasFailed = episode.leadershipEnds.contains { $0.reason == .silent || $0.reason == .quorumLost }
      return hasFailed ? (nil, episode.problems) : nil
    }
    let shown = episode.problems.filter { $0.cause == cause || significant.contains($0) } + delays
    return (cause, shown.isEmpty ? episode.problems.filter { $0.effect != .excludes } : shown)
  }

  /// Whether connections to the server were refused long after it had started, and before its last line.
  private func isRefusedWhileRunning(_ problem: Problem) -> Bool {
    guard problem.effect == .refused, let server, let record = evidence.group.history(of: server) else {
      return false
    }
    return (evidence.lifetimes[server] ?? []).contains { lifetime in
      guard
        let start = (lifetime.start ?? record.first.map { evidence.clock.sighting($0, of: server) })?.time,
        let alive = lifetime.manner == nil && record.segments.last?.leader != nil
          ? problem.interval.end : (lifetime.serving ?? evidence.lastLines[server])?.time,
        alive &- start > Self.startupMaximum + Interval.second / 2
      else { return false }
      let running = Interval(start &+ Self.startupMaximum, alive &- Interval.second / 2)
      return problem.interval.overlaps(running)
        && (lifetime.start != nil || problem.interval.begin &+ Self.failureMinimum < alive)
    }
  }

  /// Whether the server logged its own failures while its peers got no answer, so that it was neither down nor paused.
  private func isPartitioned(_ problems: [Problem]) -> Bool {
    guard let server, episode.downtimes.isEmpty else { return false }
    let others = problems.filter { $0.effect == .silent && $0.reporter != .server(server) }
    guard let begin = others.map(\.interval.begin).min(), let end = others.map(\.interval.end).max() else {
      return false
    }
    let own =
      episode.problems.filter { $0.reporter == .server(server) && $0.effect == .silent }.map(\.interval.begin)
      + campaignTimes
    return own.contains { $0 > begin &- 3 * Self.failureMinimum && $0 < end &- Interval.second }
  }

  /// The slowness that the leader reported around the end of its leadership.
  private var precedingDelays: [Problem] {
    guard !episode.leadershipEnds.isEmpty else { return [] }
    let period = Interval(
      episode.interval.begin &- 5 * Interval.second, episode.interval.end &+ 10 * Interval.second)
    return delays.filter { delay in
      delay.reporter == episode.party && delay.interval.overlaps(period)
        && delay.longest ?? 0 >= Self.delayMinimum
        && delay.cause?.measure != .request
    }
  }
}

extension Problem {
  /// Whether the process ended with a line that names why, and not only what it failed to do.
  var namesFatalCause: Bool {
    level == .fatal && cause != Cause.fatalError && cause != Cause.joinFailed && effect != .noLeader
      && effect != .symptom
  }
}
