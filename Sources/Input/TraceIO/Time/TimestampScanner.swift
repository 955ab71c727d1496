/// Reads the parts of a timestamp without allocating; a method that returns nil may leave the position anywhere.
struct TimestampScanner {
  private struct Day {
    var year: Int?
    var month: Int
    var day: Int
    var interpretations = DateInterpretations()

    var isValid: Bool { 1...12 ~= month && 1...31 ~= day }
    var daysSince1970: Int { CivilDate.daysSince1970(year: year ?? 2000, month: month, day: day) }
  }

  private struct Clock {
    var hour: Int
    var minute: Int
    var second: Int?
    var fraction = 0
    /// Whether `AM` or `PM` followed.
    var hasHalfOfDay = false

    var isValid: Bool { hour < 24 && minute < 60 && second ?? 0 <= 60 }
    var seconds: Int { hour * 3600 + minute * 60 + (second ?? 0) }
  }

  private typealias Zone = (offset: Int, isCertain: Bool)

  private let text: UnsafeBufferPointer<UInt8>
  private var position: Int

  init(_ text: UnsafeBufferPointer<UInt8>, at start: Int) {
    self.text = text
    position = start
  }

  mutating func timestamp() -> Timestamp? {
    if let (day, clock, spelling) = attempt({ $0.fixedWidth() }) {
      guard spelling == .iso, clock.isValid, hasPlainEnd else { return finish(day, clock, spelling) }
      let isUniversal = skip("Z")
      return timestamp(day, clock, isUniversal ? (0, true) : nil, spelling)
    }
    return attempt { $0.unixTime() } ?? attempt { $0.dateAndTime() } ?? attempt { $0.timeOfDay() }
  }

  /// Whether a clock is followed by at most a `Z`, as in `.5Z"` and `.5 [`, so that no zone or `PM` must be looked for.
  private var hasPlainEnd: Bool {
    (peek.is("Z") || peek.is(" ")) && byte(at: position + 1).isOne(of: "\"[ \t")
  }

  /// A timestamp of fixed width, with `Z`, `+hh`, `+hhmm` or `+hh:mm` if that follows without a space.
  mutating func fixedWidthTimestamp() -> Timestamp? {
    guard let (day, clock, spelling) = fixedWidth() else { return nil }
    let offset = skip("Z") || skip("z") ? 0 : attempt { $0.isDigit(at: $0.position + 2) ? $0.offset() : nil }
    return timestamp(day, clock, offset.map { ($0, true) }, spelling)
  }

  /// A count of units since 1970, with an optional fraction.
  mutating func unixTime(in unit: Timestamp.Unit) -> Timestamp? {
    let count = digitCount
    guard 1...19 ~= count else { return nil }
    let whole = text[position..<position + count].reduce(UInt64(0)) {
      $0 * 10 + UInt64($1 - UInt8(ascii: "0"))
    }
    position += count
    let scale = (0..<unit.decimals).reduce(1) { scale, _ in scale * 10 }
    let nanoseconds = Int128(whole) * Int128(scale) + Int128(fraction() / (1_000_000_000 / scale))
    return Int64(exactly: nanoseconds).map {
      Timestamp(nanoseconds: $0, end: position, spelling: .unix(unit))
    }
  }

  /// The fast path: a date and a clock whose fields are at known offsets.
  @inline(__always)
  private mutating func fixedWidth() -> (Day, Clock, Timestamp.Spelling)? {
    guard let (day, spelling) = fixedWidthDay(), day.isValid, let hour = pair(at: 1),
      byte(at: position + 3).is(":"), let minute = pair(at: 4), byte(at: position + 6).is(":"),
      let second = pair(at: 7)
    else { return nil }
    position += 9
    return (day, Clock(hour: hour, minute: minute, second: second, fraction: fraction()), spelling)
  }

