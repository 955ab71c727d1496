import ArgumentParser
import RaftTraceChecker
import TraceFormat

/// The period of an incident, shared by `check`, `stats`, `render` and `view`.
struct WindowOptions: ParsableArguments {
  /// One end of the period.
  enum Time {
    case bound(TimeWindow.Bound)
    /// Nanoseconds before the end of the logs.
    case beforeEnd(Int64)
  }

  @Option(
    help: ArgumentHelp(
      "Start at 07:00, or 1h before the logs end. Give a time as the report prints it, such as 07:00:43 or '2026-11-23 07:00', or a duration, such as 90s, 15m, 1h30m or 2d.",
      valueName: "time"), transform: time)
  var since: Time?

  @Option(
    help: ArgumentHelp("Stop at 07:05, or 10m before the logs end.", valueName: "time"), transform: time)
  var until: Time?

  private var window: TimeWindow {
    var window = TimeWindow()
    if case .bound(let bound)? = since { window.since = bound }
    if case .bound(let bound)? = until { window.until = bound }
    if case .beforeEnd(let length)? = since { window.sinceBeforeEnd = .nanoseconds(length) }
    if case .beforeEnd(let length)? = until { window.untilBeforeEnd = .nanoseconds(length) }
    return window
  }

  /// The options for statistics that cover this period.
  var statistics: StatisticsOptions {
    var options = StatisticsOptions()
    options.window = window
    return options
  }

  private static var reversed: ValidationError { ValidationError("--until is earlier than --since.") }

  func validate() throws {
    switch (since, until) {
    case (.bound(.moment(let begin))?, .bound(.moment(let end))?) where end < begin: throw Self.reversed
    case (.beforeEnd(let begin)?, .beforeEnd(let end)?) where end > begin: throw Self.reversed
    default: break
    }
  }

  /// Throws if a duration could not be applied to a trace; for a time, it only prints a notice.
  func requireApplied(by statistics: StatisticsReport?) throws { try requireApplied(statistics?.period) }

  func requireApplied(_ period: Period?, to trace: String = "the trace") throws {
    guard let period, since != nil || until != nil else { return }
    if window.sinceBeforeEnd == nil, window.untilBeforeEnd == nil {
      guard period.isUnbounded else { return }
      return Console.say("raft-trace: --since and --until were ignored, because \(trace) has no timestamps")
    }
    guard !period.isUnbounded else {
      throw ValidationError(
        "--since and --until cannot count back from the end, because \(trace) has no timestamps.")
    }
    if let begin = period.since, let end = period.until, end < begin { throw Self.reversed }
  }

  private static func time(_ text: String) throws -> Time {
    if let length = duration(text) { return .beforeEnd(length) }
    guard let bound = bound(text) else {
      throw ValidationError(
        "expected a time such as 07:00, 07:00:43.2, '2026-11-23 07:00' or 2026-11-23T07:00:43Z, or a duration such as 90s, 15m, 1h or 2d"
      )
    }
    return .bound(bound)
  }

  /// A time as a report or a log prints it.
  ///
  /// - Parameter needsYear: false if the caller supplies the year of a date that has none.
  static func bound(_ text: String, needsYear: Bool = true) -> TimeWindow.Bound? {
    TimeWindow.Bound(text) ?? bound(asInLog: Array(text.utf8), needsYear: needsYear)
  }

  private static let units: [Substring: Double] = ["ms": 1e6, "s": 1e9, "m": 6e10, "h": 3.6e12, "d": 8.64e13]

  /// The nanoseconds of `90s`, `1.5h` or `1h30m`; more than a century is as good as a century.
  private static func duration(_ text: String) -> Int64? {
    var rest = text[...]
    var total = 0.0
    repeat {
      let number = rest.prefix { $0.isNumber || $0 == "." }
      let unit = rest.dropFirst(number.count).prefix { $0.isLetter }
      guard let count = Double(number), let length = units[unit] else { return nil }
      total += count * length
      rest = rest.dropFirst(number.count + unit.count)
    } while !rest.isEmpty
    return Int64(min(total, 3.2e18).rounded())
  }

  /// A timestamp that was copied from a log, in any spelling whose meaning is certain.
  private static func bound(asInLog text: [UInt8], needsYear: Bool) -> TimeWindow.Bound? {
    guard let time = Timestamp.read(text.span), time.end == text.count, !time.isAmbiguous else { return nil }
    if time.hasYear || time.hasDate && !needsYear { return .moment(WallTime(nanoseconds: time.nanoseconds)) }
    return time.hasDate ? nil : .timeOfDay(time.nanoseconds)
  }
}
