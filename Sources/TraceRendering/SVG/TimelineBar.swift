import RaftTraceChecker
import TraceFormat

/// A stretch of a timeline's lane in which a server keeps its role and term.
struct TimelineBar {
  var state: StatisticsTimeline.State
  var term: Term?
  var from: Double
  var to: Double

  /// The least width of a leader's bar, unless the next one is closer.
  static let leaderWidth = 7.0

  var leads: Bool { state == .leader || state == .followed }

  /// The bars of a lane from left to right.
  ///
  /// Bars narrower than a pixel are merged, and the most important role wins, so that a long run does not make a large file.
  static func all(of lane: StatisticsTimeline.Lane, shift: Int64, on axis: TimelineAxis) -> [TimelineBar] {
    var result: [TimelineBar] = []
    for bar in unmerged(lane, shift: shift, on: axis) {
      guard let last = result.last, bar.to - last.from < 1 || last.state == bar.state && last.term == bar.term
      else {
        result.append(bar)
        continue
      }
      let i = result.count - 1
      if bar.state.rank > last.state.rank {
        result[i].state = bar.state
        result[i].term = bar.term
      }
      result[i].to = max(bar.to, last.to)
    }
    return result
  }

  /// The middle of the span that holds a line, for an axis on which a line has no place of its own.
  static func x(of position: SourcePosition, in lane: StatisticsTimeline.Lane, on axis: TimelineAxis)
    -> Double?
  {
    zip(lane.spans, unmerged(lane, shift: 0, on: axis)).reversed()
      .first { $0.0.begin.position.file == position.file && $0.0.begin.position <= position }
      .map { $0.0.begin.position == position ? $0.1.from : ($0.1.from + $0.1.to) / 2 }
  }

  private static func unmerged(_ lane: StatisticsTimeline.Lane, shift: Int64, on axis: TimelineAxis)
    -> [TimelineBar]
  {
    guard case .terms(let terms) = axis.scale else {
      var bars = lane.spans.compactMap { span -> TimelineBar? in
        guard let from = axis.x(span.begin, shift: shift), let to = axis.x(span.end, shift: shift) else {
          return nil
        }
        return TimelineBar(state: span.state, term: span.term, from: min(from, to), to: max(from, to))
      }
      // Without timestamps, a server keeps its last state to the end of the trace.
      if case .lines = axis.scale, !bars.isEmpty { bars[bars.count - 1].to = axis.left + axis.width }
      return bars
    }
    let column = axis.width / Double(max(terms.count, 1))
    let places = Dictionary(uniqueKeysWithValues: zip(terms, 0...))
    var result: [TimelineBar] = []
    var rest = lane.spans[...]
    while let term = rest.first.map({ $0.term ?? .zero }) {
      let spans = rest.prefix { $0.term ?? .zero == term }
      let width = column / Double(spans.count)
      for (i, span) in spans.enumerated() {
        let from = axis.left + column * Double(places[term] ?? 0) + width * Double(i)
        result.append(TimelineBar(state: span.state, term: span.term, from: from, to: from + width))
      }
      rest = rest.dropFirst(spans.count)
    }
    return result
  }
}
