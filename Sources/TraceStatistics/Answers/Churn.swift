import TraceCore

/// Tells how often leaders changed, by cause and by day, and which changes were wanted and failed.
///
/// Dissertation §3.10. A transfer, a stop and a removal are somebody's will, and no fault.
struct Churn {
  private static let day: Int64 = 86_400_000_000_000

  private let group: GroupHistory
  private let changes: [Finding]
  private let options: StatisticsOptions

  /// - Parameter depositions: what `LeaderChanges` found.
  init(_ group: GroupHistory, _ depositions: [Finding], _ options: StatisticsOptions) {
    self.group = group
    self.options = options
    changes = depositions.filter { $0.kind == .deposed }
  }

  var answer: StatisticsAnswer {
    let findings = group.troubles([.transferFailed]) + [silentLeaders].compactMap { $0 } + causes + days
    guard !findings.isEmpty || !group.leaderTerms.isEmpty else { return .notObservable(.churn, [.leaders]) }
    return StatisticsAnswer(.churn, findings, missing: group.missingLogs)
  }

  /// The most frequent first.
  var causes: [Finding] {
    changes.map(\.reason).uniqued.map { reason in
      let own = changes.filter { $0.reason == reason }
      return Finding(.leaderChanges) {
        ($0.reason, $0.count, $0.total) = (reason, own.count, changes.count)
        $0.evidence = [own.first, own.last].compactMap { $0?.evidence.last }.uniqued
      }
    }.sorted { $0.count ?? 0 > $1.count ?? 0 }
  }

  /// By the clock of who shows the new leader, where some server's lines span more than a day.
  private var days: [Finding] {
    let spans = group.servers.compactMap { history in
      history.last.flatMap { history.first?.duration(to: $0).value }
    }
    guard spans.max() ?? 0 > Self.day else { return [] }
    let begins = Dictionary(group.leaderTerms.map { ($0.rank, $0.begin) }) { first, _ in first }
    var days: [Int64: Finding] = [:]
    for change in changes {
      guard let term = change.term, let begin = begins[LeaderTerm.Rank(turn: change.turn ?? 0, term: term)],
        let time = begin.time.value?.nanoseconds
      else { continue }
      var day = days[time / Self.day] ?? Finding(.leaderChangesOfDay) { $0.evidence = [begin.position] }
      day.day = WallTime(nanoseconds: time - time % Self.day)
      day.total = (day.total ?? 0) + 1
      day.count = (day.count ?? 0) + ([.transfer, .stopped, .removal].contains(change.reason) ? 0 : 1)
      days[time / Self.day] = day
    }
    return days.sorted { $0.key < $1.key }.map(\.value)
  }

  /// Leaders that were given up by a follower soon after their election, where that happened to several and nothing else ended them.
  private var silentLeaders: Finding? {
    let unexplained = Set(
      group.leaderTerms.filter {
        $0.transfer == nil && [nil, .higherTerm].contains($0.endReason) && $0.firstCommit == nil
      }.map(\.term))
    let timeouts = Set(group.campaigns.filter { $0.transferredBy == nil }.map(\.begin))
    var waits: [Term: (duration: Int64, follower: ServerID, lines: [SourcePosition])] = [:]
    for history in group.servers {
      for segment in history.segments
      where segment.leaderTermIsShown && !segment.leads && segment.leaderSigns <= 1 {
        guard let term = segment.term, unexplained.contains(term), let end = segment.end,
          timeouts.contains(end),
          let duration = segment.begin.duration(to: end).value,
          duration <= waits[term]?.duration ?? options.stormWindow / 2
        else { continue }
        waits[term] = (duration, history.server, [segment.begin.position, end.position])
      }
    }
    let sorted = waits.sorted { ($0.value.duration, $0.key) < ($1.value.duration, $1.key) }.map(\.value)
    guard sorted.count > 1, let shortest = sorted.first, let longest = sorted.last else { return nil }
    return Finding(.leadersFellSilent) {
      ($0.count, $0.total) = (sorted.count, group.leaderTerms.count)
      $0.duration = DurationBounds(
        lower: .known(shortest.duration), upper: .known(longest.duration), clock: shortest.follower)
      $0.evidence = shortest.lines + longest.lines
    }
  }
}
