import Testing
import TraceEvents
import TraceHistory

@Suite struct IntervalIndexTests {
  private static func interval(_ begin: Int64, _ end: Int64) -> Interval {
    Interval(WallTime(nanoseconds: begin), WallTime(nanoseconds: end))
  }

  /// Out of order, with one interval that contains others and one that begins before all times.
  private static let intervals = [(40, 42), (10, 10), (20, 35), (22, 23), (30, 31), (.min, 2), (10, 14)].map(
    interval)

  @Test(arguments: [Duration.zero, .nanoseconds(2)])
  func agreesWithALinearSearch(slack: Duration) {
    let index = IntervalIndex(Self.intervals.indices) { Self.intervals[$0] }
    for begin: Int64 in 0...50 {
      for period in (begin...50).map({ Self.interval(begin, $0) }) {
        let expected = Self.intervals.indices.filter { Self.intervals[$0].overlaps(period, slack: slack) }
        #expect(index.numbers(overlapping: period, slack: slack) == expected, "\(period)")
      }
    }
  }
}
