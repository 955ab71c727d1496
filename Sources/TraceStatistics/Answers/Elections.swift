import TraceCore

/// Counts elections, successes and terms burnt, and tells whether it is a storm.
///
/// Raft §5.2. Pre-votes are no elections. In a storm any three terms in a row begin within the window, by the clock of one server,
/// and none of them brought a commit.
struct Elections {
  private let group: GroupHistory
  private let options: StatisticsOptions

  init(_ group: GroupHistory, _ options: StatisticsOptions) {
    self.group = group
    self.options = options
  }

  var answer: StatisticsAnswer {
    let own = group.campaigns.filter { !$0.isPreVote }
    let campaigns = own + group.heardCampaigns
    let preVotes = group.campaigns.count - own.count
    let rises = group.servers.compactMap { termRises(of: $0) }
    // Followers that lose the same leader twice do not show that it was elected twice.
    var lost: Set<ServerID?> = []
    let unnumbered = EarlierLeaders(group).findings.filter {
      $0.others.isEmpty || lost.insert($0.server).inserted
    }
    guard
      !campaigns.isEmpty || !unnumbered.isEmpty || !group.leaderTerms.isEmpty || !rises.isEmpty
        || preVotes > 0
        || !group.attempts.isEmpty
    else {
      return .notObservable(.elections, [.votes, .terms] + group.missingLogs)
    }
    var findings = [
      summary(campaigns, preVotes: preVotes, leaderships: group.leaderTerms.count + unnumbered.count)
    ]
    if let burnt = burnt() { findings.append(burnt) }
    let (storm, logs) = (storm(), ElectionYield(group))
    findings += [storm, storm?.earlierTerm.flatMap(logs.progress), logs.emptyTerms].compactMap { $0 }
    findings += winners(unnumbered)
    findings += group.attempts.map { attempts in
      Finding(.attempts) {
        $0.server = attempts.server
        $0.count = attempts.stamps.count
        $0.evidence = [attempts.stamps.first, attempts.stamps.last].compactMap { $0?.position }.uniqued
      }
    }
    var missing: [Lack] = []
    if !group.hasTimes { missing.append(.times) }
    return StatisticsAnswer(.elections, findings, missing: missing + group.missingLogs)
  }

  private func summary(_ campaigns: [Campaign], preVotes: Int, leaderships: Int) -> Finding {
    Finding(.electionsWon) {
      $0.count = leaderships
      // Where only attempts are known, they are told by themselves.
      $0.total = campaigns.isEmpty && !group.attempts.isEmpty ? nil : campaigns.count
      $0.index = LogIndex(UInt64(preVotes))
    }
  }

  /// - Parameter unnumbered: leaderships of terms that no line shows.
  private func winners(_ unnumbered: [Finding]) -> [Finding] {
    var wins: [ServerID: Int] = [:]
    var first: [ServerID: Stamp] = [:]
    for leaderTerm in group.leaderTerms {
      wins[leaderTerm.leader, default: 0] += 1
      if first[leaderTerm.leader] == nil { first[leaderTerm.leader] = leaderTerm.begin }
    }
    for leadership in unnumbered { leadership.server.map { wins[$0, default: 0] += 1 } }
    return group.participants.compactMap { server in
      wins[server].map { count in
        Finding(.reigns) {
          $0.server = server
          $0.count = count
          $0.evidence =
            first[server].map { [$0.position] } ?? unnumbered.first { $0.server == server }?.evidence ?? []
        }
      }
    }
  }

  /// The terms of the trace that had no leader, and how fast terms went by.
  private func burnt() -> Finding? {
    let rises = group.servers.compactMap { termRises(of: $0) }
    guard var lowest = rises.map(\.first.term).min(), let highest = rises.map(\.last.term).max() else {
      return nil
    }
    // Some programs begin a cluster in term 1, for which nobody campaigns.
    if lowest == .zero, !group.campaigns.contains(where: { $0.term == Term(1) && !$0.isPreVote }),
      !group.leaderTerms.contains(where: { $0.term == Term(1) })
    {
      lowest = Term(1)
    }
    guard highest > lowest else { return nil }
    // An entry of a term shows that it had a leader.
    let led = Set(group.leaderTerms.map(\.term) + LogSighting.all(group.servers).map(\.end.term)).filter {
      $0 > lowest && $0 <= highest
    }.count
    let total = Int(clamping: highest.rawValue - lowest.rawValue)
    let widest = rises.max {
      $0.last.term.rawValue - $0.joined.term.rawValue < $1.last.term.rawValue - $1.joined.term.rawValue
    }
    return Finding(.termsBurnt) {
      $0.count = total - led
      $0.total = total
      $0.earlierTerm = lowest
      $0.term = highest
      $0.server = widest?.server
      if let widest, let duration = widest.joined.stamp.duration(to: widest.end).value,
        duration >= 1_000_000_000, total > 1, case let first = max(widest.joined.term, lowest),
        widest.last.term > first
      {
        $0.rate = Double(widest.last.term.rawValue - first.rawValue) / (Double(duration) / 60e9)
        $0.duration = DurationBounds(lower: .known(duration), upper: .known(duration), clock: widest.server)
      }
      $0.evidence = [widest?.joined.stamp, widest?.last.stamp].compactMap { $0?.position }.uniqued
    }
  }

  private struct Rises {
    var server: ServerID
    var first: (term: Term, stamp: Stamp)
    /// Where it had caught up with the terms that passed before it took part.
    var joined: (term: Term, stamp: Stamp)
    var last: (term: Term, stamp: Stamp)
    var end: Stamp
  }

