import RaftTraceChecker
import TraceFormat

/// Converts the positions of a timeline to x coordinates, linearly between a few anchors.
///
/// A second may matter as much as the day before it, so the anchors are spaced by what their labels need.
struct TimelineAxis {
  private static let columnMaximum = 8
  private static let columnWidthMinimum = 58.0

  /// In order, from the beginning of the window to its end.
  private(set) var anchors: [(at: WallTime, x: Double)]

  var window: Interval { Interval(anchors[0].at, anchors[anchors.count - 1].at) }
  var left: Double { anchors[0].x }
  var right: Double { anchors[anchors.count - 1].x }
  var isToScale: Bool { anchors.count == 2 }

  init(_ window: Interval, left: Double, right: Double) {
    anchors = [(window.begin, left), (window.end, right)]
  }

  /// - Parameters:
  ///   - changes: the positions that should get an anchor, the most important first.
  ///   - last: a change that gets an anchor even if it comes with the last line.
  ///   - resolution: a change that is this close to an anchor gets none.
  ///   - lanes: their faults and leaderships get room for their labels.
  init(
    _ window: Interval, changes: [WallTime], last: WallTime? = nil, resolution: Duration, lanes: [Lane],
    left: Double,
    right: Double
  ) {
    var times = [window.begin, window.end] + last.asList.filter { window.begin < $0 && $0 < window.end }
    for change in changes
    where times.count <= Self.columnMaximum && change > window.begin && change < window.end {
      if times.allSatisfy({ Interval($0, change).length > resolution }) { times.append(change) }
    }
    times.sort()
    let columns = zip(times, times.dropFirst()).map { Interval($0, $1) }
    var widths = columns.map { _ in Self.columnWidthMinimum }
    let demands = lanes.flatMap { $0.bars(in: window) }.filter { $0.tone != .idle && $0.tone != .campaigning }
      .map { bar in
        (
          columns: columns.indices.filter {
            columns[$0].sharedLength(with: bar.during) > columns[$0].length / 2
          }, width: bar.neededWidth
        )
      }
    for (own, width) in demands.filter({ !$0.columns.isEmpty }).sorted(by: {
      $0.columns.count < $1.columns.count
    }) {
      let lack = width - own.reduce(0) { $0 + widths[$1] }
      for i in own where lack > 0 { widths[i] += lack / Double(own.count) }
    }
    // A longer phase gets more of the spare room, but far less than in proportion.
    let weights = columns.map { Double(max($0.length.nanoseconds, 1)).squareRoot().squareRoot() }
    let spare = right - left - widths.reduce(0, +)
    let shares = spare > 0 ? weights : widths
    var x = left
    anchors = [(window.begin, left)]
    for i in columns.indices {
      x += widths[i] + spare * shares[i] / shares.reduce(0, +)
      anchors.append((columns[i].end, x))
    }
  }

  func x(_ position: WallTime) -> Double {
    let i = min(max(anchors.partitioningIndex { $0.at >= position }, 1), anchors.count - 1)
    let from = anchors[i - 1]
    let to = anchors[i]
    let share = (position - from.at) / max(to.at - from.at, .nanoseconds(1))
    return from.x + (to.x - from.x) * min(max(share, 0), 1)
  }

  /// At most `count` round times in the window, counted from an origin, and the step between them.
  func roundTimes(from origin: WallTime, count: Int) -> (step: Duration, times: [WallTime]) {
    let seconds = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 10_800, 21_600, 43_200, 86_400]
    let steps = [1, 10, 50, 100, 200, 500].map(Duration.milliseconds) + seconds.map(Duration.seconds)
    let least = window.length / count
    let step = steps.first { $0 >= least } ?? Duration.day * (Int(least / .day) + 1)
    let first = (window.begin - origin).nanoseconds / step.nanoseconds
    let last = (window.end - origin).nanoseconds / step.nanoseconds
    return (step, (first...last).map { origin + step * $0 }.filter { $0 >= window.begin })
  }
}

extension Interval {
  func sharedLength(with other: Interval) -> Duration {
    overlaps(other) ? Interval(max(begin, other.begin), min(end, other.end)).length : .zero
  }

  /// The interval with margins, as far as another one reaches.
  func widened(before: Duration, after: Duration, within limit: Interval) -> Interval {
    Interval(max(begin - before, limit.begin), min(end + after, limit.end))
  }
}

extension Lane.Bar {
  /// The width at which the first label fits on two lines, beside a number.
  fileprivate var neededWidth: Double {
    let parts = (labels.first ?? "").split(separator: "\n").map { tone.textStyle.width(of: $0) }
    let widest = parts.max() ?? 0
    return min(parts.count > 1 ? widest + 14 : widest * 0.62 + (isFault ? 34 : 24), 190)
  }
}
