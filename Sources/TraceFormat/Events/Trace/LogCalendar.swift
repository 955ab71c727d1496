/// The context for timestamps that lack a year, or whose order of day and month is ambiguous.
///
/// `nanoseconds(of:)` in TraceIO uses and updates it.
package struct LogCalendar: Sendable {
  /// The first time without a year; the others are placed in the year that is nearest to it.
  package var firstTimeWithoutYear: Int64?
  /// Whether `03/02/2026` is the third of February; nil until a date has shown it.
  package var isDayFirst: Bool?

  package init() {}
}
