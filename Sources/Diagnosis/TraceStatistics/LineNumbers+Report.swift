import TraceDiagnosis
import TraceEvents
import TraceHistory

extension LineNumbers {
  func turned(_ group: StatisticsReport.Group) -> StatisticsReport.Group {
    guard symbols.hasTurnedFiles else { return group }
    var group = group
    for i in group.answers.indices { group.answers[i].facts = group.answers[i].facts.map(turned) }
    for i in group.warnings.indices { group.warnings[i].facts = group.warnings[i].facts.map(turned) }
    for i in group.keyEvents.indices { group.keyEvents[i].position = turned(group.keyEvents[i].position) }
    group.discontinuities = group.discontinuities.map(turned)
    group.history.relocate(turned)
    group.situation?.relocate(turned)
    group.ledger?.relocate(turned)
    group.timelines.relocate(turned)
    for i in group.timeline.lanes.indices { turn(&group.timeline.lanes[i]) }
    for (i, gap) in group.timeline.gaps.enumerated() {
      group.timeline.gaps[i].from = turned(gap.from)
      group.timeline.gaps[i].to = turned(gap.to)
    }
    return group
  }

  private func turned(_ fact: any Fact) -> any Fact {
    var fact = fact
    fact.relocate(turned)
    return fact
  }

  private func turn(_ lane: inout StatisticsTimeline.Lane) {
    for i in lane.spans.indices {
      lane.spans[i].begin = turned(lane.spans[i].begin)
      lane.spans[i].end = turned(lane.spans[i].end)
    }
    lane.restarts = lane.restarts.map(turned)
    lane.panics = lane.panics.map(turned)
  }

  private func turned(_ stamp: Stamp) -> Stamp {
    Stamp(position: turned(stamp.position), time: stamp.time)
  }
}
