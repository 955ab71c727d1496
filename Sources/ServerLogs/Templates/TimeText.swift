/// Times of logs, read for display only.
enum TimeText {
  /// A date and a time of day: `2026-11-23T06:55:54.123Z`, `2026/11/23 06:55:54.123456`, `2026-11-23 06:55:54,123`,
  /// `2026-11-23 07:16:57.560289+00:00`, `2026.11.23 06:55:54.123`; of glog and its relatives `20261123 06:55:54.123456`,
  /// `261123 06:55:54.123456` and, with no year, `1123 06:55:54.123456`; also seconds since 1970 with a fraction,
  /// `1795417754.123`.
  ///
  /// A time without a zone is taken for UTC, one without a year for one of 2000. Fractions beyond nanoseconds are cut.
  static func date(in text: Span<UInt8>, at start: Int) -> Capture? {
    let endOfDigits = text.endOfDigits(from: start)
    if endOfDigits == start + 10, endOfDigits < text.count, text[endOfDigits] == UInt8(ascii: ".") {
      return epoch(in: text, at: start, nanosecondsPerUnit: 1_000_000_000)
    }
    var scanner = Scanner(position: start)
    guard let (year, month, day) = scanner.compactDate(text) ?? scanner.dateWithMarks(text),
      let hour = scanner.digits(2, text, behind: "T", or: " "),
      let minute = scanner.digits(2, text, behind: ":", or: ":"),
      let second = scanner.digits(2, text, behind: ":", or: ":"), 1...12 ~= month, 1...31 ~= day
    else { return nil }
    let fraction = scanner.fraction(text)
    let offset = scanner.zoneOffset(text)
    let days = CivilDate.daysSince1970(year: year, month: month, day: day)
    let seconds = days * 86400 + hour * 3600 + minute * 60 + second - offset
    let (scaled, overflows) = Int64(seconds).multipliedReportingOverflow(by: 1_000_000_000)
    guard !overflows else { return nil }
    return Capture(start: start, end: scanner.position, number: UInt64(bitPattern: scaled &+ Int64(fraction)))
  }

  /// What a `date` placeholder takes: one of the forms above, or else any other spelling of a `Timestamp` with a date.
  ///
  /// Within a line, other spellings must begin with a digit, so that the date in a collector's prefix is not taken for the program's.
  static func date(in text: Span<UInt8>, at start: Int, endsText: Bool) -> Capture? {
    if let date = date(in: text, at: start), !endsText || date.end == text.count { return date }
    guard endsText || mayBeginDate(text, at: start), let time = Timestamp.read(text, at: start), time.hasDate,
      time.hasSeconds
    else { return nil }
    return Capture(start: start, end: time.end, number: UInt64(bitPattern: time.nanoseconds))
  }

  /// A quick test that rejects most numbers: a date begins with many digits, or with a few and a separator.
  private static func mayBeginDate(_ text: Span<UInt8>, at start: Int) -> Bool {
    let end = text.endOfDigits(from: start)
    guard end > start, end < text.count, end - start <= 4 else { return end - start >= 8 }
    return text[end] >= UInt8(ascii: "-") && text[end] <= UInt8(ascii: "/")
      || text[end] == UInt8(ascii: " ") && end - start <= 2
  }

  /// Whether a text that `date` accepted is a moment in UTC: it ends with a zone, or it counts seconds since 1970.
  static func hasZone(_ text: Span<UInt8>) -> Bool {
    if endsInOffset(text) { return true }
    guard !text[text.count - 1].isDigit else { return text.endOfDigits(from: 0) > 10 }
    return Timestamp.read(text)?.hasZone ?? false
  }

  private static func endsInOffset(_ text: Span<UInt8>) -> Bool {
    guard text.count > 10, text.endOfDigits(from: 0) != 10 else { return true }
    let (last, signs) = (text[text.count - 1], (text[text.count - 6], text[text.count - 5]))
    func isSign(_ byte: UInt8) -> Bool { byte == UInt8(ascii: "+") || byte == UInt8(ascii: "-") }
    return last == UInt8(ascii: "Z") || last == UInt8(ascii: "z") || isSign(signs.0) || isSign(signs.1)
  }

  /// `Nov 23 07:00:42` or `Nov  3 07:00:42` at the start of a line, in nanoseconds; the year is not told, and taken for 2000.
  static func syslogDate(in line: Span<UInt8>) -> Int64? {
    guard line.count >= 15, line[3] == UInt8(ascii: " "), line[9] == UInt8(ascii: ":"),
      let month = months.firstIndex(where: { line.has($0, at: 0) })
    else { return nil }
    var scanner = Scanner(position: line[4] == UInt8(ascii: " ") ? 5 : 4)
    guard let day = scanner.digits(6 - scanner.position, line),
      let hour = scanner.digits(2, line, behind: " ", or: " "),
      let minute = scanner.digits(2, line, behind: ":", or: ":"),
      let second = scanner.digits(2, line, behind: ":", or: ":")
    else { return nil }
    let days = CivilDate.daysSince1970(year: 2000, month: month + 1, day: day)
    return Int64(days * 86400 + hour * 3600 + minute * 60 + second) * 1_000_000_000
  }

