import RaftTraceChecker
import TraceFormat

/// Draws the cluster's periods without a leader, and before each the time that the bounds of its outage leave open.
struct OutageBars {
  /// An upper bound this close to the lower bound is always drawn, in nanoseconds.
  private static let looseness: Int64 = 2_000_000_000

  private(set) var bars: [Lane.Bar] = []
  private let history: ClusterHistory
  private let cluster: ClusterTimeline
  private let clock: TimelineClock
  private let words: StatisticsSentences
  private let incidents: [Incident]
  private let isPaste: Bool

  init(_ group: StatisticsReport.Group, _ clock: TimelineClock, _ words: StatisticsSentences) {
    (history, cluster, self.clock, self.words) = (group.history, group.timelines.cluster, clock, words)
    incidents = group.incidents.filter { $0.impact == .noLeader }
    isPaste = group.situation?.paste != nil
    guard clock.scale == .time else { return }
    for index in history.leaderships.indices where history.leaderships[index].rivals.isEmpty {
      add(before: index)
    }
    addFinal(history.finalOutage)
  }

  /// Adds the outage before a leadership, measured back from its end so that the bars match their label.
  private mutating func add(before index: Int) {
    let leadership = history.leaderships[index]
    let outage = leadership.outageBefore
    guard let end = outage.end.flatMap({ clock.at($0, of: leadership.leader) }) else { return }
    let none = cluster.leaders.overlapping(Interval(positions: end &- 1, end)).first {
      $0.condition == .nobody
    }
    let certain = none.map { end &- clock.range(of: $0.during).lowerBound } ?? 0
    guard let previous = leadership.predecessor.map({ history.leaderships[$0] }) else {
      if isRoutineStart(until: end, length: certain) { return }
      return add(outage, possible: end &- certain, certain: end &- certain, end: end, ["no leader yet"])
    }
    guard previous.end?.isReelectionOfOnlyVoter != true else { return }
    // An upper bound that covers 95% of the time since the previous election says nothing, so it is dropped.
    let tenure = clock.at(previous.start, of: previous.leader).map { end &- $0 } ?? 0
    let upper = outage.atMost.flatMap {
      $0 < tenure &- tenure / 20 || $0 &- certain < Self.looseness ? $0 : nil
    }
    // A handover within a few milliseconds is no outage.
    if certain == 0, let upper, upper > 0, upper < Thresholds.instant.nanoseconds { return }
    let length = Self.length(atLeast: certain > 0 ? certain : nil, atMost: upper)
    let effect =
      length.map { "\(certain > 0 ? (outage.isGuess ? "probably " : "") : "possibly ")no leader for \($0)" }
      ?? "leader change"
    let cause = previous.end?.reason == .unknown ? [] : ["\(effect): \(history.cause(of: index, words))"]
    add(
      outage, possible: max(end &- max(upper ?? 0, certain, 1), clock.range.lowerBound),
      certain: end &- certain,
      end: end, cause + [effect] + length.asList)
  }

  /// Whether the time before the first leader is only that of the first election, which is no outage.
  private func isRoutineStart(until end: Int64, length: Int64) -> Bool {
    let hasStart = history.servers.contains { $0.processes.first?.start != nil }
    return .nanoseconds(length) < (hasStart ? Thresholds.longestTimeout : Thresholds.reaction)
      && !incidents.contains { $0.interval.begin < WallTime(position: end) }
  }

  /// The bounds, rounded as the report rounds them.
  private static func length(atLeast lower: Int64?, atMost upper: Int64?) -> String? {
    switch (lower.map(Duration.nanoseconds), upper.map(Duration.nanoseconds)) {
    case (let lower?, let upper?) where upper - lower <= lower / 10 && lower >= .seconds(2):
      DurationWords.about(lower)
    case (let lower?, let upper?) where upper <= lower: DurationWords.text(lower)
    case (let lower?, let upper?) where lower >= upper / 100:
      "\(DurationWords.text(lower)) to \(DurationWords.text(atMost: upper))"
    case (_, let upper?): upper > .zero ? "at most \(DurationWords.text(atMost: upper))" : nil
    case (let lower?, nil): "at least \(DurationWords.whole(lower))"
    case (nil, nil): nil
    }
  }

  private mutating func addFinal(_ outage: ClusterHistory.Outage?) {
    guard cluster.atEnd.leader?.condition ?? .nobody == .nobody else { return }
    let last = cluster.atEnd.leader
    let bounds = outage.map { clock.bounds(of: $0.start, of: $0.previous?.leader) }
    let end = clock.range.upperBound
    let certain = last.map { clock.range(of: $0.during).lowerBound } ?? end
    // The moment in which the last servers shut down is no outage.
    if history.finalState.hasShutDown, end &- certain < Thresholds.shutdown.nanoseconds { return }
    let elected = history.leaderships.last.flatMap { clock.at($0.start, of: $0.leader) } ?? .min
    let possible = bounds?.earliest.flatMap { $0 > elected ? $0 : nil } ?? bounds?.latest ?? certain
    let length = DurationWords.whole(.nanoseconds(end &- (certain < end ? certain : possible)))
    let none = (last?.isGuess == true ? "probably " : "") + "no leader"
    let labels =
      certain < end
      ? ["\(none) for \(length), until the logs end", "\(none) until the end", none]
      : ["no later leader is shown in the last \(length)", "no later leader"]
    add(
      outage, isGuess: last?.isGuess, possible: min(possible, certain),
      certain: certain, end: end,
      // The edge of a paste measures nothing.
      isPaste ? Array(labels.dropFirst()) : labels)
  }

  private mutating func add(
    _ outage: ClusterHistory.Outage?, isGuess: Bool? = nil, possible: Int64, certain: Int64, end: Int64,
    _ labels: [String]
  ) {
    let title = outage.map { words.sentence($0) } ?? labels[0]
    for (style, from, to) in [
      (TimelineStyle.possibleOutage, possible, certain),
      (.outage(isGuess: isGuess ?? (outage?.isGuess == true)), certain, end),
    ]
    where from < to {
      bars.append(
        Lane.Bar(
          style: style, from: from, to: to, labels: to == end ? labels : [], title: title,
          line: outage?.end ?? outage?.lines.last))
    }
  }
}