  /// Stops at the separator before the clock.
  @inline(__always)
  private mutating func fixedWidthDay() -> (Day, Timestamp.Spelling)? {
    guard let first = pair(at: 0) else {
      guard byte(at: position + 3).is(" "), let day = monthAndDay(), peek.is(" ") else { return nil }
      return (day, .syslog)
    }
    guard let second = pair(at: 2) else { return nil }
    // The three consecutive ASCII characters `-`, `.` and `/`.
    func isMark(_ byte: UInt8) -> Bool { byte &- UInt8(ascii: "-") <= 2 }
    if isMark(byte(at: position + 4)) {
      guard let month = pair(at: 5), isMark(byte(at: position + 7)), let day = pair(at: 8) else { return nil }
      position += 10
      return peek.is("T") || peek.is(" ")
        ? (Day(year: first * 100 + second, month: month, day: day), .iso) : nil
    }
    guard digitCount <= 8, let day = compactDay(), peek.is(" ") else { return nil }
    return (day, .glog)
  }

  /// Reads what may follow the fraction of a clock: `PM`, a zone and a year.
  private mutating func finish(_ day: Day, _ clock: Clock, _ spelling: Timestamp.Spelling) -> Timestamp? {
    guard let clock = finish(clock) else { return nil }
    var day = day
    let zone = attempt { $0.zone() }
    // After glog's clock comes the number of a thread.
    if day.year == nil, spelling != .glog {
      day.year = attempt { scanner in
        guard scanner.skip(" "), let year = scanner.year(), 1970...2200 ~= year else { return nil }
        return scanner.isAtEndOfWord ? year : nil
      }
    }
    guard day.isValid, spelling == .iso || 1970...2200 ~= day.year ?? 2000 else { return nil }
    return timestamp(day, clock, zone, spelling)
  }

  @inline(__always)
  private func timestamp(_ day: Day, _ clock: Clock, _ zone: Zone?, _ spelling: Timestamp.Spelling)
    -> Timestamp?
  {
    // 64 bits of nanoseconds reach from 1677 to 2262.
    guard 1678...2261 ~= day.year ?? 2000 else { return nil }
    let seconds = day.daysSince1970 * 86400 + clock.seconds - (zone?.offset ?? 0)
    return Timestamp(
      nanoseconds: Int64(seconds * 1_000_000_000 + clock.fraction), end: position, spelling: spelling,
      hasYear: day.year != nil, hasSeconds: clock.second != nil, hasZone: zone?.isCertain ?? false,
      zoneMinutes: Int16(truncatingIfNeeded: (zone?.offset ?? 0) / 60),
      interpretations: day.interpretations)
  }

  /// Seconds, milliseconds, microseconds or nanoseconds since 1970, distinguished by their number of digits.
  private mutating func unixTime() -> Timestamp? {
    guard peek.is("1") || peek.is("2") else { return nil }
    let count = digitCount
    let unit: Timestamp.Unit
    switch count {
    case 1: return scientificSeconds()
    case 10: unit = .seconds
    case 13: unit = .milliseconds
    case 16: unit = .microseconds
    case 19: unit = .nanoseconds
    default: return nil
    }
    // A comma after the number separates fields.
    guard byte(at: position + count).is(",") else { return unixTime(in: unit) }
    var number = TimestampScanner(UnsafeBufferPointer(rebasing: text[..<(position + count)]), at: position)
    return number.unixTime(in: unit)
  }

  /// zap's console encoder writes seconds as `1.7954177541e+09`.
  private mutating func scientificSeconds() -> Timestamp? {
    guard let whole = digits(1), skip("."), digitCount > 0 else { return nil }
    let fraction = scaledDigits(to: 18)
    guard skip("e+09") || skip("e9") || skip("E9") else { return nil }
    return Timestamp(
      nanoseconds: Int64(whole * 1_000_000_000_000_000_000 + fraction), end: position,
      spelling: .unix(.seconds))
  }

  private mutating func timeOfDay() -> Timestamp? {
    guard let start = clock(), let clock = finish(start), clock.second != nil || clock.hasHalfOfDay else {
      return nil
    }
    _ = attempt { $0.zone() }
    return Timestamp(
      nanoseconds: Int64(clock.seconds * 1_000_000_000 + clock.fraction), end: position, spelling: .timeOfDay,
      hasDate: false, hasYear: false, hasSeconds: clock.second != nil, hasZone: false)
  }

