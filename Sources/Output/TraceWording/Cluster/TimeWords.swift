import RaftTraceChecker
import TraceFormat

/// Times and ages as seen from the last line of the logs.
struct TimeWords {
  let clock: ClockWords
  /// Nil without timestamps.
  let end: WallTime?
  /// Whether the logs are so short that a time of day says more than an age.
  var isBrief = false
  /// Whether the lines are a paste, whose edges begin and end nothing.
  var isSample = false

  /// The date, the time of day and the zone: "2026-12-23 01:04:54 UTC".
  func full(_ time: WallTime) -> String {
    var parts = (clock.date(time) ?? "").split(separator: " ")
    parts.insert(clock.time(time).prefix(8), at: min(parts.count, 1))
    return parts.joined(separator: " ")
  }

  /// The time of day, with the date unless it is that of the last line.
  func moment(_ time: WallTime) -> String {
    let isLastDay = clock.date(time) == end.flatMap(clock.date)
    return String((isLastDay ? clock.time(time) : clock.moment(time)).prefix { $0 != "." })
  }

  /// The time from a moment to the last line in one unit, rounded down; nil if it is unknown or too short to state.
  func span(since time: WallTime?, isSpelledOut: Bool = false) -> String? {
    guard !isSample, let age = exactAge(of: time), age >= .seconds(isSpelledOut ? 2 : 1) else { return nil }
    let seconds = Int(age.components.seconds)
    let units = [(86_400, "days", "day"), (3600, "h", "hour"), (60, "min", "minute")]
    let (size, symbol, noun) = units.first { seconds >= 2 * $0.0 } ?? (1, "s", "second")
    return isSpelledOut
      ? Numerals.count(seconds / size, noun) : "\(Numerals.grouped(seconds / size)) \(symbol)"
  }

  /// "31 h ago"; empty without timestamps.
  func age(of time: WallTime?) -> String {
    if isBrief, let time { return moment(time) }
    guard exactAge(of: time) != nil else { return "" }
    return "\(span(since: time) ?? "<1 s") ago"
  }

  /// Nil if either time is unknown, or only one of them has a year.
  private func exactAge(of time: WallTime?) -> Duration? {
    guard let time, let end, clock.date(time)?.count == clock.date(end)?.count else { return nil }
    return end - time
  }
}
