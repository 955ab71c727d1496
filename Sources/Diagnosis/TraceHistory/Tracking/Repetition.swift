package import TraceEvents

/// Counts similar lines, and keeps the first and the last.
package struct Repetition: Hashable, Sendable {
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
