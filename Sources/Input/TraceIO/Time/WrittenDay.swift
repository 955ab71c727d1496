import TraceEvents

/// The date of a timestamp, and how each spelling of it is read from a `TimeCursor`.
///
/// `TimestampScanner` joins it with a clock. A day that is read may be invalid. Tested by `TimestampTests`.
struct WrittenDay {
  var year: Int?
  var month: Int
  var day: Int
  var interpretations = DateInterpretations()

  var isValid: Bool { 1...12 ~= month && 1...31 ~= day }
  /// A day without a year is dated in 2000, a leap year.
  var assumedYear: Int { year ?? 2000 }
  var daysSince1970: Int { CivilDate.daysSince1970(year: assumedYear, month: month, day: day) }

  /// The fast path: `2026-11-23`, `Nov 23` or glog's `1123`, up to the separator before the clock.
  @inline(__always)
  static func fixedWidth(_ cursor: inout TimeCursor) -> (WrittenDay, Timestamp.Spelling)? {
    guard let first = cursor.pair(at: 0) else {
      guard cursor[3].is(" "), let day = monthAndDay(&cursor), cursor.next.is(" ") else { return nil }
      return (day, .syslog)
    }
    guard let second = cursor.pair(at: 2) else { return nil }
    guard isMark(cursor[4]) else {
      guard cursor.digitCount <= 8, let day = compact(&cursor), cursor.next.is(" ") else { return nil }
      return (day, .glog)
    }
    guard let month = cursor.pair(at: 5), isMark(cursor[7]), let day = cursor.pair(at: 8) else { return nil }
    cursor.position += 10
    guard cursor.next.isOne(of: "T ") else { return nil }
    return (WrittenDay(year: first * 100 + second, month: month, day: day), .iso)
  }

  /// `Mar 2`, `March 2nd, 2031`.
  static func fromName(_ cursor: inout TimeCursor) -> WrittenDay? {
    guard var day = monthAndDay(&cursor) else { return nil }
    _ = cursor.skip(oneOf: ordinalSuffixes)
    day.year = cursor.attempt { cursor in
      guard cursor.skip(", ") || cursor.skip(" ") else { return nil }
      return fullYear(&cursor)
    }
    return day
  }

  /// Any date that begins with a digit.
  static func fromDigits(_ cursor: inout TimeCursor) -> WrittenDay? {
    if let day = compact(&cursor) { return day }
    let count = cursor.digitCount
    guard count <= 4, count != 3, let first = cursor.digits(count) else { return nil }
    let mark = cursor.next
    guard mark.isOne(of: "-/. "), cursor.skip(byte: mark) else { return nil }
    let monthByName = cursor.attempt { month(&$0) }
    // Only the name of a month may stand between spaces.
    guard monthByName != nil || !mark.is(" ") else { return nil }
    guard let second = monthByName ?? cursor.smallNumber() else { return nil }

    let beginsWithYear = count == 4
    if beginsWithYear {
      guard cursor.skip(byte: mark), let day = cursor.smallNumber() else { return nil }
      return WrittenDay(year: first, month: second, day: day)
    }
    if monthByName != nil {
      let year: Int? = cursor.attempt { cursor in
        guard cursor.skip(byte: mark) else { return nil }
        return fullYear(&cursor) ?? shortYear(&cursor)
      }
      return WrittenDay(year: year, month: second, day: first)
    }
    guard cursor.skip(byte: mark) else { return count == 2 ? WrittenDay(month: first, day: second) : nil }
    let mayBeginWithYear = count == 2 && cursor.digitCount == 2
    guard let year = lastYear(&cursor, mayBeDay: mayBeginWithYear) else { return nil }
    let dayFirst = WrittenDay(year: year, month: second, day: first)
    // A date with dots, such as `02.03.2031`, is always read day first.
    if mark.is(".") { return dayFirst }
    return preferred(
      yearFirst: mayBeginWithYear ? WrittenDay(year: 2000 + first, month: second, day: year - 2000) : nil,
      monthFirst: WrittenDay(year: year, month: first, day: second),
      dayFirst: dayFirst)
  }

  /// Consumes `Mon ` or `Monday, `, and returns the number of that day.
  static func weekday(_ cursor: inout TimeCursor) -> Int? {
    guard let day = cursor.name(among: weekdays) else { return nil }
    _ = cursor.skip(",")
    return cursor.skip(" ") ? day : nil
  }

  /// Four digits, of which the first is at most 2.
  static func fullYear(_ cursor: inout TimeCursor) -> Int? {
    guard cursor.digitCount == 4, cursor.next <= UInt8(ascii: "2") else { return nil }
    return cursor.digits(4)
  }

  /// Two digits, unless they are the hour of a clock.
  private static func shortYear(_ cursor: inout TimeCursor) -> Int? {
    guard cursor.digitCount == 2, !cursor[2].is(":") else { return nil }
    return yearInCentury(&cursor)
  }

  private static func yearInCentury(_ cursor: inout TimeCursor) -> Int? { cursor.digits(2).map { 2000 + $0 } }

  /// The third number of a date, as a year.
  private static func lastYear(_ cursor: inout TimeCursor, mayBeDay: Bool) -> Int? {
    if let year = fullYear(&cursor) { return year }
    return mayBeDay ? yearInCentury(&cursor) : shortYear(&cursor)
  }

  /// `Mar 2`, `Mar  2`.
  private static func monthAndDay(_ cursor: inout TimeCursor) -> WrittenDay? {
    guard let month = month(&cursor), cursor.skip(" ") else { return nil }
    _ = cursor.skip(" ")
    return cursor.smallNumber().map { WrittenDay(month: month, day: $0) }
  }

  private static func month(_ cursor: inout TimeCursor) -> Int? { cursor.name(among: months).map { $0 + 1 } }

  /// `0302`, `310302` or `20310302`, which the six digits of a clock may follow.
  private static func compact(_ cursor: inout TimeCursor) -> WrittenDay? {
    let year: Int?
    switch cursor.digitCount {
    case 4 where cursor[4].is(" "): year = nil
    case 6: year = yearInCentury(&cursor)
    case 8, 14: year = cursor.digits(4)
    default: return nil
    }
    guard let month = cursor.digits(2), let day = cursor.digits(2) else { return nil }
    return WrittenDay(year: year, month: month, day: day)
  }

  /// The first valid reading of a date, with the distances to the others.
  private static func preferred(yearFirst: WrittenDay?, monthFirst: WrittenDay, dayFirst: WrittenDay)
    -> WrittenDay?
  {
    func valid(_ day: WrittenDay?) -> WrittenDay? { day?.isValid == true ? day : nil }
    guard var day = valid(yearFirst) ?? valid(monthFirst) ?? valid(dayFirst) else { return nil }
    let origin = day.daysSince1970
    func days(to other: WrittenDay?) -> Int32? { valid(other).map { Int32($0.daysSince1970 - origin) } }
    day.interpretations = DateInterpretations(
      yearFirst: days(to: yearFirst), monthFirst: days(to: monthFirst), dayFirst: days(to: dayFirst))
    return day
  }

  /// Whether a byte is one of the three consecutive ASCII characters `-`, `.` and `/`.
  @inline(__always)
  private static func isMark(_ byte: UInt8) -> Bool { byte &- UInt8(ascii: "-") <= 2 }

  private static let ordinalSuffixes: [StaticString] = ["st", "nd", "rd", "th"]
  private static let weekdays: [StaticString] = [
    "monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday",
  ]
  private static let months: [StaticString] = [
    "january", "february", "march", "april", "may", "june", "july", "august", "september", "october",
    "november", "december",
  ]
}
