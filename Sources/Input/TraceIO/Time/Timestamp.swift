package import TraceEvents

/// A point in time, read from any of the spellings that loggers and exports commonly use.
///
/// Documentation/Inputs.md has examples. A time without a zone is treated as UTC. One without a year is dated
/// in 2000, a leap year, and one without a date on 1970-01-01; reports omit those parts. Compare two
/// timestamps with `distance(to:)`.
package struct Timestamp: Equatable, Sendable {
  /// How a timestamp was written.
  package enum Spelling: Equatable, Sendable {
    /// `2026-11-23T06:55:54.1Z`, `2026/11/23 06:55:54`.
    case iso
    /// glog's `1123 06:55:54.1`, also with a year of two or four digits.
    case glog
    /// `Nov 23 06:55:54`.
    case syslog
    /// Any other date that begins with the name of a month, such as Kibana's `Nov 23, 2026 @ 06:55:54.100`.
    case monthFirst
    /// `Mon 2026-11-23 06:55:54 UTC`, `Mon, 23 Nov 2026 06:55:54 GMT`.
    case weekdayFirst
    /// Any other date that begins with a digit, such as `11/23/2026 6:55:54 AM`.
    case numeric
    case timeOfDay
    case unix(Unit)
  }

  /// What a Unix time counts.
  package enum Unit: String, Sendable {
    case seconds, milliseconds, microseconds, nanoseconds

    /// The number of decimal digits from this unit down to nanoseconds.
    var decimals: Int {
      switch self {
      case .seconds: 9
      case .milliseconds: 6
      case .microseconds: 3
      case .nanoseconds: 0
      }
    }
  }

  /// Nanoseconds since 1970.
  package var nanoseconds: Int64
  /// The offset after the last byte of the text.
  package var end: Int
  package var spelling: Spelling
  package var hasDate = true
  package var hasYear = true
  package var hasSeconds = true
  /// Whether the offset from UTC is certain.
  package var hasZone = true
  /// The offset from UTC that was written, in minutes.
  package var zoneMinutes: Int16 = 0
  var interpretations = DateInterpretations()

  /// The offset from UTC in minutes; nil if it is not certain.
  package var zone: Int16? { hasZone ? zoneMinutes : nil }

  /// Whether day, month and year could be in another order, as in `03/02/2031`.
  package var isAmbiguous: Bool { interpretations.differ }

  /// Whether `LogCalendar` may change the date, or learn from it.
  package var dependsOnCalendar: Bool { !hasYear || interpretations != DateInterpretations() }

  /// Reads the timestamp that begins at an offset of a text; nil if there is none.
  package static func read(_ text: Span<UInt8>, at start: Int = 0) -> Timestamp? {
    scan(text, at: start) { $0.timestamp() }
  }

  /// A quick test that fails only if `read` finds no time with seconds anywhere in a text.
  ///
  /// Such a time has a clock with two colons, at least eight digits in a row, or an exponent.
  package static func mayShowSeconds(_ text: Span<UInt8>) -> Bool {
    var digitCount = 0
    for i in text.indices {
      let isInClock = digitCount > 0 && text[i].is(":") && text.byte(i + 3).is(":")
      let isExponent = digitCount > 0 && text[i].isOne(of: "eE") && text.byte(i + 1).isOne(of: "+9")
      digitCount = text[i].isDigit ? digitCount + 1 : 0
      if isInClock || isExponent || digitCount == 8 { return true }
    }
    return false
  }

  /// Reads only the spellings `iso`, `glog` and `syslog`, which are the fast path of `read`.
  ///
  /// This is for callers that know the layout of the line. It leaves a following word to them, even if that could be a zone or `PM`,
  /// and accepts any two digits as hours, minutes and seconds.
  package static func readFixedWidth(_ text: Span<UInt8>, at start: Int = 0) -> Timestamp? {
    scan(text, at: start) { $0.fixedWidthTimestamp() }
  }

  /// Reads a Unix time of any size in a known unit, with or without a fraction.
  package static func read(_ text: Span<UInt8>, at start: Int, unit: Unit) -> Timestamp? {
    scan(text, at: start) { $0.unixTime(in: unit) }
  }

  /// The time of a text that is one timestamp with a year and a zone; nil for any other text.
  package static func moment(_ text: [UInt8]) -> WallTime? {
    guard let time = read(text.span), time.end == text.count, time.hasYear, time.hasZone else { return nil }
    return WallTime(nanoseconds: time.nanoseconds)
  }

  /// The timestamp of a log line: the first one that begins within `limit` bytes.
  ///
  /// A number counts as Unix time only where a logger writes the time, so that an ID or an index is never mistaken for one.
  package static func first(in line: Span<UInt8>, limit: Int = 256) -> Timestamp? {
    TimestampSearch.first(in: line, limit: limit)
  }

  /// The nanoseconds from this timestamp to another; nil if the two cannot be compared.
  ///
  /// - Both must have a year or neither, and the same holds for the date, the seconds and the zone.
  /// - Without a year or a date, the result is the shorter way around New Year or midnight.
  /// - Both dates are read with day and month in the same order. If several orders are possible, the result is the shortest distance,
  ///   or nil if they disagree about which timestamp is earlier.
  package func distance(to other: Timestamp) -> Int64? {
    guard hasDate == other.hasDate, hasYear == other.hasYear, hasZone == other.hasZone else { return nil }
    guard hasSeconds == other.hasSeconds else { return nil }
    guard hasDate else { return Self.shorterWay(other.nanoseconds - nanoseconds, around: Self.day) }
    if interpretations == DateInterpretations(), other.interpretations == DateInterpretations() {
      return distance(from: nanoseconds, to: other.nanoseconds)
    }
    var shortest: Int64?
    for order in DateOrder.allCases {
      guard let start = nanoseconds(in: order), let end = other.nanoseconds(in: order) else { continue }
      guard let distance = distance(from: start, to: end),
        distance.signum() == (shortest ?? distance).signum()
      else { return nil }
      if distance.magnitude < shortest?.magnitude ?? .max { shortest = distance }
    }
    return shortest
  }

  /// The time if the date's fields are in an order; nil if they cannot be.
  func nanoseconds(in order: DateOrder) -> Int64? {
    interpretations[order].map { nanoseconds + Int64($0) * Self.day }
  }

  static let day: Int64 = 86_400_000_000_000
  /// February 29, 2000.
  static let leapDay = 11_016 * day..<11_017 * day

  private func distance(from start: Int64, to end: Int64) -> Int64? {
    if hasYear { return Int64(exactly: Int128(end) - Int128(start)) }
    if Self.leapDay.contains(start) || Self.leapDay.contains(end) {
      return Self.shorterWay(end - start, around: 366 * Self.day)
    }
    // The year is assumed to have no February 29 unless one of the two is on that day.
    func inCommonYear(_ time: Int64) -> Int64 { time < Self.leapDay.lowerBound ? time : time - Self.day }
    return Self.shorterWay(inCommonYear(end) - inCommonYear(start), around: 365 * Self.day)
  }

  private static func shorterWay(_ distance: Int64, around period: Int64) -> Int64 {
    distance > period / 2 ? distance - period : distance < -period / 2 ? distance + period : distance
  }

  @inline(__always)
  private static func scan(_ text: Span<UInt8>, at start: Int, _ step: (inout TimestampScanner) -> Timestamp?)
    -> Timestamp?
  {
    guard start < text.count else { return nil }
    return text.withUnsafeBufferPointer { bytes in
      var scanner = TimestampScanner(bytes, at: start)
      return step(&scanner)
    }
  }
}
