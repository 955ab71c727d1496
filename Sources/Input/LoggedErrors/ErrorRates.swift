package import TraceEvents

/// Counts one server's warnings, errors and slow operations over time, in a bounded number of periods.
///
/// Only periods with a line are stored, so a wrong timestamp costs one period.
package struct ErrorRates: Sendable {
  package struct Counts: Sendable {
    package private(set) var warnings = 0
    package private(set) var errors = 0
    package private(set) var slowDisk = SlowOperations()
    package private(set) var slowRequests = SlowOperations()

    fileprivate mutating func add(_ level: LogLevel, _ measure: Cause.Measure?, duration: Duration?) {
      if level >= .error { errors += 1 } else if level == .warning { warnings += 1 }
      if measure == .disk {
        slowDisk.add(duration)
      } else if measure == .request {
        slowRequests.add(duration)
      }
    }

    fileprivate mutating func add(_ other: Counts) {
      warnings = warnings + other.warnings
      errors = errors + other.errors
      slowDisk.add(other.slowDisk)
      slowRequests.add(other.slowRequests)
    }
  }

  package struct SlowOperations: Sendable {
    package private(set) var count = 0
    /// The durations of those whose lines state one.
    package private(set) var durations = Durations()

    fileprivate mutating func add(_ duration: Duration?) {
      count += 1
      if let duration { durations.add(duration) }
    }

    fileprivate mutating func add(_ other: SlowOperations) {
      count += other.count
      durations.add(other.durations)
    }
  }

  package static let hour: Int64 = 3_600_000_000_000
  /// Each divides the next, in seconds; further widths double.
  private static let widths: [Int64] = [1, 5, 15, 60, 300, 900, 3600, 21_600, 86_400]
  private static let periodMaximum = 1024

  /// The length of a period, in nanoseconds.
  package private(set) var width: Int64 = 1_000_000_000
  /// By the start of the period, in nanoseconds since 1970.
  private var counts: [Int64: Counts] = [:]

  package init() {}

  /// The periods that have a line, in order.
  package var periods: [(start: Int64, counts: Counts)] {
    counts.map { ($0.key, $0.value) }.sorted { $0.start < $1.start }
  }

  package mutating func add(_ level: LogLevel, _ measure: Cause.Measure?, duration: Duration?, at time: Int64)
  {
    counts[start(of: time), default: Counts()].add(level, measure, duration: duration)
    if counts.count > Self.periodMaximum { limitPeriods() }
  }

  package mutating func add(_ other: ErrorRates) {
    self = widened(to: other.width)
    for (time, more) in other.counts { counts[start(of: time), default: Counts()].add(more) }
    limitPeriods()
  }

  /// The same counts in periods of at least a length, which is a multiple of the present one.
  package func widened(to nanoseconds: Int64) -> ErrorRates {
    guard nanoseconds > width else { return self }
    var rates = ErrorRates()
    rates.width = nanoseconds
    for (time, more) in counts { rates.counts[rates.start(of: time), default: Counts()].add(more) }
    return rates
  }

  private mutating func limitPeriods() {
    while counts.count > Self.periodMaximum {
      self = widened(to: Self.widths.map { $0 * 1_000_000_000 }.first { $0 > width } ?? width * 2)
    }
  }

  private func start(of time: Int64) -> Int64 { time - time % width }
}
