import TraceEvents
import TraceHistory

/// Counts elections, wins and leaderless terms, and detects election storms.
///
/// Raft §5.2. Pre-votes do not count as elections. In a storm, any three consecutive terms begin within the window, by one
/// server's clock, and none of them has a commit.
struct Elections {
  let group: GroupRecord
  let history: ClusterHistory
  let options: StatisticsOptions

  var answer: StatisticsAnswer {
    let preVotes = group.campaigns.count(where: \.isPreVote)
    let elections = group.campaigns.count - preVotes + group.heardCampaigns.count
    let rises = group.servers.compactMap { termRises(of: $0) }
    // Followers that lose the same leader twice do not show that it was elected twice.
    var lost: Set<ServerID> = []
    let unplaced = history.unplacedLeaders.filter { $0.witness == nil || lost.insert($0.server).inserted }
    let leaders: [(leader: ServerID, line: SourcePosition?)] =
      history.leaderships.map { ($0.leader, $0.start) } + unplaced.map { ($0.server, $0.lines.first) }
    let showsCampaigns = elections + preVotes > 0 || !group.attempts.isEmpty
    guard showsCampaigns || !leaders.isEmpty || !rises.isEmpty else {
      return .notObservable(.elections, [.votes, .terms] + group.missingLogs)
    }
    // If only attempts are known, they are reported by themselves.
    let showsOnlyAttempts = elections == 0 && !group.attempts.isEmpty
    let count = ElectionCount(
      leaders: leaders.count, elections: showsOnlyAttempts ? nil : elections,
      preVoteRounds: preVotes)
    let storm = storm()
    let logs = ElectionYield(group)
    let wins = Dictionary(grouping: leaders, by: \.leader)
    let winners = group.participants.compactMap { server in
      wins[server].map { ElectionWins(server: server, count: $0.count, lines: $0[0].line.asList) }
    }
    return StatisticsAnswer(
      .elections, [count], leaderlessTerms(rises, elections: count.elections ?? 0, logs).asList, storm.asList,
      storm.flatMap { logs.progress(since: $0.first) }.asList, logs.emptyTerms.asList, winners,
      group.attempts,
      missing: (group.hasTimes ? [] : [.times]) + group.missingLogs)
  }

  /// The terms of the trace that had no leader, and how fast the term rose.
  private func leaderlessTerms(_ rises: [Rises], elections: Int, _ logs: ElectionYield) -> LeaderlessTerms? {
    guard var lowest = rises.map(\.first.term).min(), let highest = rises.map(\.last.term).max() else {
      return nil
    }
    // Some implementations bootstrap a cluster in term 1 without an election.
    if lowest == .zero, group.elections(in: Term(1)).isEmpty, group.leaders[Term(1)] == nil {
      lowest = Term(1)
    }
    guard highest > lowest else { return nil }
    // An entry of a term shows that it had a leader.
    let led = logs.termsOfEntries.union(group.leaderTerms.map(\.term)).count { $0 > lowest && $0 <= highest }
    let total = Int(clamping: highest.rawValue - lowest.rawValue)
    let widest = rises.max {
      $0.last.term.rawValue - $0.joined.term.rawValue < $1.last.term.rawValue - $1.joined.term.rawValue
    }
    var terms = LeaderlessTerms(
      subject: widest?.server, count: total - led, total: total, first: lowest, last: highest,
      isNotable: total >= 10 && elections >= 3,
      lines: [widest?.joined.stamp, widest?.last.stamp].compactMap { $0?.position }.uniqued)
    if let widest, let duration = widest.joined.stamp.duration(to: widest.end),
      duration >= Duration.seconds(1), total > 1, case let first = max(widest.joined.term, lowest),
      widest.last.term > first
    {
      terms.termsPerMinute = Double(widest.last.term.rawValue - first.rawValue) / (duration / .seconds(60))
      terms.duration = DurationBounds(exactly: duration, clock: widest.server)
    }
    return terms
  }

  private struct Rises {
    var server: ServerID
    var first: (term: Term, stamp: Stamp)
    /// The point at which the server had caught up with the terms that passed before it joined.
    var joined: (term: Term, stamp: Stamp)
    var last: (term: Term, stamp: Stamp)
    var end: Stamp
  }

  private func termRises(of history: ServerRecord) -> Rises? {
    let terms = history.segments.lazy.compactMap { segment in
      segment.term.map { (term: $0, stamp: segment.begin) }
    }
    guard let first = terms.first, let last = terms.max(by: { $0.term < $1.term }), let end = history.last
    else {
      return nil
    }
    let next = terms.first { $0.term > max(first.term, Term(1)) } ?? first
    // A jump of more than two terms just after a start means that the server joined a running cluster.
    let isLate =
      next.term.rawValue - first.term.rawValue > 2 && (first.term <= Term(1) || history.startsIncarnation(0))
    return Rises(
      server: history.server, first: first, joined: isLate ? next : first,
      last: terms.first { $0.term == last.term } ?? last, end: end)
  }

