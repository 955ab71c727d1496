import ArgumentParser
import RaftTraceChecker
import TraceFormat

/// The period of an incident, shared by `check`, `stats`, `render` and `view`.
struct WindowOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Show what happened from this time on, as the report prints it: 07:00:43 or '2026-11-23 07:00'.",
      valueName: "time"), transform: bound)
  var since: TimeWindow.Bound?

  @Option(help: ArgumentHelp("Show what happened only up to this time.", valueName: "time"), transform: bound)
  var until: TimeWindow.Bound?

  /// The options for statistics that cover this period.
  var statistics: StatisticsOptions {
    var options = StatisticsOptions()
    options.window = TimeWindow(since: since, until: until)
    return options
  }

  func validate() throws {
    if case .moment(let begin)? = since, case .moment(let end)? = until, end < begin {
      throw ValidationError("--until is earlier than --since.")
    }
  }

  /// Prints a notice if `--since` or `--until` was given but could not be applied.
  func noteIfIgnored(by statistics: StatisticsReport?) {
    guard since != nil || until != nil, statistics?.period.isUnbounded == true else { return }
    Console.say("raft-trace: --since and --until were ignored, because the trace has no timestamps")
  }

  private static func bound(_ text: String) throws -> TimeWindow.Bound {
    guard let bound = TimeWindow.Bound(text) ?? bound(asInLog: Array(text.utf8)) else {
      throw ValidationError(
        "expected a time such as 07:00, 07:00:43.2, '2026-11-23 07:00' or 2026-11-23T07:00:43Z")
    }
    return bound
  }

  /// A timestamp that was copied from a log, in any spelling whose meaning is certain.
  private static func bound(asInLog text: [UInt8]) -> TimeWindow.Bound? {
    guard let time = Timestamp.read(text.span), time.end == text.count, !time.isAmbiguous else { return nil }
    if time.hasYear { return .moment(WallTime(nanoseconds: time.nanoseconds)) }
    return time.hasDate ? nil : .timeOfDay(time.nanoseconds)
  }
}
