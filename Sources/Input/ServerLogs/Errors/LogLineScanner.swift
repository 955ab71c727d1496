import LoggedErrors
package import TraceCore
package import TraceIO

/// Finds the level, the time and the wording of each line of one log, without a mapping.
package struct LogLineScanner {
  private var calendar: LogCalendar
  private var years = MixedYears()
  private var recent = RecentFingerprints()
  private var hasCollectorTimes: Bool?

  /// - Parameters:
  ///   - calendar: the one that dated the log's events.
  ///   - firstTime: the time of the log's first event in nanoseconds, which decides whether times have a year.
  package init(calendar: LogCalendar, firstTime: Int64?, preview: LineReader) {
    self.calendar = calendar
    if let firstTime { _ = years.aligned(firstTime) }
    var (own, collected) = (0, 0)
    preview.forEachLine { text, origin in
      if LineHeader.timestamp(of: text) != nil { own += 1 }
      if origin.time != nil { collected += 1 }
      return max(own, collected) < 200
    }
    if collected > 0 { hasCollectorTimes = own * 4 < collected }
  }

  /// Examines the next line.
  ///
  /// Lines have the same `wording` if they differ only in numbers that name no server.
  package mutating func scan(_ line: Span<UInt8>, _ origin: LineOrigin) -> (
    level: LogLevel?, time: Int64?, wording: UInt64
  ) {
    let time = LineHeader.time(of: line, origin, hasCollectorTimes: hasCollectorTimes, calendar: &calendar)
    let words = recent.fingerprint(of: line.extracting(first: ErrorMessage.lengthMaximum))
    return (
      LineHeader(line)?.level, time.map { years.aligned($0.nanoseconds) }, words.form &* 31 &+ words.peers
    )
  }
}