  private static let months = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
  ].map { Array($0.utf8) }

  /// A count of units since 1970, with or without a fraction.
  static func epoch(in text: Span<UInt8>, at start: Int, nanosecondsPerUnit unit: UInt64) -> Capture? {
    let end = text.endOfDigits(from: start)
    guard end > start else { return nil }
    var value: UInt64 = 0
    for i in start..<end { value = value &* 10 &+ UInt64(text[i] - UInt8(ascii: "0")) }
    var scanner = Scanner(position: end)
    let fraction = UInt64(scanner.fraction(text)) / (1_000_000_000 / unit)
    let (scaled, overflows) = value.multipliedReportingOverflow(by: unit)
    guard !overflows, end - start <= 19, scaled <= UInt64(Int64.max) - 1_000_000_000 else { return nil }
    return Capture(start: start, end: scanner.position, number: scaled + fraction)
  }

  /// A place in a text that moves on; each call is given the same text.
  private struct Scanner {
    var position: Int

    @inline(__always)
    mutating func digits(_ count: Int, _ text: Span<UInt8>) -> Int? {
      guard position + count <= text.count else { return nil }
      var value = 0
      for i in position..<position + count {
        let digit = text[i] &- UInt8(ascii: "0")
        guard digit <= 9 else { return nil }
        value = value &* 10 &+ Int(digit)
      }
      position += count
      return value
    }

    /// Digits behind one of two separators.
    mutating func digits(_ count: Int, _ text: Span<UInt8>, behind a: Unicode.Scalar, or b: Unicode.Scalar)
      -> Int?
    {
      oneOf(a, b, text) ? digits(count, text) : nil
    }

    mutating func dateWithMarks(_ text: Span<UInt8>) -> (year: Int, month: Int, day: Int)? {
      guard let year = digits(4, text), let month = dateDigits(text), let day = dateDigits(text) else {
        return nil
      }
      return (year, month, day)
    }

    /// A date of digits only, with four, two or no digits for the year, before a blank.
    mutating func compactDate(_ text: Span<UInt8>) -> (year: Int, month: Int, day: Int)? {
      let end = text.endOfDigits(from: position)
      let count = end - position
      guard count == 8 || count == 6 || count == 4, end < text.count, text[end] == UInt8(ascii: " ") else {
        return nil
      }
      let year = count == 4 ? 2000 : digits(count - 4, text).map { count == 6 ? 2000 + $0 : $0 }
      guard let year, let month = digits(2, text), let day = digits(2, text) else { return nil }
      return (year, month, day)
    }

    /// The digits of a month or a day.
    mutating func dateDigits(_ text: Span<UInt8>) -> Int? {
      digits(2, text, behind: "-", or: "/") ?? digits(2, text, behind: ".", or: ".")
    }

    mutating func oneOf(_ a: Unicode.Scalar, _ b: Unicode.Scalar, _ text: Span<UInt8>) -> Bool {
      guard position < text.count, text[position] == UInt8(ascii: a) || text[position] == UInt8(ascii: b)
      else { return false }
      position += 1
      return true
    }

    /// Nanoseconds behind a point or comma; 0 where none follow.
    mutating func fraction(_ text: Span<UInt8>) -> Int {
      let start = position + 1
      guard oneOf(".", ",", text) else { return 0 }
      var end = text.endOfDigits(from: start)
      guard end > start else {
        position = start - 1
        return 0
      }
      var (value, count) = Self.nanoseconds(text, start..<end, (0, 0))
      // NuRaft puts a line between milliseconds and microseconds.
      if end == start + 3, end < text.count, text[end] == UInt8(ascii: "_"),
        text.endOfDigits(from: end + 1) == end + 4
      {
        (value, count) = Self.nanoseconds(text, end + 1..<end + 4, (value, count))
        end += 4
      }
      for _ in count..<9 { value *= 10 }
      position = end
      return value
    }

    private static func nanoseconds(
      _ text: Span<UInt8>, _ digits: Range<Int>, _ known: (value: Int, count: Int)
    ) -> (value: Int, count: Int) {
      var (value, count) = known
      for i in digits where count < 9 {
        value = value * 10 + Int(text[i] - UInt8(ascii: "0"))
        count += 1
      }
      return (value, count)
    }

    /// Seconds east of UTC of `Z`, `+hh:mm` or `+hhmm`; 0 where none follows.
    mutating func zoneOffset(_ text: Span<UInt8>) -> Int {
      let start = position
      if oneOf("Z", "z", text) { return 0 }
      let isEast = position < text.count && text[position] == UInt8(ascii: "+")
      guard let hours = digits(2, text, behind: "+", or: "-") else {
        position = start
        return 0
      }
      _ = oneOf(":", ":", text)
      let minutes = digits(2, text) ?? 0
      return (isEast ? 1 : -1) * (hours * 3600 + minutes * 60)
    }
  }
}
