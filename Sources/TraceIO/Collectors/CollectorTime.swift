/// A timestamp as a collector or a log viewer writes it.
///
/// It orders the entries of an export, and is shown if the program logs no time. A time without a numeric zone is read as UTC.
struct CollectorTime {
  /// Since 1970.
  let nanoseconds: Int64
  /// The offset after the last byte of the timestamp.
  let end: Int

  /// The time in a field of an export: a date in any of the spellings below, or a count since 1970.
  static func value(of field: Span<UInt8>) -> Int64? {
    (iso(field) ?? monthFirst(field) ?? weekdayFirst(field) ?? epoch(field))?.nanoseconds
  }

  /// The first numeric date that begins within `limit` bytes.
  static func first(in text: Span<UInt8>, limit: Int) -> Int64? {
    for i in 0..<min(text.count, limit) where text[i].isDecimalDigit && !text.byte(i - 1).isDecimalDigit {
      if let time = iso(text, at: i) { return time.nanoseconds }
    }
    return nil
  }

  /// `2026-01-05T10:00:01.1Z`, `2026-01-05 10:00:01`, `2026/01/05 10:00:01`, `2026-01-05T10:00:01+0100`.
  static func iso(_ text: Span<UInt8>, at start: Int = 0) -> CollectorTime? {
    let mark = text.byte(start + 4)
    guard mark.is("-") || mark.is("/") || mark.is("."), text.byte(start + 7) == mark,
      text.byte(start + 10).is("T") || text.byte(start + 10).is(" "),
      let year = text.decimal(start..<start + 4), let month = text.decimal(start + 5..<start + 7),
      let day = text.decimal(start + 8..<start + 10),
      let local = clock(text, at: start + 11, year: year, month: month, day: day)
    else { return nil }
    let (end, sign) = (local.end, text.byte(local.end))
    if sign.is("Z") { return CollectorTime(nanoseconds: local.nanoseconds, end: end + 1) }
    let minutesStart = end + (text.byte(end + 3).is(":") ? 4 : 3)
    guard sign.is("+") || sign.is("-"), let hours = text.decimal(end + 1..<end + 3),
      let minutes = text.decimal(minutesStart..<minutesStart + 2)
    else { return local }
    let offset = (hours * 60 + minutes) * 60_000_000_000
    return CollectorTime(
      nanoseconds: local.nanoseconds + (sign.is("+") ? -offset : offset), end: minutesStart + 2)
  }

  /// Syslog's `Jan  5 10:00:01`, which is read as a date in 2000, and Kibana's `Jan 5, 2026 @ 10:00:01.100`.
  static func monthFirst(_ text: Span<UInt8>) -> CollectorTime? {
    guard text.byte(3).is(" "), let index = months.firstIndex(where: { text.matches($0) }) else { return nil }
    let start = text.byte(4).is(" ") ? 5 : 4
    let end = text.skipping(from: start, while: \.isDecimalDigit)
    guard let day = text.decimal(start..<end) else { return nil }
    let month = Int64(index + 1)
    if text.byte(end).is(" ") { return clock(text, at: end + 1, year: 2000, month: month, day: day) }
    guard text.matches(", ", at: end), text.matches(" @ ", at: end + 6),
      let year = text.decimal(end + 2..<end + 6)
    else { return nil }
    return clock(text, at: end + 9, year: year, month: month, day: day)
  }

  /// The journal's `Mon 2026-01-05 10:00:01 UTC`.
  static func weekdayFirst(_ text: Span<UInt8>) -> CollectorTime? {
    guard text.byte(0).isASCIILetter, text.byte(3).is(" "), let time = iso(text, at: 4),
      text.byte(time.end).is(" ")
    else { return nil }
    return CollectorTime(
      nanoseconds: time.nanoseconds, end: text.skipping(from: time.end + 1) { !$0.is(" ") })
  }

  /// Seconds with an optional fraction, milliseconds, microseconds or nanoseconds, distinguished by their number of digits.
  static func epoch(_ text: Span<UInt8>) -> CollectorTime? {
    let end = text.skipping(from: 0, while: \.isDecimalDigit)
    guard [10, 13, 16, 19].contains(end), let count = text.decimal(0..<end) else { return nil }
    let unit = (end..<19).reduce(Int64(1)) { unit, _ in unit * 10 }
    let part = fraction(text, at: end)
    guard
      let time = Int64(
        exactly: Int128(count) * Int128(unit) + Int128(part.nanoseconds * unit / 1_000_000_000))
    else { return nil }
    return CollectorTime(nanoseconds: time, end: part.end)
  }

  private static let months: [StaticString] = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
  ]

  /// `10:00:01` with an optional fraction.
  private static func clock(_ text: Span<UInt8>, at start: Int, year: Int64, month: Int64, day: Int64)
    -> CollectorTime?
  {
    guard (1700...2200).contains(year), (1...12).contains(month), (1...31).contains(day),
      text.byte(start + 2).is(":"), text.byte(start + 5).is(":"), let hour = text.decimal(start..<start + 2),
      let minute = text.decimal(start + 3..<start + 5), let second = text.decimal(start + 6..<start + 8)
    else { return nil }
    let days = Int64(CivilDate.daysSince1970(year: Int(year), month: Int(month), day: Int(day)))
    let seconds = days * 86400 + hour * 3600 + minute * 60 + second
    let part = fraction(text, at: start + 8)
    return CollectorTime(nanoseconds: seconds * 1_000_000_000 + part.nanoseconds, end: part.end)
  }

  private static func fraction(_ text: Span<UInt8>, at start: Int) -> CollectorTime {
    let end = text.skipping(from: start + 1, while: \.isDecimalDigit)
    let digits = start + 1..<min(end, start + 10)
    guard text.byte(start).is(".") || text.byte(start).is(","), let value = text.decimal(digits) else {
      return CollectorTime(nanoseconds: 0, end: start)
    }
    return CollectorTime(nanoseconds: (digits.count..<9).reduce(value) { value, _ in value * 10 }, end: end)
  }
}
