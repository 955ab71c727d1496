import LoggedErrors
import TraceCore

/// What went wrong with one server in one period, before its cause is chosen.
struct Episode {
  /// A time in which a server's process was not running.
  struct Downtime {
    var stop: ProcessStop
    /// The time of the line of `stop` on the common clock.
    var stopTime: Int64?
    /// The start that ended it; nil if it lasts until the logs end.
    var restart: Sighting?
    /// From the line that shows the end to the restart, in nanoseconds.
    var atLeast: Int64
  }

  /// The server that the episode is about; nil for the whole cluster, and for a peer that no line names.
  let party: Party?
  var interval: Interval
  var problems: [Problem] = []
  var downtimes: [Downtime] = []
  var leadershipEnds: [ClusterHistory.LeadershipEnd] = []
  /// The losses of state that its restarts show.
  var losses: [any Fact] = []
  var removal: ClusterHistory.MembershipChange?
  /// The campaigns of the server that no peer answered, or those of its peers that it did not answer.
  var isolations: [Isolation] = []

  /// Whether the server still logs errors long after Raft stopped, so that a process runs which never started Raft.
  var runsWithoutRaft: Bool {
    guard let downtime = downtimes.last, downtime.restart == nil, let stop = downtime.stopTime else {
      return false
    }
    return problems.contains {
      $0.reporter == party && $0.status == .ongoing && $0.effect == .excludes && $0.level != .fatal
        && $0.interval.length > EpisodeReading.slack && $0.interval.begin > stop
    }
  }

  mutating func absorb(_ other: Episode) {
    interval = interval.union(other.interval)
    problems += other.problems
    downtimes += other.downtimes
    leadershipEnds += other.leadershipEnds
    losses += other.losses
    isolations += other.isolations
    removal = removal ?? other.removal
  }
}

/// Collects the problems, the downtimes and the unplanned ends of leaderships into episodes, by server and period.
struct EpisodeReading {
  /// Effects are logged within this time of their cause, in nanoseconds.
  static let slack = 2 * Interval.second

  let evidence: GroupEvidence
  let history: ClusterHistory
  let problems: [Problem]
  let isolations: [Isolation]
  /// The time at which the logs end.
  let end: Int64

  var episodes: [Episode] {
    var all = ofProblems + ofProcesses + ofLeaderships + ofIsolations + ofRemovals
    all.sort { $0.interval.begin < $1.interval.begin }
    // The merged episodes overwrite the start of the array, because a storm has one for each term.
    var count = 0
    var latest: [Party?: Int] = [:]
    for next in all.indices {
      let seed = all[next]
      if let i = latest[seed.party], all[i].interval.overlaps(seed.interval, slack: Self.slack) {
        all[i].absorb(seed)
      } else {
        (all[count], latest[seed.party]) = (seed, count)
        count += 1
      }
    }
    all.removeSubrange(count...)
    return all
  }

  private func time(_ line: SourcePosition?) -> Int64 { evidence.clock.time(of: line) ?? end }

  private var ofProblems: [Episode] {
    let links = problems.filter { $0.isOfCluster && $0.effect == .silent }
    return problems.filter { ![.noLeader, .symptom, .slows].contains($0.effect) }.map { problem in
      var problem = problem
      // A server says that it is empty when it has loaded its state, which may be well after its start.
      let starts = problem.effect == .empty ? problem.reporter.server.flatMap { evidence.lifetimes[$0] } : nil
      let reach = starts?.compactMap(\.start?.time).last { $0 <= problem.interval.begin }.map {
        Interval($0, problem.interval.end)
      }
      problem.culprit = identifiedCulprit(of: problem) ?? problem.culprit
      let party = problem.effect == .blocksWrites ? nil : isolatedEnd(of: problem, among: links)
      return Episode(party: party, interval: reach ?? problem.interval, problems: [problem])
    }
  }

  /// For an error that names no server, the only server that simultaneous errors of the same cause name.
  private func identifiedCulprit(of problem: Problem) -> Party? {
    // The limit on the number of problems, here and in `isolatedEnd`, bounds a quadratic search.
    guard problem.effect == .cuts, problem.isOfCluster, problem.culprit?.server == nil, problems.count < 2000
    else { return nil }
    let named = problems.filter {
      $0.cause == problem.cause && $0.culprit?.server != nil && $0.culprit != problem.reporter
        && $0.interval.overlaps(problem.interval, slack: Self.slack)
    }.compactMap(\.culprit).uniqued
    return named.count == 1 ? named[0] : nil
  }

