import RaftTraceChecker
import TraceFormat

/// Converts the axis positions of a timeline to x coordinates.
///
/// If a few short incidents are hours or days apart, the quiet time between them is cut out, so that each keeps a readable width.
struct TimelineAxis {
  /// A part of the axis that is drawn to scale.
  struct Section {
    var range: ClosedRange<Int64>
    var left: Double
    var right: Double
  }

  private static let cutWidth = 18.0
  private static let cutMaximum = 8
  /// A shorter quiet time is never cut, in nanoseconds.
  private static let quietMinimum = 120e9
  /// The least distance between two ticks, in pixels.
  private static let tickDistance = 95.0
  private static let second: Int64 = 1_000_000_000
  private static let timeSteps =
    [1, 2, 5, 10, 20, 50, 100, 200, 500].map { $0 * second / 1000 }
    + [
      1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600, 43_200, 86_400, 172_800, 604_800,
    ]
    .map { $0 * second }

  let scale: TimelineScene.Scale
  private(set) var sections: [Section] = []

  var left: Double { sections[0].left }
  var right: Double { sections[sections.count - 1].right }

  var range: ClosedRange<Int64> {
    sections[0].range.lowerBound...sections[sections.count - 1].range.upperBound
  }

  /// One axis for scenes of the same scale.
  ///
  /// - Parameter marked: further positions that must not be cut out.
  init(_ scenes: [TimelineScene], marked: [Int64], left: Double, right: Double) {
    scale = scenes[0].scale
    let first = scenes.map(\.range.lowerBound).min() ?? 0
    let last = scenes.map(\.range.upperBound).max() ?? 0
    let begin = min(scenes.map { $0.focus ?? $0.range.lowerBound }.min() ?? 0, last)
    let rows = scenes.flatMap(\.rows)
    let bars = rows.flatMap(\.bars)
    let moments =
      ([begin, last] + marked + bars.flatMap { [$0.from, $0.to] } + rows.flatMap(\.pins).map(\.at))
      .filter((begin...last).contains).sorted()
    // The end of the logs is drawn to scale if every fault there is wide enough to be seen.
    let least = (Double(last) - Double(begin)) / 40
    let isReadable =
      scenes[0].focus != nil
      && bars.allSatisfy { bar in
        bar.to < begin || bar.style.state != nil && !bar.style.isTrouble
          || Double(bar.to) - Double(bar.from) >= least
      }
    var ranges = scale == .time && !isReadable ? Self.busyRanges(moments) : [begin...last]
    func length(_ range: ClosedRange<Int64>) -> Double {
      max(Double(range.upperBound) - Double(range.lowerBound), 1)
    }
    let total = ranges.map(length).reduce(0, +)
    ranges[0] = begin - Int64(min(Double(begin) - Double(first), total / 12))...ranges[0].upperBound
    // Every section has room for the label of one tick.
    let lengths = ranges.map { max(length($0), total / Double(max(2 * ranges.count, 9))) }
    let perUnit = (right - left - Self.cutWidth * Double(ranges.count - 1)) / lengths.reduce(0, +)
    var x = left
    for (range, length) in zip(ranges, lengths) {
      sections.append(Section(range: range, left: x, right: x + length * perUnit))
      x += length * perUnit + Self.cutWidth
    }
  }

  /// Whether the scenes have a time scale and overlap enough to share an axis.
  static func canShare(_ scenes: [TimelineScene]) -> Bool {
    let (firsts, lasts) = (
      scenes.map { Double($0.range.lowerBound) }, scenes.map { Double($0.range.upperBound) }
    )
    guard scenes.allSatisfy({ $0.scale == .time }), let first = firsts.min(), let last = lasts.max() else {
      return false
    }
    return last - first <= 2 * (zip(lasts, firsts).map(-).max() ?? 0)
  }