  private mutating func dateAndTime() -> Timestamp? {
    let hasWeekday = attempt { $0.weekday() } != nil
    let isNumeric = isDigit(at: position)
    let isCompact = digitCount == 8 || digitCount == 14
    guard let day = isNumeric ? dayFromDigits() : dayFromName() else { return nil }
    let hasSeparator = Self.separators.contains { skip($0) }
    guard hasSeparator || isCompact, let clock = isCompact && digitCount == 6 ? compactClock() : clock()
    else { return nil }
    return finish(day, clock, hasWeekday ? .weekdayFirst : isNumeric ? .numeric : .monthFirst)
  }

  private mutating func weekday() -> Int? {
    guard let day = name(among: Self.weekdays) else { return nil }
    _ = skip(",")
    return skip(" ") ? day : nil
  }

  /// `Mar 2`, `Mar  2`.
  private mutating func monthAndDay() -> Day? {
    guard let month = name(among: Self.months), skip(" ") else { return nil }
    _ = skip(" ")
    return smallNumber().map { Day(month: month + 1, day: $0) }
  }

  /// `Mar 2`, `March 2nd, 2031`.
  private mutating func dayFromName() -> Day? {
    guard var day = monthAndDay() else { return nil }
    _ = skip("st") || skip("nd") || skip("rd") || skip("th")
    day.year = attempt { $0.skip(", ") || $0.skip(" ") ? $0.year() : nil }
    return day
  }

  /// `0302`, `310302` or `20310302`, which the six digits of a clock may follow.
  private mutating func compactDay() -> Day? {
    let count = digitCount
    guard count == 8 || count == 14 || count == 6 || count == 4 && byte(at: position + 4).is(" ") else {
      return nil
    }
    let year = count == 4 ? nil : count == 6 ? digits(2).map { 2000 + $0 } : digits(4)
    guard let month = digits(2), let day = digits(2) else { return nil }
    return Day(year: year, month: month, day: day)
  }

  private mutating func dayFromDigits() -> Day? {
    if let day = compactDay() { return day }
    let count = digitCount
    guard count <= 4, count != 3, let first = digits(count) else { return nil }
    let mark = peek
    guard mark.is("-") || mark.is("/") || mark.is(".") || mark.is(" "), skip(byte: mark) else { return nil }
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
    let mayBeginWithYear = count == 2 && digitCount == 2
    guard let year = year() ?? (mayBeginWithYear ? digits(2).map { 2000 + $0 } : shortYear()) else {
      return nil
    }
    let dayFirst = Day(year: year, month: second, day: first)
    // A date with dots, such as `02.03.2031`, is always read day first.
    if mark.is(".") { return dayFirst }
    return Self.preferred(
      yearFirst: mayBeginWithYear ? Day(year: 2000 + first, month: second, day: year - 2000) : nil,
      monthFirst: Day(year: year, month: first, day: second), dayFirst: dayFirst)
  }

  /// The first valid reading of a date, with the distances to the others.
  private static func preferred(yearFirst: Day?, monthFirst: Day, dayFirst: Day) -> Day? {
    func valid(_ day: Day?) -> Day? { day?.isValid == true ? day : nil }
    guard var day = valid(yearFirst) ?? valid(monthFirst) ?? valid(dayFirst) else { return nil }
    let origin = day.daysSince1970
    func days(to other: Day?) -> Int32? { valid(other).map { Int32($0.daysSince1970 - origin) } }
    day.interpretations = DateInterpretations(
      yearFirst: days(to: yearFirst), monthFirst: days(to: monthFirst), dayFirst: days(to: dayFirst))
    return day
  }

  private mutating func year() -> Int? { digitCount == 4 && peek <= UInt8(ascii: "2") ? digits(4) : nil }

  private mutating func shortYear() -> Int? {
    digitCount == 2 && byte(at: position + 2) != UInt8(ascii: ":") ? digits(2).map { 2000 + $0 } : nil
  }

