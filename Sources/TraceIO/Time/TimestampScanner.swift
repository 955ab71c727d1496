/// Reads the parts of a timestamp; a method that returns nil may leave the position anywhere.
struct TimestampScanner {
  private struct Day {
    var year: Int?
    var month: Int
    var day: Int
    var isAmbiguous = false
  }

  private struct Clock {
    var seconds: Int
    var fraction = 0
    var hasSeconds = true
    var hasHalfOfDay = false
  }

  private let text: UnsafeBufferPointer<UInt8>
  private var position: Int

  init(_ text: UnsafeBufferPointer<UInt8>, at start: Int) {
    self.text = text
    position = start
  }

  mutating func timestamp() -> Timestamp? {
    attempt { $0.unixTime() } ?? attempt { $0.dateAndTime() } ?? attempt { $0.timeOfDay() }
  }

  /// Seconds, milliseconds, microseconds or nanoseconds since 1970, told apart by their number of digits.
  private mutating func unixTime() -> Timestamp? {
    guard peek == UInt8(ascii: "1") || peek == UInt8(ascii: "2") else { return nil }
    let count = digitCount
    guard count <= 19, let whole = digits(count) else { return nil }
    if count == 1 {
      // zap's console encoder writes seconds as 1.7954177541e+09.
      guard skip("."), digitCount > 0 else { return nil }
      let fraction = scaledDigits(to: 18)
      guard skip("e+09") || skip("e9") else { return nil }
      return Timestamp(nanoseconds: Int64(whole * 1_000_000_000_000_000_000 + fraction), end: position)
    }
    guard count >= 10, count % 3 == 1 else { return nil }
    let fraction =
      peek == UInt8(ascii: ".") && isDigit(at: position + 1) && skip(".") ? scaledDigits(to: 19 - count) : 0
    let scaled = (count..<19).reduce(whole) { value, _ in value * 10 }
    return Timestamp(nanoseconds: Int64(scaled + fraction), end: position)
  }

  private mutating func timeOfDay() -> Timestamp? {
    guard let clock = clock(), clock.hasSeconds || clock.hasHalfOfDay else { return nil }
    _ = attempt { $0.zone() }
    return Timestamp(
      nanoseconds: Int64(clock.seconds * 1_000_000_000 + clock.fraction), end: position, hasDate: false,
      hasYear: false, hasSeconds: clock.hasSeconds, hasZone: false)
  }

  private mutating func dateAndTime() -> Timestamp? {
    _ = attempt { $0.weekday() }
    let isCompact = digitCount == 8 || digitCount == 14
    guard var day = isDigit(at: position) ? dayFromDigits() : dayFromName() else { return nil }
    let hasSeparator = [" @ ", " at ", " - ", ", ", "  ", " ", "T", "t", "_", ":", "-"].contains { skip($0) }
    guard hasSeparator || isCompact, let clock = isCompact && digitCount == 6 ? compactClock() : clock()
    else {
      return nil
    }
    let zone = attempt { $0.zone() }
    if day.year == nil { day.year = attempt { $0.skip(" ") ? $0.year() : nil } }
    guard 1...12 ~= day.month, 1...31 ~= day.day, 1970...2200 ~= day.year ?? 2000 else { return nil }
    let days = CivilDate.daysSince1970(year: day.year ?? 2000, month: day.month, day: day.day)
    let seconds = days * 86400 + clock.seconds - (zone?.offset ?? 0)
    return Timestamp(
      nanoseconds: Int64(seconds * 1_000_000_000 + clock.fraction), end: position, hasYear: day.year != nil,
      hasSeconds: clock.hasSeconds, hasZone: zone?.isCertain ?? false, isAmbiguous: day.isAmbiguous)
  }

  private mutating func weekday() -> Int? {
    guard let day = name(among: Self.weekdays) else { return nil }
    _ = skip(",")
    return skip(" ") ? day : nil
  }

  /// `Mar 2`, `Mar  2`, `March 2nd, 2031`.
  private mutating func dayFromName() -> Day? {
    guard let month = name(among: Self.months), skip(" ") else { return nil }
    _ = skip(" ")
    guard let day = smallNumber() else { return nil }
    _ = ["st", "nd", "rd", "th"].contains { skip($0) }
    let year = attempt { $0.skip(", ") || $0.skip(" ") ? $0.year() : nil }
    return Day(year: year, month: month + 1, day: day)
  }

