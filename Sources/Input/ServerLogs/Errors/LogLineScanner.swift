import LoggedErrors
package import TraceEvents
package import TraceIO

/// Finds the level, the time and the wording of each line of one log, without a mapping.
package struct LogLineScanner {
  private var calendar: LogCalendar
  private var years = MixedYears()
  private var shapes = RecentShapes<(level: LogLevel?, start: Int, wording: ErrorWords.Wording)>()
  private var hasCollectorTimes: Bool?

  /// - Parameters:
  ///   - calendar: the one that dated the log's events.
  ///   - firstTime: the time of the log's first event in nanoseconds, which decides whether times have a year.
  package init(calendar: LogCalendar, firstTime: Int64?, preview: LineReader) {
    self.calendar = calendar
    if let firstTime { _ = years.aligned(firstTime) }
    var own = 0
    var collected = 0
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
    let shape = shapes.value(for: line) {
      (
        LineHeader(line)?.level, LineHeader.Stamp.start(of: line),
        ErrorWords.wording(of: line.extracting(first: ErrorMessage.lengthMaximum))
      )
    }
    let level = shape.level
    let stamp = LineHeader.Stamp(line, start: shape.start)
    // An indented line continues a message or a banner, such as `   Version: Vault v2.0.1, built 2025-12-29T22:48:47Z`.
    let isIndented = level == nil && hasCollectorTimes != true && Self.isIndentedText(line)
    let time =
      isIndented
      ? nil
      : LineHeader.time(
        of: line, stamp: stamp, origin, hasCollectorTimes: hasCollectorTimes, calendar: &calendar)
    let words = shape.wording.fingerprint(of: line)
    return (level, time.map { years.aligned($0.nanoseconds) }, words.form &* 31 &+ words.peers)
  }

  private static func isIndentedText(_ line: Span<UInt8>) -> Bool {
    let start = line.skipping(from: 0) { $0.is(" ") || $0.is("\t") }
    return start > 1 && line.byte(start).isLetter
  }

  /// The offset at which the message of a line begins, after its time, its level and where it was logged.
  ///
  /// A fatal level is part of the message, because it says more than "error".
  package static func startOfMessage(in line: [UInt8]) -> Int {
    // Without a level, nothing shows that brackets are the logger's.
    guard let header = LineHeader(line.span) else {
      return LineHeader.startOfMessage(in: line, after: 0, skipsTags: false)
    }
    let afterTime = LineHeader.startOfMessage(in: line, after: 0)
    let word = line.span.skippingBack(from: header.end) { $0.isLetter }
    // A level that follows plain words is part of the message.
    let before = line[min(afterTime, word)..<word].split(separator: UInt8(ascii: " "))
    guard !before.contains(where: { $0.count > 2 && $0.allSatisfy { $0.isLetter && !$0.isCapital } }) else {
      return afterTime
    }
    guard header.level != .fatal else { return word > 0 && line[word - 1].is("[") ? word - 1 : word }
    let hasTime = Timestamp.first(in: line.span.extracting(first: word), limit: 64) != nil
    return LineHeader.startOfMessage(in: line, after: header.end, skipsTimes: !hasTime)
  }
}