  private mutating func clock() -> Clock? {
    guard let hour = smallNumber(), skip(":"), digitCount == 2, let minute = digits(2) else { return nil }
    let second = attempt { $0.skip(":") && $0.digitCount == 2 ? $0.digits(2) : nil }
    return Clock(hour: hour, minute: minute, second: second, fraction: second == nil ? 0 : fraction())
  }

  private mutating func compactClock() -> Clock? {
    guard let hour = digits(2), let minute = digits(2), let second = digits(2) else { return nil }
    return Clock(hour: hour, minute: minute, second: second, fraction: fraction())
  }

  /// Reads milliseconds after a colon, and `AM` or `PM`; nil if the result is no time of day.
  private mutating func finish(_ clock: Clock) -> Clock? {
    guard !isDigit(at: position) else { return nil }
    var clock = clock
    if clock.second != nil, byte(at: position - 3).is(":"),
      let milliseconds = attempt({ $0.skip(":") && $0.digitCount == 3 ? $0.digits(3) : nil })
    {
      clock.fraction = milliseconds * 1_000_000
    }
    if let isAfternoon = attempt({ $0.isAfternoon() }) {
      guard 1...12 ~= clock.hour else { return nil }
      clock.hour = clock.hour % 12 + (isAfternoon ? 12 : 0)
      clock.hasHalfOfDay = true
    }
    return clock.isValid ? clock : nil
  }

  /// The nanoseconds after a point or a comma; 0 if none follow.
  @inline(__always)
  private mutating func fraction() -> Int {
    guard peek.is(".") || peek.is(","), isDigit(at: position + 1) else { return 0 }
    position += 1
    let start = position
    let nanoseconds = scaledDigits(to: 9)
    // NuRaft writes an underscore between milliseconds and microseconds.
    guard peek.is("_"), position == start + 3 else { return nanoseconds }
    return nanoseconds + 1000 * (attempt { $0.skip("_") && $0.digitCount == 3 ? $0.digits(3) : nil } ?? 0)
  }

  private mutating func isAfternoon() -> Bool? {
    _ = skip(" ") || skip("\u{202f}")
    let first = peek | 0x20
    let second = byte(at: position + 1) | 0x20
    guard second.is("m"), first.is("a") || first.is("p") else { return nil }
    position += 2
    return isAtEndOfWord ? first.is("p") : nil
  }

  /// `Z`, `+01:00`, `+0100`, `+01`, `CET`, `GMT+1` or `+0100 CET`, with or without a space before it.
  private mutating func zone() -> Zone? {
    // After a space, `-5` may be any number, so an offset then needs minutes and at most 14 hours.
    let isApart = skip(" ")
    if let offset = attempt({ $0.offset(needsMinutes: isApart) }) {
      _ = attempt { $0.skip(" ") && $0.zoneName() != nil && $0.isAtEndOfWord ? true : nil }
      _ = attempt { $0.region() }
      return (offset, true)
    }
    guard let zone = zoneName() else { return nil }
    if zone.offset == 0, let offset = attempt({ $0.offset() }) { return (offset, true) }
    return !isApart || isAtEndOfWord ? zone : nil
  }

  private mutating func offset(needsMinutes: Bool = false) -> Int? {
    let isWest = skip("-")
    guard isWest || skip("+") else { return nil }
    let count = digitCount
    guard count == 4 || count <= 2, let hours = digits(min(count, 2)), hours <= (needsMinutes ? 14 : 23)
    else {
      return nil
    }
    let minutes = count == 4 ? digits(2) : attempt { $0.skip(":") ? $0.digits(2) : nil }
    guard minutes ?? 0 < 60, minutes != nil || !needsMinutes else { return nil }
    return (isWest ? -1 : 1) * (hours * 3600 + (minutes ?? 0) * 60)
  }

  /// Whether the word ends here; the host names `pm-1` and `z3` continue after what looks like part of a time.
  private var isAtEndOfWord: Bool {
    let next = byte(at: peek.is("-") || peek.is("_") || peek.is(".") ? position + 1 : position)
    return !next.isLetter && !next.isDigit
  }

