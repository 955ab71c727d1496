package import TraceEvents

/// Completes timestamps from the others of their input.
extension LogCalendar {
  /// The time of a timestamp, with day and month in the input's order and continuous over New Year.
  package mutating func nanoseconds(of time: Timestamp) -> Int64 {
    if let order = time.interpretations.onlyOrder { isDayFirst = order == .dayFirst }
    let nanoseconds =
      isDayFirst.flatMap { time.nanoseconds(in: $0 ? .dayFirst : .monthFirst) } ?? time.nanoseconds
    return time.hasYear ? nanoseconds : placing(nanoseconds)
  }

  /// Moves a time that was dated in 2000 for lack of a year to 2001 or 1999 if it is on the other side of New Year.
  package mutating func placing(_ time: Int64) -> Int64 {
    guard Self.year2000.contains(time) else { return time }
    let first = firstTimeWithoutYear ?? time
    firstTimeWithoutYear = first
    // Times more often follow the first one than precede it, so the year reaches 183 days back and 275 ahead.
    if first - time > 183 * Timestamp.day {
      return time + (time < Timestamp.leapDay.upperBound ? 366 : 365) * Timestamp.day
    }
    return time - first > 275 * Timestamp.day ? time - 366 * Timestamp.day : time
  }

  /// Finds the order of day and month in the first lines of a file, before any of its times is read.
  ///
  /// A date such as `23/11/2026` decides. Without one, the order that makes the lines span less time is taken.
  package mutating func learnDateOrder(from prefix: [UInt8]) {
    var start = 0
    var plainLines = 0
    var first: Timestamp?
    while start < prefix.count, first != nil || plainLines < Self.plainLineMaximum {
      let end = prefix.span.offset(of: "\n", from: start) ?? prefix.count
      defer { start = end + 1 }
      guard let time = Timestamp.first(in: prefix.span.extracting(start..<end), limit: Self.searchLength),
        time.interpretations != DateInterpretations()
      else {
        plainLines += 1
        continue
      }
      if let order = time.interpretations.onlyOrder {
        isDayFirst = order == .dayFirst
        return
      }
      let earlier = first ?? time
      first = earlier
      guard time.interpretations.yearFirst == nil, earlier.interpretations.yearFirst == nil else { continue }
      func span(_ order: DateOrder) -> Int64 {
        abs((time.nanoseconds(in: order) ?? 0) - (earlier.nanoseconds(in: order) ?? 0))
      }
      if span(.dayFirst) != span(.monthFirst) { isDayFirst = span(.dayFirst) < span(.monthFirst) }
    }
  }

  /// The year in which timestamps without one are dated; the bounds count days since 1970.
  private static let year2000 = 10_957 * Timestamp.day..<11_323 * Timestamp.day
  /// The search ends if this many lines at the start have no date whose order is open.
  private static let plainLineMaximum = 20
  private static let searchLength = 1024
}
