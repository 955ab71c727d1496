package import TraceEvents

/// The period of an incident, which narrows the leaders, restarts and warnings that are reported.
///
/// It never affects a verdict.
package struct TimeWindow: Hashable, Sendable {
  /// One end of the window, in the time that reports show.
  package enum Bound: Hashable, Sendable {
    case moment(WallTime)
    /// Nanoseconds since midnight, on the day on which the trace reaches that time.
    case timeOfDay(Int64)

    /// Parses `07:00`, `07:00:43.2`, `2026-11-23`, `2026-11-23 07:00` or `2026-11-23T07:00:43Z`.
    package init?(_ text: String) {
      let parts = text.split(maxSplits: 1) { $0 == " " || $0 == "T" }
      guard let first = parts.first else { return nil }
      let hasDate = !first.contains(":")
      var time = String(hasDate ? parts.dropFirst().first ?? "00:00" : text[...])
      if time.count == 5 { time += ":00" }
      let date = hasDate ? first : "1970-01-01"
      guard let moment = WallTime(iso8601: "\(date)T\(time)") ?? WallTime(iso8601: "\(date)T\(time)Z") else {
        return nil
      }
      self = hasDate ? .moment(moment) : .timeOfDay(moment.nanoseconds)
    }
  }

  package var since: Bound?
  package var until: Bound?
  /// An end of the window as the time before the end of the logs, in place of its bound.
  package var sinceBeforeEnd: Duration?
  package var untilBeforeEnd: Duration?

  package init(since: Bound? = nil, until: Bound? = nil) {
    self.since = since
    self.until = until
  }

  /// The moments that the bounds stand for in a trace that covers a range of time.
  ///
  /// - Parameter lastLine: the time of the last line of any log, which may be later than the last event.
  package func period(in trace: ClosedRange<WallTime>?, lastLine: WallTime? = nil) -> Period {
    guard let last = [trace?.upperBound, lastLine].compactMap(\.self).max() else { return Period() }
    func resolve(_ bound: Bound?, _ beforeEnd: Duration?) -> WallTime? {
      if let beforeEnd { return last - beforeEnd }
      return bound.map { Self.moment($0, in: trace ?? last...last) }
    }
    let begin = resolve(since, sinceBeforeEnd)
    var end = resolve(until, untilBeforeEnd)
    // A window such as 23:50 to 00:10 spans midnight.
    if case .timeOfDay(let time)? = until, let begin {
      let sameDay = begin.midnight + .nanoseconds(time)
      let spansMidnight = sameDay < begin && (since != nil || sameDay + .day <= last)
      end = spansMidnight ? sameDay + .day : sameDay
    }
    return Period(since: begin, until: end)
  }

  /// A time of day is on the trace's first day, unless only the next day has it.
  private static func moment(_ bound: Bound, in trace: ClosedRange<WallTime>) -> WallTime {
    switch bound {
    case .moment(let moment): return moment
    case .timeOfDay(let time):
      let first = trace.lowerBound.midnight + .nanoseconds(time)
      let next = first + .day
      return first < trace.lowerBound && next <= trace.upperBound ? next : first
    }
  }

}

/// A time window with both ends resolved; an end that is nil is open.
package struct Period: Hashable, Sendable {
  package var since: WallTime?
  package var until: WallTime?

  package init(since: WallTime? = nil, until: WallTime? = nil) {
    self.since = since
    self.until = until
  }

  /// Whether both ends are open.
  package var isUnbounded: Bool { since == nil && until == nil }

  /// Whether the time from the earliest to the latest of some lines overlaps the period; true if they have no timestamps.
  package func overlaps(_ lines: [SourcePosition]) -> Bool {
    guard !isUnbounded, case let times = lines.compactMap(\.time), let first = times.min(),
      let last = times.max()
    else { return true }
    return last >= since ?? last && first <= until ?? first
  }
}
