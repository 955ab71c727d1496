/// A time in a native trace, in one of the spellings that standard libraries write.
///
/// A number's unit follows from its digits. A smaller number is refused, because a guessed unit would give false durations.
struct NativeTime {
  let moment: WallTime
  /// Whether the text has no zone, so that `moment` only treats it as UTC.
  let isLocal: Bool

  init?(_ text: Span<UInt8>) {
    if let moment = WallTime(iso8601: text) {
      self.moment = moment
      isLocal = false
      return
    }
    guard let time = Self.timestamp(text) ?? Self.timestamp(withExponent: text) else { return nil }
    moment = WallTime(nanoseconds: time.nanoseconds)
    isLocal = !time.hasZone
  }

  private static func timestamp(_ text: Span<UInt8>) -> Timestamp? {
    guard let time = Timestamp.read(text), time.end == text.count else { return nil }
    switch time.spelling {
    case .unix: return time
    case .iso: return dayExists(text) ? time : nil
    case .glog, .syslog, .monthFirst, .weekdayFirst, .numeric, .timeOfDay: return nil
    }
  }

  private static func timestamp(withExponent text: Span<UInt8>) -> Timestamp? {
    guard let plain = DecimalNumber(text)?.plainText else { return nil }
    return timestamp(plain.span)
  }

  /// Whether the month of a text that begins like `2024-02-30` has that day.
  private static func dayExists(_ text: Span<UInt8>) -> Bool {
    guard text[8].is("3") || text[8].is("2") && text[9].is("9") else { return true }
    var midnight = text.extracting(first: 10).copied + Array("T00:00:00Z".utf8)
    midnight[4] = UInt8(ascii: "-")
    midnight[7] = UInt8(ascii: "-")
    return WallTime(iso8601: midnight.span) != nil
  }
}
