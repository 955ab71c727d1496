/// Assigns times to events: the source's timestamps if it has any, otherwise the order of reading.
///
/// The first event decides, because the two kinds could not be distinguished in one diagram.
struct PerfettoClock {
  enum Source: String {
    case wallTime = "the servers' clocks (microseconds since 1970)"
    case logicalTicks = "logical ticks: the order in which events were read, a millisecond each"
  }

  /// Times are clamped to the years 1896 to 2116, so that differences cannot overflow.
  private static let times: ClosedRange<Int64> = -(1 << 61)...1 << 62

  private(set) var source: Source?
  private var tick: Int64 = 0
  /// The latest time of each server, which an event without a time inherits.
  private var latest: [ServerID: Int64] = [:]

  private let origin: Int64?

  /// - Parameter origin: the earliest time, if the trace is known to have timestamps.
  init(origin: Int64?) {
    self.origin = origin
    source = origin == nil ? nil : .wallTime
  }

  static func clamped(_ time: Int64) -> Int64 { max(times.lowerBound, min(times.upperBound, time)) }

  /// The event's time in nanoseconds.
  mutating func time(of event: TraceEvent) -> Int64 {
    tick += 1
    let source = self.source ?? (event.time.isKnown ? .wallTime : .logicalTicks)
    self.source = source
    switch source {
    case .logicalTicks: return tick * 1_000_000
    case .wallTime:
      let shown = event.time.value.map { Self.clamped($0.nanoseconds) }
      let time = max(shown ?? .min, latest[event.server] ?? .min)
      guard time > .min else { return latest.values.min() ?? origin ?? 0 }
      latest[event.server] = time
      return time
    }
  }

  /// The drawn duration of a message, in nanoseconds.
  var messageDuration: Int64 { source == .wallTime ? 1000 : 800_000 }
}
