import TraceEvents
import TraceHistory

/// Reports how often leaders changed, by cause and by day, and which leadership transfers failed.
///
/// Dissertation §3.10. Transfers, shutdowns and removals count as planned, not as faults.
struct Churn {
  /// The end of a leadership that has a successor.
  struct Change {
    var reason: EndReason
    /// The line of the successor's election.
    var election: SourcePosition

    init?(_ end: ClusterHistory.LeadershipEnd) {
      guard end.successor != nil, let election = end.lines.last else { return nil }
      reason = end.reason
      self.election = election
    }
  }

  let group: GroupRecord
  let history: ClusterHistory
  let options: StatisticsOptions

  var answer: StatisticsAnswer {
    let facts = [any Fact](
      joining: group.troubles([.transferFailed]), challengedLeaders.asList, Self.counts(of: changes),
      days)
    guard !facts.isEmpty || !history.leaderships.isEmpty else { return .notObservable(.churn, [.leaders]) }
    return StatisticsAnswer(.churn, facts, missing: group.missingLogs)
  }

  private var changes: [Change] { history.ends.compactMap(Change.init) }

  /// The changes by reason, the most frequent first.
  static func counts(of changes: [Change]) -> [LeaderChangeCount] {
    changes.map(\.reason).uniqued.map { reason in
      let own = changes.filter { $0.reason == reason }
      return LeaderChangeCount(
        reason: reason, count: own.count, total: changes.count, lines: own.map(\.election).firstAndLast)
    }.sorted { $0.count > $1.count }
  }

  /// The changes per day, by the clock of the server that shows the new leader; empty unless some log spans more than a day.
  private var days: [DailyLeaderChanges] {
    let spans = group.servers.compactMap { history in
      history.last.flatMap { history.first?.duration(to: $0) }
    }
    guard spans.max().isOver(.day) else { return [] }
    let days = Dictionary(grouping: changes, by: \.election.time?.midnight)
    return days.keys.compactMap(\.self).sorted().map { day in
      let own = days[day, default: []]
      return DailyLeaderChanges(
        day: day, total: own.count,
        unplanned: own.count { !$0.reason.isPlanned }, lines: [own[0].election])
    }
  }

  /// Leaders whose followers timed out soon after the election, if there are several and nothing else explains their end.
  private var challengedLeaders: ChallengedLeaders? {
    let explained = Set(
      history.ends.lazy.filter { ![.silent, .stalled, .higherTerm, .unknown].contains($0.reason) }.map(
        \.leadership.term))
    let unexplained = Set(
      group.leaderTerms.lazy.filter {
        $0.transfer == nil && [nil, .higherTerm].contains($0.endReason) && $0.firstCommit == nil
          && !explained.contains($0.term)
      }.map(\.term))
    let timeouts = Set(group.campaigns.lazy.filter { $0.transferredBy == nil }.map(\.begin))
    var waits: [Term: (duration: Duration, follower: ServerID, lines: [SourcePosition])] = [:]
    for history in group.servers {
      // Find followers that heard from the leader at most once before their own timer fired.
      for segment in history.segments
      where segment.leaderTermIsShown && !segment.leads && segment.leaderSigns <= 1 {
        guard let term = segment.term, unexplained.contains(term), let end = segment.end,
          timeouts.contains(end),
          let duration = segment.begin.duration(to: end),
          duration <= waits[term]?.duration ?? options.storm / 2
        else { continue }
        waits[term] = (duration, history.server, [segment.begin.position, end.position])
      }
    }
    let sorted = waits.sorted { ($0.value.duration, $0.key) < ($1.value.duration, $1.key) }.map(\.value)
    guard sorted.count > 1, let shortest = sorted.first, let longest = sorted.last else { return nil }
    return ChallengedLeaders(
      count: sorted.count, total: group.leaderTerms.count,
      duration: DurationBounds(
        least: shortest.duration, most: longest.duration, clock: shortest.follower),
      lines: shortest.lines + longest.lines)
  }
}
