/// A day of the proleptic Gregorian calendar.
package struct CivilDate: Hashable {
  var year: Int64
  var month: Int64
  var day: Int64

  /// Nil if the calendar has no such day.
  init?(year: Int64, month: Int64, day: Int64) {
    guard (1...12).contains(month), (1...Self.length(ofMonth: month, year: year)).contains(day) else {
      return nil
    }
    self.year = year
    self.month = month
    self.day = day
  }

  init(daysSince1970 days: Int64) {
    // 400 years have 146,097 days; the estimate is at most one year off.
    var year = 1970 + (days * 400).flooringDivision(by: 146_097).quotient
    while days < Self.days(before: year) { year -= 1 }
    while days >= Self.days(before: year + 1) { year += 1 }
    var rest = days - Self.days(before: year)
    var month: Int64 = 1
    while rest >= Self.length(ofMonth: month, year: year) {
      rest -= Self.length(ofMonth: month, year: year)
      month += 1
    }
    self.year = year
    self.month = month
    day = rest + 1
  }

  var daysSince1970: Int64 { Int64(Self.daysSince1970(year: Int(year), month: Int(month), day: Int(day))) }

  /// The days from 1970-01-01 to a date, which is not validated.
  ///
  /// Years are counted from March, so that the leap day comes last.
  package static func daysSince1970(year: Int, month: Int, day: Int) -> Int {
    // An era is 400 years, and 719,468 days lie between 0000-03-01 and 1970-01-01.
    let y = month <= 2 ? year - 1 : year
    let era = (y >= 0 ? y : y - 399) / 400
    let yearOfEra = y - era * 400
    let dayOfYear = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1
    return era * 146097 + yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear - 719468
  }

  /// The days from 1970-01-01 to the first day of a year.
  private static func days(before year: Int64) -> Int64 {
    Int64(daysSince1970(year: Int(year), month: 1, day: 1))
  }

  private static func length(ofMonth month: Int64, year: Int64) -> Int64 {
    switch month {
    case 2: isLeap(year) ? 29 : 28
    case 4, 6, 9, 11: 30
    default: 31
    }
  }

  private static func isLeap(_ year: Int64) -> Bool {
    year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)
  }
}

extension Int64 {
  /// Quotient rounded down and the remainder, which is not negative; the divisor is positive.
  package func flooringDivision(by divisor: Int64) -> (quotient: Int64, remainder: Int64) {
    let (quotient, remainder) = quotientAndRemainder(dividingBy: divisor)
    return remainder < 0 ? (quotient - 1, remainder + divisor) : (quotient, remainder)
  }
}
