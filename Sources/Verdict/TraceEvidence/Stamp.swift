public import TraceCore

/// A line, and the time that its server's clock showed there.
public struct Stamp: Hashable, Sendable, BitwiseCopyable {
  public var position: SourcePosition
  public var time: Observed<WallTime>

  public init(position: SourcePosition, time: Observed<WallTime> = .unknown) {
    self.position = position
    self.time = time
  }

  @inline(__always)
  package init(_ event: borrowing TraceEvent) { self.init(position: event.position, time: event.time) }

  /// Nanoseconds from this line to a later one of the same server; unknown without timestamps or if the clock went back.
  package func duration(to later: Stamp) -> Observed<Int64> {
    guard let begin = time.value, let end = later.time.value, end >= begin else { return .unknown }
    let (difference, isOverflow) = end.nanoseconds.subtractingReportingOverflow(begin.nanoseconds)
    return isOverflow ? .unknown : .known(difference)
  }

  /// How much later than its time the line may have been written: many programs leave out fractions of the second.
  package var delayMaximum: Int64 {
    time.value.map { $0.nanoseconds % 1_000_000_000 == 0 ? 1_000_000_000 : 0 } ?? 0
  }

  /// The minimum and maximum time between this line and a later one of the same server.
  package func bounds(to later: Stamp) -> (lower: Observed<Int64>, upper: Observed<Int64>) {
    guard let begin = time.value, let end = later.time.value else { return (.unknown, .unknown) }
    let (difference, isOverflow) = end.nanoseconds.subtractingReportingOverflow(begin.nanoseconds)
    let longest = difference &+ later.delayMaximum
    guard !isOverflow, longest >= 0 else { return (.unknown, .unknown) }
    return (.known(max(0, difference &- delayMaximum)), .known(longest))
  }
}

/// A duration in nanoseconds between bounds, each known or not, by one server's clock.
public struct DurationBounds: Hashable, Sendable {
  public var lower: Observed<Int64>
  public var upper: Observed<Int64>
  public var clock: ServerID

  public init(lower: Observed<Int64> = .unknown, upper: Observed<Int64> = .unknown, clock: ServerID) {
    self.lower = lower
    self.upper = upper
    self.clock = clock
  }

  /// Whether either bound is known.
  public var isKnown: Bool { lower.isKnown || upper.isKnown }
}
