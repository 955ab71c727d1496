/// A line, and the time that its server's clock showed there.
package struct Stamp: Hashable, Sendable, BitwiseCopyable {
  package var position: SourcePosition
  package var time: Observed<WallTime>

  package init(position: SourcePosition, time: Observed<WallTime> = .unknown) {
    self.position = position
    self.time = time
  }

  @inline(__always)
  package init(_ event: borrowing TraceEvent) { self.init(position: event.position, time: event.time) }

  /// The time from this line to a later one of the same server; nil without timestamps or if the clock went back.
  package func duration(to later: Stamp) -> Duration? {
    guard let begin = time.value, let end = later.time.value, end >= begin else { return nil }
    // A difference that had to be clamped comes from a damaged timestamp.
    let difference = end - begin
    return difference < .unbounded ? difference : nil
  }

  /// How much later than its time the line may have been written: many programs leave out fractions of the second.
  package var delayMaximum: Duration { time.value?.isWholeSecond == true ? .seconds(1) : .zero }

  /// The minimum and maximum time between this line and a later one of the same server.
  package func bounds(to later: Stamp) -> (least: Duration?, most: Duration?) {
    guard let begin = time.value, let end = later.time.value, case let difference = end - begin,
      case let longest = difference + later.delayMaximum, longest >= .zero, longest < .unbounded
    else { return (nil, nil) }
    return (max(.zero, difference - delayMaximum), longest)
  }
}

/// A duration in nanoseconds between bounds, each known or not, by one server's clock.
package struct DurationBounds: Hashable, Sendable {
  package var lower: Observed<Int64>
  package var upper: Observed<Int64>
  package var clock: ServerID

  package init(lower: Observed<Int64> = .unknown, upper: Observed<Int64> = .unknown, clock: ServerID) {
    self.lower = lower
    self.upper = upper
    self.clock = clock
  }

  /// Whether either bound is known.
  package var isKnown: Bool { lower.isKnown || upper.isKnown }
}

extension DurationBounds {
  package init(least: Duration?, most: Duration? = nil, clock: ServerID) {
    self.init(lower: Observed(least?.nanoseconds), upper: Observed(most?.nanoseconds), clock: clock)
  }

  package init(exactly duration: Duration?, clock: ServerID) {
    self.init(least: duration, most: duration, clock: clock)
  }

  /// The lower bound as a `Duration`.
  package var least: Duration? {
    get { lower.value.map(Duration.nanoseconds) }
    set { lower = Observed(newValue?.nanoseconds) }
  }

  /// The upper bound as a `Duration`.
  package var most: Duration? {
    get { upper.value.map(Duration.nanoseconds) }
    set { upper = Observed(newValue?.nanoseconds) }
  }
}