  /// The end of a broken link that is at fault: the reporter if it lost more peers than its peer did, and they lost it too.
  private func isolatedEnd(of problem: Problem, among links: [Problem]) -> Party? {
    guard problem.effect == .silent || problem.effect == .closed, let peer = problem.culprit,
      links.count < 2000
    else { return problem.culprit }
    let near = links.filter { $0.interval.overlaps(problem.interval, slack: 3 * Self.slack) }
    func counterparts(of party: Party) -> Set<Party> {
      Set(near.compactMap { $0.reporter == party ? $0.culprit : $0.culprit == party ? $0.reporter : nil })
    }
    let isReported = near.contains { $0.culprit == problem.reporter }
    return isReported && counterparts(of: problem.reporter).count > counterparts(of: peer).count
      ? problem.reporter : peer
  }

  private var ofProcesses: [Episode] {
    let losses = Dictionary(grouping: history.restarts.filter { $0 is TermLoss || $0 is LogLoss }) {
      $0.subject
    }
    // A disk does not record how a process ended.
    return evidence.group.servers.filter { !$0.isOfDisk }.flatMap { record -> [Episode] in
      let lifetimes = evidence.lifetimes[record.server] ?? []
      return lifetimes.indices.compactMap { i in
        guard let manner = lifetimes[i].manner else { return nil }
        let restart = lifetimes[(i + 1)...].lazy.compactMap(\.start).first
        let isLastLine = lifetimes[i].ended == nil || lifetimes[i].ended?.stamp == restart?.stamp
        guard let shown = isLastLine ? lifetimes[i].serving ?? restart : lifetimes[i].ended else {
          return nil
        }
        // A server that was elected after this end must have restarted, although its log does not show it.
        if restart == nil,
          history.leaderships.last.map({ $0.leader == record.server && time($0.start) > shown.time ?? .max })
            == true
        {
          return nil
        }
        let until = restart?.time ?? end
        // A server may have run quietly for long after its last line.
        let interval = Interval(isLastLine ? until : shown.time ?? end, until)
        let stop = ProcessStop(
          server: record.server, manner: manner, isLastLine: isLastLine, lines: [shown.stamp.position])
        let lost = (losses[record.server] ?? []).filter { loss in
          restart.map { loss.lines.contains($0.stamp.position) } == true
            && (loss as? LogLoss)?.isSignificant != false
        }
        let downtime = Episode.Downtime(
          stop: stop, stopTime: shown.time, restart: restart,
          atLeast: interval.length)
        return Episode(party: .server(record.server), interval: interval, downtimes: [downtime], losses: lost)
      }
    }
  }

  private var ofLeaderships: [Episode] {
    history.ends.lazy.filter { !$0.reason.isPlanned && !$0.isReelectionOfOnlyVoter }.map { ending in
      let until = ending.successor == nil ? end : time(ending.lines.last)
      return Episode(
        party: .server(ending.server), interval: Interval(ending.moment.commonLatest ?? until, until),
        leadershipEnds: [ending])
    }
  }

  /// Blames unanswered campaigns on the candidate if another server led meanwhile, or else on its peers.
  private var ofIsolations: [Episode] {
    isolations.suffix(1000).flatMap { isolation -> [Episode] in
      let interval = Interval(time(isolation.lines.first), time(isolation.lines.last))
      guard let first = history.leaderships.first, time(first.start) < interval.begin,
        interval.length >= Self.slack
      else { return [] }
      let middle = interval.begin + interval.length / 2
      let isLed = history.leaderships.last { time($0.start) <= middle }.map {
        $0.leader != isolation.server && $0.end?.moment.commonLatest ?? .max > middle
      }
      return (isLed == true ? [isolation.server] : isolation.asked).map {
        Episode(party: .server($0), interval: interval, isolations: [isolation])
      }
    }
  }

  private var ofRemovals: [Episode] {
    history.servers.filter { $0.state == .removed }.compactMap { server in
      history.membershipChanges.last { $0.server == server.id }.map { change in
        Episode(party: .server(server.id), interval: Interval(time(change.lines.first), end), removal: change)
      }
    }
  }
}
