import RaftTraceChecker
import TraceFormat

extension StatisticsTimeline {
  /// The timeline with every lane shifted to agree with the clock offsets that the report states.
  ///
  /// The given shifts relate each lane only to the first one, which may have exchanged no messages with it.
  func respecting(_ findings: [Finding]) -> StatisticsTimeline {
    var timeline = self
    var placed: Set<Int> = []
    for finding in findings where finding.kind == .clockOffset {
      guard let lane = lanes.firstIndex(where: { $0.server == finding.server }),
        let reference = lanes.firstIndex(where: { $0.server == finding.others.first }),
        let lower = finding.duration?.lower.value, let upper = finding.duration?.upper.value,
        placed.insert(lane).inserted
      else { continue }
      let offset = timeline.shifts[reference] &- timeline.shifts[lane]
      guard offset < lower || offset > upper else { continue }
      let middle: Int64 = lower / 2 &+ upper / 2
      timeline.shifts[lane] = timeline.shifts[reference] &- middle
    }
    return timeline
  }
}
