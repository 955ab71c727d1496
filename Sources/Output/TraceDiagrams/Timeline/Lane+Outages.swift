import RaftTraceChecker
import TraceFormat

extension Lane {
  /// A group's times without a leader, with the bounds that the report states.
  init(outagesOf group: StatisticsReport.Group, _ clock: TimelineClock, _ words: StatisticsSentences) {
    self.init(name: GroupLanes.clusterName)
    guard clock.scale == .time else { return }
    for next in group.history.leaderships where next.rivals.isEmpty {
      let outage = next.outageBefore
      let previous = next.predecessor.map { group.history.leaderships[$0] }
      let isRoutine =
        previous.map { $0.end?.isReelectionOfOnlyVoter == true } ?? !outage.least.isAtLeast(
          Thresholds.longestTimeout)
      guard !isRoutine, let end = outage.end.flatMap({ clock.at($0, of: next.leader) }) else { continue }
      let certain = end &- (outage.atLeast ?? 0)
      let possible = end &- (outage.atMost ?? 0)
      // A bound that reaches back to the previous election says nothing.
      let elected = previous.flatMap { clock.at($0.start, of: $0.leader) } ?? certain
      if possible > elected &+ Thresholds.jitter.nanoseconds {
        add(.possibleOutage, possible, certain, outage, words)
      }
      add(.outage(isGuess: outage.isGuess), certain, end, outage, words)
    }
    guard let last = group.timelines.cluster.atEnd.leader, last.condition == .nobody else { return }
    // The moment in which the last servers shut down is no outage.
    if group.history.finalState.hasShutDown, last.during.length < Thresholds.shutdown { return }
    let begin = clock.range(of: last.during).lowerBound
    add(.outage(isGuess: last.isGuess), begin, clock.range.upperBound, group.history.finalOutage, words)
  }

  private mutating func add(
    _ style: TimelineStyle, _ from: Int64, _ to: Int64, _ outage: ClusterHistory.Outage?,
    _ words: StatisticsSentences
  ) {
    guard from < to else { return }
    let length = outage?.next == nil ? nil : outage?.briefLength(words, marksGuess: false)
    let labels = length.map { "\(style.word) for \($0)" }.asList + [style.word]
    let title = outage.map { words.sentence($0) } ?? style.word
    bars.append(Bar(style: style, from: from, to: to, labels: labels, title: title, line: outage?.end))
  }
}
