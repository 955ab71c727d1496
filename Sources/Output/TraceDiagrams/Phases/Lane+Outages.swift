import RaftTraceChecker
import TraceFormat

extension Lane {
  /// The phases of a group in which it has no leader, or has lost one and shows no other.
  init(outagesOf group: StatisticsReport.Group, _ clock: TimelineClock, _ words: StatisticsSentences) {
    self.init(name: GroupLanes.clusterName)
    guard clock.scale == .time else { return }
    var runs = Lane(name: name)
    for phase in group.phases.drop(while: { $0.leader == .unknown && $0.state != .outage }) {
      let isVacant = phase.leader == .nobody || phase.leader == .unknown && phase.state == .outage
      if isVacant || phase.leader == .unknown {
        runs.cover(with: Bar(during: phase.during, tone: isVacant ? .outage : .idle))
      }
    }
    let claims = group.ledger?.all(.outage, .noLeader, .noQuorum) ?? []
    for run in runs.bars {
      // The moment in which the last servers shut down is no outage.
      let isClosing =
        group.history.finalState.hasShutDown
        && group.timelines.end.isBefore(run.during.begin + Thresholds.shutdown)
      guard !isClosing else { continue }
      let claim = claims.last { $0.during.overlaps(run.during) }
      let style =
        run.tone == .outage ? TimelineStyle.outage(isGuess: claim?.isGuess ?? true) : .possibleOutage
      // The edge of a paste measures nothing.
      let timed =
        group.situation?.paste == nil ? ["\(style.word) for \(DurationWords.about(run.during.length))"] : []
      let period = clock.range(of: run.during)
      bars.append(
        Bar(
          style: style, from: period.lowerBound, to: period.upperBound, labels: timed + [style.word],
          title: claim?.fact.map { words.sentence($0) } ?? style.word, line: claim?.lines.last))
    }
  }
}
