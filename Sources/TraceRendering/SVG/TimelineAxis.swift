import RaftTraceChecker
import TraceFormat

/// Puts the lines of a timeline onto a horizontal axis: by time, or without timestamps by line number or term.
///
/// Lines of different files have no common order, so each term is then as wide as the others, and each server's lines are spread
/// evenly within it (Raft §5.1).
struct TimelineAxis {
  enum Scale {
    case time(begin: Int64, end: Int64)
    case lines(first: UInt32, last: UInt32)
    case terms([Term])
  }

  private static let tickMaximum: Int64 = 9

  private(set) var scale: Scale
  let left: Double
  let width: Double

  /// - Parameter marked: further lines that the axis must cover.
  init(_ timeline: StatisticsTimeline, marked: [SourcePosition], left: Double, width: Double) {
    self.left = left
    self.width = width
    let spans = timeline.lanes.flatMap(\.spans)
    let positions = spans.flatMap { [$0.begin.position, $0.end.position] } + marked
    if timeline.hasTimes {
      var moments = marked.compactMap { $0.time?.nanoseconds }
      for (lane, shift) in zip(timeline.lanes, timeline.shifts) {
        for span in lane.spans {
          moments += [span.begin, span.end].compactMap { $0.time.value?.nanoseconds }.map { $0 &+ shift }
        }
      }
      scale = .time(begin: moments.min() ?? 0, end: moments.max() ?? 0)
    } else if let first = positions.min(), let last = positions.max(), first.file == last.file,
      first.line < last.line
    {
      // The states after the last line need some width too.
      scale = .lines(
        first: first.line, last: UInt32(clamping: Int(last.line) + Int(last.line - first.line) / 10 + 1))
    } else {
      scale = .terms(Set(spans.map { $0.term ?? .zero }).sorted())
    }
  }

  /// One axis of time that covers several; nil if one has no times, or if they lie so far apart that their bars would be squeezed.
  static func covering(_ axes: [TimelineAxis]) -> TimelineAxis? {
    var (first, last, longest) = (Int64.max, Int64.min, 0.0)
    for axis in axes {
      guard case .time(let begin, let end) = axis.scale else { return nil }
      (first, last) = (min(first, begin), max(last, end))
      longest = max(longest, Double(end) - Double(begin))
    }
    guard Double(last) - Double(first) <= 2 * longest, var common = axes.max(by: { $0.left < $1.left })
    else { return nil }
    common.scale = .time(begin: first, end: last)
    return common
  }

  /// Nil on an axis of terms, or if a line lacks its timestamp.
  func x(_ stamp: Stamp, shift: Int64) -> Double? {
    switch scale {
    case .time(let begin, let end): stamp.time.value.map { x($0.nanoseconds &+ shift, begin, end) }
    case .lines(let first, let last): x(Int64(stamp.position.line), Int64(first), Int64(last))
    case .terms: nil
    }
  }

  /// What the axis measures.
  func caption(_ clock: ClockWords, isShifted: Bool) -> String {
    switch scale {
    case .time(let begin, _):
      let clocks = "each server's own clock" + (isShifted ? ", some shifted by an estimate" : "")
      return (clock.date(WallTime(nanoseconds: begin)).map { $0 + ", " } ?? "") + clocks
    case .lines: return "no timestamps: the axis counts lines"
    case .terms: return "no timestamps: all terms have the same width"
    }
  }

  /// Round values with their labels.
  func ticks(_ clock: ClockWords) -> [(x: Double, label: String)] {
    switch scale {
    case .time(let begin, let end):
      let milliseconds: [Int64] = [1, 2, 5, 10, 20, 50, 100, 200, 500]
      let seconds: [Int64] = [
        1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600, 43_200, 86_400,
      ]
      let steps = milliseconds.map { $0 * 1_000_000 } + seconds.map { $0 * 1_000_000_000 }
      let (step, values) = Self.multiples(of: steps, from: begin, to: end)
      return values.map { value in
        let moment = WallTime(nanoseconds: value)
        let time = step < 1_000_000_000 ? clock.time(moment) : String(clock.time(moment).prefix(8))
        let isOfDays = step >= 7200 * 1_000_000_000
        return (x(value, begin, end), isOfDays ? String(clock.moment(moment).dropLast(7)) : time)
      }
    case .lines(let first, let last):
      let (begin, end) = (Int64(first), Int64(last))
      let steps: [Int64] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000]
      return Self.multiples(of: steps, from: begin, to: end).values.map { (x($0, begin, end), "line \($0)") }
    case .terms(let terms):
      return stride(from: 0, to: terms.count, by: terms.count / Int(Self.tickMaximum) + 1).map {
        (left + width * Double($0) / Double(terms.count), "term \(terms[$0])")
      }
    }
  }

  private func x(_ value: Int64, _ begin: Int64, _ end: Int64) -> Double {
    let share = Double(value &- begin) / max(Double(end &- begin), 1)
    return left + width * min(max(share, 0), 1)
  }

  /// The multiples in a range of the first step that has few enough; beyond the steps, the last one is multiplied by ten.
  private static func multiples(of steps: [Int64], from begin: Int64, to end: Int64) -> (
    step: Int64, values: [Int64]
  ) {
    let length = end / tickMaximum - begin / tickMaximum
    var step = steps.first { $0 >= length } ?? steps[steps.count - 1]
    while step < length, step < .max / 10 { step *= 10 }
    return (step, ((begin / step)...(end / step)).map { $0 * step }.filter { $0 >= begin && $0 <= end })
  }
}
