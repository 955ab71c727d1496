import Testing
import TraceHistory

@Suite struct IntervalIndexTests {
  /// Out of order, with one interval that contains others and one that begins before all times.
  private static let intervals = [
    Interval(40, 42), Interval(10, 10), Interval(20, 35), Interval(22, 23), Interval(30, 31),
    Interval(.min, 2),
    Interval(10, 14),
  ]

  @Test(arguments: [0, 2] as [Int64])
  func agreesWithALinearSearch(slack: Int64) {
    let index = IntervalIndex(Self.intervals.indices) { Self.intervals[$0] }
    for begin: Int64 in 0...50 {
      for period in (begin...50).map({ Interval(begin, $0) }) {
        let expected = Self.intervals.indices.filter { Self.intervals[$0].overlaps(period, slack: slack) }
        #expect(index.numbers(overlapping: period, slack: slack) == expected, "\(period)")
      }
    }
  }
}