  private mutating func dayFromDigits() -> Day? {
    let count = digitCount
    if count == 8 || count == 14 || count == 6 || count == 4 && byte(at: position + 4) == UInt8(ascii: " ") {
      let year = count == 4 ? nil : count == 6 ? digits(2).map { 2000 + $0 } : digits(4)
      guard let month = digits(2), let day = digits(2) else { return nil }
      return Day(year: year, month: month, day: day)
    }
    guard count <= 4, count != 3, let first = digits(count) else { return nil }
    let mark = peek
    guard "-/. ".utf8.contains(mark), skip(byte: mark) else { return nil }
    if let month = attempt({ $0.name(among: Self.months) }) {
      if count == 4 {
        return skip(byte: mark) ? smallNumber().map { Day(year: first, month: month + 1, day: $0) } : nil
      }
      let year = attempt { $0.skip(byte: mark) ? $0.year() ?? $0.shortYear() : nil }
      return Day(year: year, month: month + 1, day: first)
    }
    guard mark != UInt8(ascii: " "), let second = smallNumber() else { return nil }
    guard skip(byte: mark) else { return count == 2 ? Day(month: first, day: second) : nil }
    if count == 4 { return smallNumber().map { Day(year: first, month: second, day: $0) } }
    let isDotted = mark == UInt8(ascii: ".")
    if digitCount == 2, count == 2, !isDotted {
      return digits(2).map { Day(year: 2000 + first, month: second, day: $0, isAmbiguous: true) }
    }
    guard let year = year() ?? shortYear() else { return nil }
    if isDotted || first > 12 { return Day(year: year, month: second, day: first) }
    return Day(year: year, month: first, day: second, isAmbiguous: second <= 12 && second != first)
  }

  private mutating func year() -> Int? { digitCount == 4 && peek <= UInt8(ascii: "2") ? digits(4) : nil }

  private mutating func shortYear() -> Int? {
    digitCount == 2 && byte(at: position + 2) != UInt8(ascii: ":") ? digits(2).map { 2000 + $0 } : nil
  }

  private mutating func clock() -> Clock? {
    guard var hour = smallNumber(), skip(":"), digitCount == 2, let minute = digits(2) else { return nil }
    let second = attempt { $0.skip(":") && $0.digitCount == 2 ? $0.digits(2) : nil }
    let fraction = second == nil ? 0 : fraction()
    let isAfternoon = attempt { $0.isAfternoon() }
    if let isAfternoon {
      guard 1...12 ~= hour else { return nil }
      hour = hour % 12 + (isAfternoon ? 12 : 0)
    }
    guard hour < 24, minute < 60, second ?? 0 <= 60 else { return nil }
    return Clock(
      seconds: hour * 3600 + minute * 60 + (second ?? 0), fraction: fraction, hasSeconds: second != nil,
      hasHalfOfDay: isAfternoon != nil)
  }

  private mutating func compactClock() -> Clock? {
    guard let hour = digits(2), let minute = digits(2), let second = digits(2), hour < 24, minute < 60,
      second <= 60
    else { return nil }
    return Clock(seconds: hour * 3600 + minute * 60 + second, fraction: fraction())
  }

  /// Nanoseconds after a point or a comma, or three digits after a colon; 0 if none follow.
  private mutating func fraction() -> Int {
    attempt { scanner in
      let hasMark = scanner.skip(".") || scanner.skip(",") || scanner.skip(":") && scanner.digitCount == 3
      return hasMark && scanner.digitCount > 0 ? scanner.scaledDigits(to: 9) : nil
    } ?? 0
  }

  private mutating func isAfternoon() -> Bool? {
    _ = skip(" ") || skip("\u{202f}")
    return name(among: ["am", "pm"]).map { $0 == 1 }
  }

  /// `Z`, `+01:00`, `+0100`, `+01`, `CET`, `GMT+1` or `+0100 CET`, with or without a space before it.
  private mutating func zone() -> (offset: Int, isCertain: Bool)? {
    let isApart = skip(" ")
    if let offset = attempt({ $0.offset(needsMinutes: isApart) }) {
      _ = attempt { $0.skip(" ") ? $0.zoneName() : nil }
      _ = attempt { $0.region() }
      return (offset, true)
    }
    guard let zone = zoneName() else { return nil }
    return zone.offset == 0 ? (attempt { $0.offset(needsMinutes: false) } ?? 0, true) : zone
  }

  private mutating func offset(needsMinutes: Bool) -> Int? {
    let isWest = skip("-")
    guard isWest || skip("+") else { return nil }
    let count = digitCount
    guard count == 4 || count <= 2, let hours = digits(min(count, 2)), hours <= 14 else { return nil }
    let minutes = count == 4 ? digits(2) : attempt { $0.skip(":") ? $0.digits(2) : nil }
    guard minutes ?? 0 < 60, minutes != nil || !needsMinutes else { return nil }
    return (isWest ? -1 : 1) * (hours * 3600 + (minutes ?? 0) * 60)
  }

