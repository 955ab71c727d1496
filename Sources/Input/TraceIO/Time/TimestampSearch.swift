import TraceEvents

/// Finds a log line's own timestamp among the numbers, addresses and IDs near its start.
enum TimestampSearch {
  static func first(in line: Span<UInt8>, limit: Int) -> Timestamp? {
    var position = 0
    while position < min(limit, line.count) {
      let start = position
      let byte = line[position]
      if byte.isDigit {
        position = line.skipping(from: start, while: \.isDigit)
        if mayBeginTime(digitCount: position - start), let time = fromDigit(line, at: start) { return time }
      } else if byte.isLetter {
        position = line.skipping(from: start, while: \.isLetter)
        // The name of a month or a weekday is capitalized and has three to nine letters.
        let mayBeName = byte < UInt8(ascii: "a") && 3...9 ~= position - start
        if mayBeName, line.byte(position).is(" ") || line.byte(position).is(","),
          let time = Timestamp.read(line, at: start), isWhole(time, in: line)
        {
          return time
        }
      } else {
        position += 1
      }
    }
    return nil
  }

  /// Whether a date, a clock or a Unix time has this many leading digits; most process IDs have not.
  private static func mayBeginTime(digitCount: Int) -> Bool {
    switch digitCount {
    case 1, 2, 4, 6, 8, 10, 13, 14, 16, 19: true
    default: false
    }
  }

  private static func fromDigit(_ line: Span<UInt8>, at start: Int) -> Timestamp? {
    guard let time = Timestamp.read(line, at: start), isWhole(time, in: line) else { return nil }
    let before = line.byte(start - 1)
    let after = line.byte(time.end)
    let beginsWord = !before.isLetter || endsColour(line, at: start)
    let endsWord = !after.isLetter && !after.isDigit
    switch time.spelling {
    case .iso: return time
    case .glog:
      // glog puts one capital for the level directly before the date, as in `I1123`.
      return beginsWord || before < UInt8(ascii: "a") && !line.byte(start - 2).isLetter ? time : nil
    case .syslog, .monthFirst, .weekdayFirst, .numeric: return beginsWord ? time : nil
    case .timeOfDay:
      // MAC and IPv6 addresses have such groups of digits too.
      let isInAddress = before.is(":") || after.is(":") && line.byte(time.end + 1) > UInt8(ascii: " ")
      return beginsWord && endsWord && !isInAddress ? time : nil
    case .unix(let unit):
      guard beginsWord, endsWord else { return nil }
      return followsTimeKey(line, at: start) || isInHeader(line, start, time, unit) ? time : nil
    }
  }

  /// Whether a timestamp has seconds, or is a full date whose seconds were not cut off with the end of the line.
  private static func isWhole(_ time: Timestamp, in line: Span<UInt8>) -> Bool {
    time.hasSeconds || time.hasYear && time.end < line.count && !line[time.end].is(":")
  }

  /// Whether `ESC [ digits m` ends at an offset.
  private static func endsColour(_ line: Span<UInt8>, at end: Int) -> Bool {
    line.byte(end - 1).is("m")
      && line.byte(line.skippingBack(from: end - 1) { $0.isDigit || $0.is(";") } - 1).is("[")
  }

  /// Whether a value follows `"ts":`, `time=` or a similar key, but not `commit_ts=`.
  private static func followsTimeKey(_ line: Span<UInt8>, at start: Int) -> Bool {
    let sign = line.skippingBack(from: start) { $0.is(" ") || $0.is("\"") || $0.is("\\") } - 1
    guard line.byte(sign).is(":") || line.byte(sign).is("=") else { return false }
    let end = line.skippingBack(from: sign) { $0.is("\"") || $0.is("\\") }
    let key = line.skippingBack(from: end) {
      $0.isLetter || $0.isDigit || $0.is("_") || $0.is("-") || $0.is(".")
    }
    let name = line.extracting(line.skipping(from: key) { $0.is("_") }..<end)
    return timeKeys.contains { name.count == $0.utf8CodeUnitCount && name.matchesIgnoringCase($0) }
  }

  /// Whether a Unix time is the first word of its line, or follows one tag in capitals such as a level.
  ///
  /// Seconds with a fraction cannot be an ID, so they may follow a few words of any kind.
  private static func isInHeader(_ line: Span<UInt8>, _ start: Int, _ time: Timestamp, _ unit: Timestamp.Unit)
    -> Bool
  {
    guard start <= headerLength, plausibleTimes.contains(time.nanoseconds) else { return false }
    func isMark(_ byte: UInt8) -> Bool { byte.isWhiteSpace || byte.is("[") || byte.is("]") || byte.is("|") }
    let first = line.skipping(from: 0) { isMark($0) || $0.is("\"") || $0.is("(") || $0.is("<") }
    if first == start { return true }
    let endOfTag = line.skippingBack(from: start, while: isMark)
    guard endOfTag < start else { return false }
    if unit == .seconds { return line.skipping(from: start, while: \.isDigit) < time.end }
    return line.skipping(from: first) { $0.isLetter && $0 < UInt8(ascii: "a") } == endOfTag
      && !nouns.contains { line.matches($0, at: endOfTag - $0.utf8CodeUnitCount) }
  }

  private static let headerLength = 32
  /// From 2010 to 2049.
  private static let plausibleTimes: Range<Int64> = 1_262_304_000_000_000_000..<2_524_608_000_000_000_000
  private static let timeKeys: [StaticString] = [
    "ts", "t", "time", "timestamp", "date", "datetime", "asctime", "created", "timemillis", "eventtime",
    "tsns",
    "timeunixnano", "realtime_timestamp",
  ]
  /// Tags that say what the number after them is.
  private static let nouns: [StaticString] = [
    "ID", "INDEX", "TERM", "NODE", "SERVER", "PEER", "MEMBER", "LEADER",
  ]
}