  /// Java's `[Europe/Berlin]` after an offset.
  private mutating func region() -> Int? {
    guard skip("["), letterCount > 0 else { return nil }
    position += letterCount
    guard skip("/") else { return nil }
    while letterCount > 0 || peek == UInt8(ascii: "_") || peek == UInt8(ascii: "/") { position += 1 }
    return skip("]") ? position : nil
  }

  private mutating func zoneName() -> Zone? {
    let count = letterCount
    guard 1...4 ~= count, peek < UInt8(ascii: "a") || peek.is("z") else { return nil }
    let key = Self.key(text[position..<position + count])
    guard let zone = Self.zones.first(where: { $0.key == key }) else { return nil }
    position += count
    return zone.value
  }

  /// Packs a name of up to four letters into a number.
  private static func key(_ name: some Sequence<UInt8>) -> UInt32 { name.reduce(0) { $0 << 8 | UInt32($1) } }

  /// The number of the name, or of its first three letters, that comes next; case does not matter.
  private mutating func name(among names: [StaticString]) -> Int? {
    let start = position
    let count = letterCount
    let text = text
    guard count >= 3 else { return nil }
    position += count
    return names.firstIndex { name in
      (count == name.utf8CodeUnitCount || count == 3 && name.utf8CodeUnitCount > 3)
        && (0..<count).allSatisfy { text[start + $0] | 0x20 == name.utf8Start[$0] }
    }
  }

  /// Runs a step, and returns to the current position if it fails.
  @inline(__always)
  private mutating func attempt<Value>(_ step: (inout Self) -> Value?) -> Value? {
    let start = position
    let value = step(&self)
    if value == nil { position = start }
    return value
  }

  private func byte(at offset: Int) -> UInt8 { offset < text.count ? text[offset] : 0 }
  private func isDigit(at offset: Int) -> Bool { byte(at: offset) &- UInt8(ascii: "0") <= 9 }
  private var peek: UInt8 { byte(at: position) }

  /// The value of two digits at a distance from the position.
  @inline(__always)
  private func pair(at distance: Int) -> Int? {
    let tens = byte(at: position + distance) &- UInt8(ascii: "0")
    let ones = byte(at: position + distance + 1) &- UInt8(ascii: "0")
    return tens <= 9 && ones <= 9 ? Int(tens) * 10 + Int(ones) : nil
  }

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
    let start = position
    var number = 0
    // At most 18 digits are read, so nothing overflows.
    while isDigit(at: position) {
      if position &- start < length { number = number &* 10 &+ Int(peek &- UInt8(ascii: "0")) }
      position &+= 1
    }
    for _ in min(position - start, length)..<length { number &*= 10 }
    return number
  }

  /// What may appear between a date and a clock.
  private static let separators: [StaticString] = [
    " @ ", " at ", " - ", ", ", "  ", " ", "T", "t", "_", ":", "-", "|",
  ]
  private static let weekdays: [StaticString] = [
    "monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday",
  ]
  private static let months: [StaticString] = [
    "january", "february", "march", "april", "may", "june", "july", "august", "september", "october",
    "november",
    "december",
  ]
  private static let zones: [(key: UInt32, value: Zone)] = minutesEast.map { name, minutes in
    (key(name.utf8), (minutes * 60, !zonesWithSeveralMeanings.contains(name)))
  }
  private static let minutesEast: KeyValuePairs<String, Int> = [
    "Z": 0, "z": 0, "UTC": 0, "UT": 0, "GMT": 0, "WET": 0, "WEST": 60, "BST": 60, "CET": 60, "CEST": 120,
    "EET": 120,
    "EEST": 180, "MSK": 180, "IST": 330, "SGT": 480, "HKT": 480, "AWST": 480, "JST": 540, "KST": 540,
    "AEST": 600,
    "AEDT": 660, "NZST": 720, "NZDT": 780, "BRT": -180, "EST": -300, "EDT": -240, "CST": -360, "CDT": -300,
    "MST": -420, "MDT": -360, "PST": -480, "PDT": -420, "AKST": -540, "AKDT": -480, "HST": -600,
  ]
  private static let zonesWithSeveralMeanings: Set<String> = ["CST", "IST", "BST"]
}