  func x(_ value: Int64) -> Double {
    let i = min(sections.partitioningIndex { $0.range.upperBound >= value }, sections.count - 1)
    let section = sections[i]
    let (first, last, from, to) =
      value < section.range.lowerBound && i > 0
      ? (sections[i - 1].range.upperBound, section.range.lowerBound, sections[i - 1].right, section.left)
      : (section.range.lowerBound, section.range.upperBound, section.left, section.right)
    let share = Double(Int128(value) - Int128(first)) / max(Double(Int128(last) - Int128(first)), 1)
    return from + (to - from) * min(max(share, 0), 1)
  }

  /// The places where time is cut out, with its length.
  var cuts: [(left: Double, right: Double, label: String)] {
    zip(sections, sections.dropFirst()).map {
      ($0.right, $1.left, DurationWords.whole($1.range.lowerBound &- $0.range.upperBound))
    }
  }

  /// Round values with their labels; a date is given where it changes.
  func ticks(_ clock: ClockWords) -> [(x: Double, label: String, date: String?)] {
    switch scale {
    case .time:
      var day = clock.date(WallTime(nanoseconds: sections[0].range.lowerBound))
      let isOneDay = day == clock.date(WallTime(nanoseconds: sections[sections.count - 1].range.upperBound))
      if !isOneDay { day = nil }
      return sections.flatMap { section in
        var (step, values) = Self.multiples(of: Self.timeSteps, in: section)
        if values.isEmpty { values = [section.range.lowerBound / 2 + section.range.upperBound / 2] }
        // The number of characters in "12:34:56.789", "12:34:56" or "12:34".
        let length = step < Self.second ? 12 : step < 60 * Self.second || sections.count > 1 ? 8 : 5
        return values.map { value in
          let moment = WallTime(nanoseconds: value)
          defer { day = clock.date(moment) }
          let date = clock.date(moment).flatMap { $0 == day ? nil : String($0.prefix { $0 != " " }) }
          return (x(value), String(clock.time(moment).prefix(length)), date)
        }
      }
    case .lines, .states:
      let steps: [Int64] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000]
      let values = Self.multiples(of: steps, in: sections[0]).values
      let unit = scale == .states ? "state" : "line"
      return values.filter { $0 < sections[0].range.upperBound }.map { (x($0), "\(unit) \($0)", nil) }
    case .terms(let terms):
      return stride(from: 0, to: terms.count, by: terms.count / 9 + 1).map {
        (x(Int64($0) * TimelineScene.termWidth), "term \(terms[$0])", nil)
      }
    }
  }

  /// Cuts out the longest quiet times and returns the rest; each cut is longer than the rest in total.
  private static func busyRanges(_ moments: [Int64]) -> [ClosedRange<Int64>] {
    func length(_ gap: Int) -> Double { Double(moments[gap + 1]) - Double(moments[gap]) }
    let gaps = moments.indices.dropLast().filter { length($0) >= quietMinimum }.sorted {
      length($0) > length($1)
    }
    var rest = Double(moments[moments.count - 1]) - Double(moments[0])
    var (count, busy) = (0, rest)
    for (i, gap) in gaps.prefix(cutMaximum).enumerated() {
      rest -= length(gap)
      if length(gap) > rest { (count, busy) = (i + 1, rest) }
    }
    let margin = Int64(max(busy / Double(4 * (count + 1)), 2e9))
    var first = moments[0]
    var ranges: [ClosedRange<Int64>] = []
    for gap in gaps.prefix(count).sorted() {
      ranges.append(first...moments[gap] + margin)
      first = moments[gap + 1] - margin
    }
    return ranges + [first...moments[moments.count - 1]]
  }

  /// The multiples of the first step whose labels have room; beyond the steps, the last one is doubled.
  private static func multiples(of steps: [Int64], in section: Section) -> (step: Int64, values: [Int64]) {
    let (begin, end) = (section.range.lowerBound, section.range.upperBound)
    let least = (Double(end) - Double(begin)) * tickDistance / max(section.right - section.left, 1)
    var step = steps.first { Double($0) >= least } ?? steps[steps.count - 1]
    while Double(step) < least, step < .max / 2 { step *= 2 }
    return (step, ((begin / step)...(end / step)).map { $0 * step }.filter(section.range.contains))
  }
}