  /// The terms that do not count toward a storm.
  ///
  /// These are the first leader's term, terms whose leader committed or lasted over a third of the window, and terms that follow
  /// a crash, a planned stop or a leadership transfer.
  private var excused: Set<Term> {
    let served = group.leaderTerms.lazy.filter { $0.firstCommit != nil || hasLasted($0) }
    let transfers = group.campaigns.lazy.filter { $0.transferredBy != nil }
    let stops = history.ends.lazy.filter {
      $0.reason.isPlanned || [.killed, .fatalError].contains($0.reason)
    }
    return Set(group.leaderTerms.prefix(1).map(\.term)).union(served.map(\.term)).union(
      transfers.compactMap(\.term)
    ).union(stops.compactMap(\.successor?.term))
  }

  private func hasLasted(_ led: LeaderTerm) -> Bool {
    led.begin.duration(to: led.last ?? led.begin).isOver(options.storm / 3)
  }

  private func storm() -> ElectionStorm? {
    let excused = excused.sorted()
    let lasting = group.leaderTerms.filter(hasLasted).map(\.term).sorted()
    return group.servers.compactMap { longestStorm(of: $0, excused, lasting: lasting) }.max {
      $0.count < $1.count
    }
  }

  /// A line in which a server's term rose, and how many terms began since the line before.
  private typealias Rise = (term: Term, stamp: Stamp, count: Int)

  /// The lines at which the server's term rose, except for excused terms.
  ///
  /// Skipped terms and the term of the first line may predate the log. Skipped terms count only if the server saw the previous
  /// rise and they passed no faster than election timers fire; their lines are then missing, as in an excerpt.
  private func rises(of history: ServerRecord, _ excused: [Term]) -> [Rise] {
    // Term 1 never counts, because every cluster has it.
    var latest = max(history.segments.first?.term ?? .zero, Term(1))
    var latestRise: Stamp?
    var rises: [Rise] = []
    rises.reserveCapacity(history.segments.count)
    for i in history.segments.indices {
      if history.startsIncarnation(i) { latestRise = nil }
      guard let term = history.segments[i].term, term > latest else { continue }
      let segment = history.segments[i]
      var count = 1
      if case let step = term.rawValue - latest.rawValue, step > 1,
        let time = latestRise?.duration(to: segment.begin),
        Double(step) <= time / Thresholds.shortestTimeout
      {
        count = Int(step) - excused.count(between: latest, and: term)
      }
      latest = term
      latestRise = segment.begin
      if excused.dropFirst(excused.partitioningIndex { $0 >= term }).first != term,
        group.period.overlaps([segment.begin.position])
      {
        rises.append((term, segment.begin, count))
      }
    }
    return rises
  }

  /// The storm with the most terms in one server's lines.
  ///
  /// Both lists of terms are sorted.
  private func longestStorm(of history: ServerRecord, _ excused: [Term], lasting: [Term]) -> ElectionStorm? {
    let rises = rises(of: history, excused)
    // A stable leader ends a storm.
    func isDense(_ i: Int) -> Bool {
      guard lasting.count(between: rises[i - 1].term, and: rises[i].term) == 0 else { return false }
      let timePerTerm = (rises[i - 1].stamp.duration(to: rises[i].stamp) ?? .zero) / rises[i].count
      return timePerTerm <= options.storm
    }
    var best: (from: Int, to: Int, count: Int)?
    var run: (from: Int, count: Int)?
    for to in rises.indices.dropFirst(2) {
      // Three consecutive terms span two intervals, so each term may take half of the window.
      let terms = rises[to - 1].count + rises[to].count
      guard let time = rises[to - 2].stamp.duration(to: rises[to].stamp),
        time / terms <= options.storm / 2, isDense(to - 1), isDense(to)
      else {
        run = nil
        continue
      }
      let (from, count) = run.map { ($0.from, $0.count + rises[to].count) } ?? (to - 2, terms + 1)
      run = (from, count)
      if count > best?.count ?? 0 { best = (from, to, count) }
    }
    guard let best else { return nil }
    let terms = rises[best.from].term...rises[best.to].term
    let candidates = group.allCampaigns.filter { $0.electionTerm.map(terms.contains) == true }.map(\.server)
    let first = rises[best.from]
    let last = rises[best.to]
    let isAlone = candidates.count >= best.count && Set(candidates).count == 1
    return ElectionStorm(
      server: history.server, count: best.count, first: first.term, last: last.term,
      duration: DurationBounds(exactly: first.stamp.duration(to: last.stamp), clock: history.server),
      onlyCandidate: isAlone ? candidates[0] : nil, lines: [first.stamp.position, last.stamp.position])
  }
}

extension [Term] {
  /// The number of sorted terms that lie strictly between two terms, of which the first is the lower.
  fileprivate func count(between low: Term, and high: Term) -> Int {
    partitioningIndex { $0 >= high } - partitioningIndex { $0 > low }
  }
}
