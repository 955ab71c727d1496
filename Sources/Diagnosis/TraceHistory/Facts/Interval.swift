package import TraceEvents

/// A period on the common clock of a group.
package struct Interval: Hashable, Sendable {
  package static var always: Interval { Interval(.distantPast, .distantFuture) }

  /// The one moment at which the rules place all lines of logs without any timestamp, so that these count as simultaneous.
  ///
  /// Its value is arbitrary, and no code tests for it. Whoever shows a time asks `Ledger.isDated`.
  package static var withoutClock: Interval { Interval(at: WallTime(nanoseconds: 0)) }

  package var begin: WallTime
  package var end: WallTime

  package init(_ begin: WallTime, _ end: WallTime) {
    self.begin = min(begin, end)
    self.end = max(begin, end)
  }

  package init(at moment: WallTime) {
    begin = moment
    end = moment
  }

  /// From the earliest of some times to the latest; nil if there are none.
  package init?(spanning times: [WallTime]) {
    guard let begin = times.min(), let end = times.max() else { return nil }
    self.init(begin, end)
  }

  package var length: Duration { end - begin }

  package func overlaps(_ other: Interval, slack: Duration = .zero) -> Bool {
    begin - other.end <= slack && other.begin - end <= slack
  }

  package func contains(_ time: WallTime, slack: Duration = .zero) -> Bool {
    overlaps(Interval(at: time), slack: slack)
  }

  /// Whether another period lies wholly within this one.
  package func contains(_ other: Interval, slack: Duration = .zero) -> Bool {
    other.begin >= begin - slack && other.end <= end + slack
  }

  package func union(_ other: Interval) -> Interval { Interval(min(begin, other.begin), max(end, other.end)) }
}
