import TraceEvents

/// The time of day in a timestamp, and how each spelling of it is read from a `TimeCursor`.
///
/// `TimestampScanner` joins it with a day. Only `finished` tests that it is valid. Tested by `TimestampTests`.
struct WrittenClock {
  var hour: Int
  var minute: Int
  var second: Int?
  /// In nanoseconds.
  var fraction = 0
  /// Whether `AM` or `PM` followed.
  var hasHalfOfDay = false

  /// The second 60 is a leap second.
  var isValid: Bool { hour < 24 && minute < 60 && second.mayBeAtMost(60) }
  var seconds: Int { hour * 3600 + minute * 60 + (second ?? 0) }

  /// The fast path: one separator and `06:55:54`, with any fraction.
  @inline(__always)
  static func fixedWidth(_ cursor: inout TimeCursor) -> WrittenClock? {
    guard let hour = cursor.pair(at: 1), cursor[3].is(":"),
      let minute = cursor.pair(at: 4), cursor[6].is(":"),
      let second = cursor.pair(at: 7)
    else { return nil }
    cursor.position += 9
    return WrittenClock(hour: hour, minute: minute, second: second, fraction: cursor.fraction())
  }

  /// `6:55`, `06:55:54.1`.
  static func withColons(_ cursor: inout TimeCursor) -> WrittenClock? {
    guard let hour = cursor.smallNumber(), let minute = cursor.number(after: ":", count: 2) else {
      return nil
    }
    guard let second = cursor.number(after: ":", count: 2) else {
      return WrittenClock(hour: hour, minute: minute)
    }
    return WrittenClock(hour: hour, minute: minute, second: second, fraction: cursor.fraction())
  }

  /// `065554.1`.
  static func compact(_ cursor: inout TimeCursor) -> WrittenClock? {
    guard let hour = cursor.digits(2), let minute = cursor.digits(2), let second = cursor.digits(2) else {
      return nil
    }
    return WrittenClock(hour: hour, minute: minute, second: second, fraction: cursor.fraction())
  }

  /// Reads milliseconds after a colon, and `AM` or `PM`; nil if the result is no time of day.
  func finished(_ cursor: inout TimeCursor) -> WrittenClock? {
    guard !cursor.next.isDigit else { return nil }
    var clock = self
    let endsWithSeconds = second != nil && cursor[-3].is(":")
    if endsWithSeconds, let milliseconds = cursor.number(after: ":", count: 3) {
      clock.fraction = milliseconds * 1_000_000
    }
    if let firstHour = cursor.attempt({ Self.halfOfDay(&$0) }) {
      guard 1...12 ~= hour else { return nil }
      clock.hour = firstHour + hour % 12
      clock.hasHalfOfDay = true
    }
    return clock.isValid ? clock : nil
  }

  /// The hour at which `AM` or `PM` begins.
  private static func halfOfDay(_ cursor: inout TimeCursor) -> Int? {
    _ = cursor.skip(" ") || cursor.skip("\u{202f}")
    let letter = cursor.next
    guard letter.isOne(of: "aApP"), cursor[1].isOne(of: "mM") else { return nil }
    cursor.position += 2
    guard cursor.isAtEndOfWord else { return nil }
    return letter.isOne(of: "pP") ? 12 : 0
  }
}
