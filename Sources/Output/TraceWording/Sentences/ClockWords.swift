package import TraceFormat

/// Timestamps as a report shows them: the time of day on each row, and the date above the rows.
package struct ClockWords: Sendable {
  /// The width of `07:00:43.240`.
  package static let timeWidth = 12

  private let isUTC: Bool

  package init(_ symbols: TraceSymbols) { isUTC = !symbols.hasLocalTimes }

  /// The time of day, cut to milliseconds as most logs print it.
  package func time(_ time: WallTime) -> String {
    // Adding 1000 and dropping the first digit pads to three digits; the modulo handles negative times.
    let milliseconds = String(
      1000 + (time.nanoseconds % 1_000_000_000 + 1_000_000_000) % 1_000_000_000 / 1_000_000)
    return time.iso8601.dropFirst(11).prefix(8) + "." + milliseconds.dropFirst()
  }

  /// The date with its zone; nil for a simulator's clock, which starts in 1970.
  ///
  /// Readers date a log without years in 2000, or in a year next to it if it crosses New Year, so these years are left out.
  package func date(_ time: WallTime) -> String? {
    let date = time.iso8601.prefix(10)
    guard !date.hasPrefix("1970") else { return nil }
    return hasYear(time) ? String(date) + (isUTC ? " UTC" : "") : String(date.dropFirst(5))
  }

  /// False for a simulator's clock, and for a log without years.
  func hasYear(_ time: WallTime) -> Bool {
    !["1970", "1999", "2000", "2001"].contains(time.iso8601.prefix(4))
  }

  /// The date, if there is one, and the time of day, without a zone.
  package func moment(_ moment: WallTime) -> String {
    let day = date(moment).map { $0.prefix { $0 != " " } + " " } ?? ""
    return day + time(moment)
  }
}
