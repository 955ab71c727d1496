package import TraceEvents

/// Counts similar lines, keeps the first and the last, and decides whether they are more than a burst.
package struct Repetition: Hashable, Sendable {
  private static let countMinimum = 10
  /// Without timestamps, only a higher count distinguishes a fault from messages that were in flight.
  private static let untimedCountMinimum = 30

  package var count = 0
  @Compact package var first: Stamp
  @Compact package var last: Stamp

  init(_ stamp: Stamp) {
    first = stamp
    last = stamp
  }

  mutating func add(_ stamp: Stamp) {
    count += 1
    last = stamp
  }

  /// Whether it is worth reporting if progress never resumed.
  var isLasting: Bool {
    let isTimed = first.time.isKnown && last.time.isKnown
    return Self.isLasting(count: count, length: isTimed ? first.bounds(to: last).least ?? .zero : nil)
  }

  /// - Parameter length: nil without timestamps.
  static func isLasting(count: Int, length: Duration?) -> Bool {
    length.map { count >= countMinimum && $0 >= Thresholds.stall } ?? (count >= untimedCountMinimum)
  }

  /// Whether it is worth reporting even though progress resumed.
  var isLongAlthoughEnded: Bool {
    count >= Self.countMinimum && first.bounds(to: last).least.isAtLeast(Thresholds.settling)
  }

  /// Nil without timestamps.
  package var length: Duration? { first.duration(to: last) }

  package var lines: [SourcePosition] { [first.position, last.position].uniqued }

  package func duration(clock: ServerID) -> DurationBounds { DurationBounds(exactly: length, clock: clock) }
}

extension Repetition? {
  /// Counts a line, which begins the repetition if there is none yet.
  mutating func addOrBegin(_ stamp: Stamp) {
    var repetition = self ?? Repetition(stamp)
    repetition.add(stamp)
    self = repetition
  }
}

extension Array where Element: Hashable {
  /// The elements that a fact cites of a series, each once.
  package var firstAndLast: [Element] {
    guard let first, let last else { return [] }
    return first == last ? [first] : [first, last]
  }
}
