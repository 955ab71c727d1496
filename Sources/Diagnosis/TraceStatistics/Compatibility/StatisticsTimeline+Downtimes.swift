import TraceCore

extension StatisticsTimeline {
  /// The lanes with the downtimes that only peers show, which the released `spans` include.
  func addingDowntimes(of timelines: Timelines) -> Self {
    var result = self
    for (i, lane) in lanes.enumerated() where hasTimes {
      let periods = timelines[.server(lane.server)]?.periods ?? []
      let shift = Duration.nanoseconds(shifts[i])
      result.lanes[i].spans = lane.spans.enumerated().flatMap { place, span -> [Span] in
        let isLast = place == lane.spans.count - 1
        guard let end = span.end.time.value.map({ $0 + shift }), span.state != .down,
          isLast || span.state == .unknown, let begin = span.begin.time.value,
          case let gap = isLast ? Interval(end, .distantFuture) : Interval(begin + shift, end),
          let down = periods.overlapping(gap).first(where: { $0.condition == .down }), let line = down.line
        else { return [span] }
        let bounds = [max(down.during.begin, gap.begin), down.during.end].map {
          Stamp(position: line, time: .known($0 - shift))
        }
        var unknown = span
        var rest = span
        unknown.state = .unknown
        unknown.begin = isLast ? span.end : span.begin
        unknown.end = bounds[0]
        rest.state = .down
        rest.begin = bounds[0]
        rest.end = isLast ? bounds[1] : span.end
        return (isLast ? [span] : []) + [unknown, rest].filter { $0.begin.time != $0.end.time }
      }
    }
    return result
  }
}