  /// Java's `[Europe/Berlin]` after an offset.
  private mutating func region() -> Int? {
    guard skip("["), letterCount > 0 else { return nil }
    position += letterCount
    guard skip("/") else { return nil }
    while letterCount > 0 || peek == UInt8(ascii: "_") || peek == UInt8(ascii: "/") { position += 1 }
    return skip("]") ? position : nil
  }

  private mutating func zoneName() -> (offset: Int, isCertain: Bool)? {
    let count = letterCount
    guard 1...4 ~= count else { return nil }
    let name = String(decoding: text[position..<position + count], as: UTF8.self)
    guard let minutes = Self.zones[name] else { return nil }
    position += count
    return (minutes * 60, !Self.zonesWithSeveralMeanings.contains(name))
  }

  /// The number of the name, or of its first three letters, that comes next; case does not matter.
  private mutating func name(among names: [StaticString]) -> Int? {
    let (start, count, text) = (position, letterCount, text)
    guard count >= 2 else { return nil }
    position += count
    return names.firstIndex { name in
      (count == name.utf8CodeUnitCount || count == 3 && name.utf8CodeUnitCount > 3)
        && (0..<count).allSatisfy { text[start + $0] | 0x20 == name.utf8Start[$0] }
    }
  }

  /// Runs a step, and returns to the current position if it fails.
  private mutating func attempt<Value>(_ step: (inout Self) -> Value?) -> Value? {
    let start = position
    let value = step(&self)
    if value == nil { position = start }
    return value
  }

  private func byte(at offset: Int) -> UInt8 { offset < text.count ? text[offset] : 0 }
  private func isDigit(at offset: Int) -> Bool { byte(at: offset) &- UInt8(ascii: "0") <= 9 }
  private var peek: UInt8 { byte(at: position) }

  private var digitCount: Int {
    var end = position
    while isDigit(at: end) { end += 1 }
    return end - position
  }

  private var letterCount: Int {
    var end = position
    while (byte(at: end) | 0x20) &- UInt8(ascii: "a") < 26 { end += 1 }
    return end - position
  }

  private mutating func skip(byte: UInt8) -> Bool {
    guard peek == byte else { return false }
    position += 1
    return true
  }

  private mutating func skip(_ word: StaticString) -> Bool {
    for i in 0..<word.utf8CodeUnitCount where byte(at: position + i) != word.utf8Start[i] { return false }
    position += word.utf8CodeUnitCount
    return true
  }

  private mutating func smallNumber() -> Int? { digitCount <= 2 ? digits(digitCount) : nil }

  private mutating func digits(_ count: Int) -> Int? {
    guard count > 0, digitCount >= count else { return nil }
    defer { position += count }
    return text[position..<position + count].reduce(0) { $0 * 10 + Int($1 - UInt8(ascii: "0")) }
  }

  /// Consumes all digits and returns the first few as a number, padded with zeros.
  private mutating func scaledDigits(to length: Int) -> Int {
    let (start, count) = (position, digitCount)
    position += count
    return (0..<length).reduce(0) { $0 * 10 + ($1 < count ? Int(text[start + $1] - UInt8(ascii: "0")) : 0) }
  }

  private static let weekdays: [StaticString] = [
    "monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday",
  ]
  private static let months: [StaticString] = [
    "january", "february", "march", "april", "may", "june", "july", "august", "september", "october",
    "november",
    "december",
  ]
  /// Minutes east of UTC.
  private static let zones: [String: Int] = [
    "Z": 0, "z": 0, "UTC": 0, "UT": 0, "GMT": 0, "WET": 0, "WEST": 60, "BST": 60, "CET": 60, "CEST": 120,
    "EET": 120,
    "EEST": 180, "MSK": 180, "IST": 330, "SGT": 480, "HKT": 480, "AWST": 480, "JST": 540, "KST": 540,
    "AEST": 600,
    "AEDT": 660, "NZST": 720, "NZDT": 780, "BRT": -180, "EST": -300, "EDT": -240, "CST": -360, "CDT": -300,
    "MST": -420, "MDT": -360, "PST": -480, "PDT": -420, "AKST": -540, "AKDT": -480, "HST": -600,
  ]
  private static let zonesWithSeveralMeanings: Set<String> = ["CST", "IST", "BST"]
}
