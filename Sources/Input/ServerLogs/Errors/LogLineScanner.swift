package import LoggedErrors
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
      if ErrorLog.timestamp(of: text) != nil { own += 1 }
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
    let time = Self.time(of: line, origin, hasCollectorTimes: hasCollectorTimes, calendar: &calendar)
    let words = recent.fingerprint(of: line.extracting(first: ErrorMessage.lengthMaximum))
    return (
      LineLevel(line)?.level, time.map { years.aligned($0.nanoseconds) }, words.form &* 31 &+ words.peers
    )
  }

  /// The time of a line, and whether it lacks a zone.
  ///
  /// - Parameter hasCollectorTimes: whether the log's events use a collector's clock; nil if that is not known.
  static func time(
    of bytes: Span<UInt8>, _ origin: LineOrigin, hasCollectorTimes: Bool?, calendar: inout LogCalendar
  ) -> (nanoseconds: Int64, isLocal: Bool)? {
    let start = bytes.byte(0).is("{") ? 0 : LineEnvelope.contents(of: bytes)?.lowerBound ?? 0
    let own = ErrorLog.timestamp(of: bytes.extracting(start...))
    if hasCollectorTimes == true || own == nil && hasCollectorTimes == nil {
      let outer =
        origin.time ?? (start == 0 ? nil : LineEnvelope.time(of: bytes).map { Int64(bitPattern: $0) })
      if let outer { return (calendar.placing(outer), false) }
    }
    // Brackets at the start may hold the program's own timestamp.
    let time = own ?? (start > 0 && bytes[0] == UInt8(ascii: "[") ? ErrorLog.timestamp(of: bytes) : nil)
    return time.map { (calendar.nanoseconds(of: $0), !$0.hasZone) }
  }
}