  private func termRises(of history: ServerRecord) -> Rises? {
    let terms = history.segments.compactMap { segment in segment.term.map { (term: $0, stamp: segment.begin) }
    }
    guard let first = terms.first, let last = terms.max(by: { $0.term < $1.term }), let end = history.last
    else {
      return nil
    }
    let next = terms.first { $0.term > max(first.term, Term(1)) } ?? first
    let isLate =
      next.term.rawValue - first.term.rawValue > 2 && (first.term <= Term(1) || history.startsLife(0))
    return Rises(
      server: history.server, first: first, joined: isLate ? next : first,
      last: terms.first { $0.term == last.term } ?? last, end: end)
  }

  /// Terms that make no storm: the first leader's, those whose leader committed or led for longer than a storm lets it, and
  /// those that began because a leader was killed, stopped or handed over.
  private var excused: Set<Term> {
    var terms = Set(group.leaderTerms.prefix(1).map(\.term))
    for campaign in group.campaigns where campaign.transferredBy != nil {
      campaign.term.map { _ = terms.insert($0) }
    }
    for (i, leaderTerm) in group.leaderTerms.enumerated() {
      let led = leaderTerm.begin.duration(to: leaderTerm.last ?? leaderTerm.begin).value ?? 0
      if leaderTerm.firstCommit != nil || led > options.stormWindow / 3 { terms.insert(leaderTerm.term) }
      guard let next = group.leaderTerms[(i + 1)...].first(where: { $0.rank > leaderTerm.rank }) else {
        continue
      }
      switch leaderTerm.ending {
      case .died, .panicked, .stopped: terms.insert(next.term)
      case .steppedDown, .higherTerm, .overtaken, .notShown:
        if leaderTerm.transfer != nil { terms.insert(next.term) }
      }
    }
    return terms
  }

  private func storm() -> Finding? {
    let excused = excused.sorted()
    let lasting = group.leaderTerms.filter {
      $0.begin.duration(to: $0.last ?? $0.begin).value ?? 0 > options.stormWindow / 3
    }.map(\.term).sorted()
    return group.servers.compactMap { longestStorm(of: $0, excused, lasting: lasting) }.max {
      ($0.count ?? 0) < ($1.count ?? 0)
    }
  }

  /// A line in which a server's term rose, and how many terms began since the line before.
  private typealias Rise = (term: Term, stamp: Stamp, count: Int)

  /// Where the server's term rose, but for the terms that are excused.
  ///
  /// Those that a server passes over may be older than its lines, and so may the term of its first one. They count where it had seen
  /// the election of the term before them, and they came no faster than timers fire: then lines are left out, as in an excerpt.
  private func rises(of history: ServerRecord, _ excused: [Term]) -> [Rise] {
    // Every cluster begins with a first term.
    var latest = max(history.segments.first?.term ?? .zero, Term(1))
    var latestRise: Stamp?
    var rises: [Rise] = []
    for i in history.segments.indices {
      if history.startsLife(i) { latestRise = nil }
      guard let term = history.segments[i].term, term > latest else { continue }
      let segment = history.segments[i]
      var count = 1
      if case let step = term.rawValue - latest.rawValue, step > 1,
        let time = latestRise?.duration(to: segment.begin).value,
        step <= time / Self.timeoutMinimum
      {
        count = Int(step) - excused.count(between: latest, and: term)
      }
      (latest, latestRise) = (term, segment.begin)
      if excused.dropFirst(excused.partitioningIndex { $0 >= term }).first != term,
        group.period.overlaps([segment.begin.position])
      {
        rises.append((term, segment.begin, count))
      }
    }
    return rises
  }

  /// The shortest election timeout in use, in nanoseconds (Raft §9.3).
  private static let timeoutMinimum: Int64 = 150_000_000

  /// The stretch of one server's lines in which most terms began, any three in a row within the window.
  ///
  /// Both lists of terms are sorted.
  private func longestStorm(of history: ServerRecord, _ excused: [Term], lasting: [Term]) -> Finding? {
    let rises = rises(of: history, excused)
    // A leader that lasted ends a storm.
    func isDense(_ i: Int) -> Bool {
      lasting.count(between: rises[i - 1].term, and: rises[i].term) == 0
        && (rises[i - 1].stamp.duration(to: rises[i].stamp).value ?? 0) / Int64(rises[i].count)
          <= options.stormWindow
    }
    var best: (from: Int, to: Int, count: Int)?
    var run: (from: Int, count: Int)?
    for to in rises.indices.dropFirst(2) {
      let terms = rises[to - 1].count + rises[to].count
      guard let time = rises[to - 2].stamp.duration(to: rises[to].stamp).value,
        time / Int64(terms) <= options.stormWindow / 2, isDense(to - 1), isDense(to)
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
    let campaigns = (group.campaigns + group.heardCampaigns).filter {
      !$0.isPreVote && $0.term.map(terms.contains) == true
    }
    return Finding(.storm) {
      if campaigns.count >= best.count, Set(campaigns.map(\.server)).count == 1 {
        $0.by = campaigns[0].server
      }
      $0.server = history.server
      $0.count = best.count
      $0.earlierTerm = rises[best.from].term
      $0.term = rises[best.to].term
      let duration = rises[best.from].stamp.duration(to: rises[best.to].stamp)
      $0.duration = DurationBounds(lower: duration, upper: duration, clock: history.server)
      $0.evidence = [rises[best.from].stamp.position, rises[best.to].stamp.position]
    }
  }
}

extension [Term] {
  /// The number of sorted terms that lie strictly between two terms, of which the first is the lower.
  fileprivate func count(between low: Term, and high: Term) -> Int {
    partitioningIndex { $0 >= high } - partitioningIndex { $0 > low }
  }
}
