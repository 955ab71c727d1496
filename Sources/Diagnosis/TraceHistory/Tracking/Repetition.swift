package import TraceCore

/// Counts how often something recurred without progress, and decides whether that is more than a burst.
package struct Repetition {
  private static let countMinimum = 10
  /// Without timestamps, only a higher count distinguishes a fault from messages that were in flight.
  private static let untimedCountMinimum = 30

  package private(set) var count = 0
  let first: Stamp
  private(set) var last: Stamp

  init(_ stamp: Stamp) { (first, last) = (stamp, stamp) }

  mutating func add(_ stamp: Stamp) {
    count += 1
    last = stamp
  }

  /// Whether it is worth reporting if progress never resumed.
  var isLasting: Bool {
    guard count >= Self.countMinimum else { return false }
    guard first.time.isKnown, last.time.isKnown else { return count >= Self.untimedCountMinimum }
    return first.bounds(to: last).lower.value ?? 0 >= Thresholds.stall
  }

  /// Whether it is worth reporting even though progress resumed.
  var isLongAlthoughEnded: Bool {
    count >= Self.countMinimum && first.bounds(to: last).lower.value ?? 0 >= Thresholds.settling
  }

  package var lines: [SourcePosition] { [first.position, last.position].uniqued }

  package func duration(clock: ServerID) -> DurationBounds {
    DurationBounds(exactly: first.duration(to: last), clock: clock)
  }
}
