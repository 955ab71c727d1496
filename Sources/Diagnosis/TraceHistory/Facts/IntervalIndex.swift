import TraceEvents

/// Numbered intervals, among which binary search finds those that overlap a period.
package struct IntervalIndex {
  private struct Entry {
    let number: Int
    let interval: Interval
    /// The latest end of this entry and those before it.
    var latestEnd: WallTime
  }

  /// Sorted by their beginnings.
  private var entries: [Entry]

  /// - Parameter interval: the interval with a number; nil to leave that number out.
  package init(_ numbers: some Sequence<Int>, interval: (Int) -> Interval?) {
    entries = numbers.compactMap { number in
      interval(number).map { Entry(number: number, interval: $0, latestEnd: $0.end) }
    }
    entries.sort { $0.interval.begin < $1.interval.begin }
    for i in entries.indices.dropFirst() {
      entries[i].latestEnd = max(entries[i].latestEnd, entries[i - 1].latestEnd)
    }
  }

  /// The numbers whose intervals overlap a period, in ascending order.
  package func numbers(overlapping period: Interval, slack: Duration) -> [Int] {
    let start = entries.partitioningIndex {
      Interval(.distantPast, $0.latestEnd).overlaps(period, slack: slack)
    }
    let end = entries.partitioningIndex {
      !Interval($0.interval.begin, .distantFuture).overlaps(period, slack: slack)
    }
    return entries[start..<max(start, end)].lazy.filter { $0.interval.overlaps(period, slack: slack) }
      .map(\.number).sorted()
  }
}
