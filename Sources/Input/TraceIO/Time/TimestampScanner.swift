import TraceEvents

/// Reads the timestamp that begins at an offset of a text, without allocating.
///
/// It tries the forms in the order of `timestamp()`, and joins a `WrittenDay`, a `WrittenClock` and a `WrittenZone` into a
/// `Timestamp`. Add a spelling of one of these parts to its type. A method that returns nil may leave the position anywhere.
/// Tested by `TimestampTests`.
struct TimestampScanner {
  private var cursor: TimeCursor

  /// The years that text other than ISO 8601 may show; any other number is probably no year.
  private static var plausibleYears: ClosedRange<Int> { 1970...2200 }
  /// The years that fit into 64 bits of nanoseconds.
  private static var representableYears: ClosedRange<Int> { 1678...2261 }
  /// What may appear between a date and a clock; a longer one precedes its prefix.
  private static let separators: [StaticString] = [
    " @ ", " at ", " - ", ", ", "  ", " ", "T", "t", "_", ":", "-", "|",
  ]

  init(_ text: UnsafeBufferPointer<UInt8>, at start: Int) { cursor = TimeCursor(text, at: start) }

  mutating func timestamp() -> Timestamp? {
    if let (day, clock, spelling) = attempt({ $0.fixedWidth() }) {
      guard spelling == .iso, clock.isValid, hasPlainEnd else { return finish(day, clock, spelling) }
      let isUniversal = cursor.skip("Z")
      return timestamp(day, clock, isUniversal ? .universal : nil, spelling)
    }
    if let time = attempt({ $0.unixTime() }) { return time }
    if let time = attempt({ $0.dateAndTime() }) { return time }
    return timeOfDay()
  }

  /// A timestamp of fixed width, with `Z`, `+hh`, `+hhmm` or `+hh:mm` if that follows without a space.
  mutating func fixedWidthTimestamp() -> Timestamp? {
    guard let (day, clock, spelling) = fixedWidth() else { return nil }
    let zone = WrittenZone.attached(&cursor)
    return timestamp(day, clock, zone, spelling)
  }

  /// A count of units since 1970, with an optional fraction.
  mutating func unixTime(in unit: Timestamp.Unit) -> Timestamp? {
    let count = cursor.digitCount
    guard 1...19 ~= count else { return nil }
    let whole = cursor.bytes(count).reduce(UInt64(0)) { $0 * 10 + UInt64($1 - UInt8(ascii: "0")) }
    cursor.position += count
    let scale = (0..<unit.decimals).reduce(1) { scale, _ in scale * 10 }
    let fraction = cursor.fraction() / (1_000_000_000 / scale)
    guard let nanoseconds = Int64(exactly: Int128(whole) * Int128(scale) + Int128(fraction)) else {
      return nil
    }
    return Timestamp(nanoseconds: nanoseconds, end: cursor.position, spelling: .unix(unit))
  }

  /// The fast path: a date and a clock whose fields are at known offsets.
  @inline(__always)
  private mutating func fixedWidth() -> (WrittenDay, WrittenClock, Timestamp.Spelling)? {
    guard let (day, spelling) = WrittenDay.fixedWidth(&cursor), day.isValid else { return nil }
    guard let clock = WrittenClock.fixedWidth(&cursor) else { return nil }
    return (day, clock, spelling)
  }

  /// Whether a clock is followed by at most a `Z`, as in `.5Z"` and `.5 [`, so that no zone or `PM` must be looked for.
  private var hasPlainEnd: Bool { cursor.next.isOne(of: "Z ") && cursor[1].isOne(of: "\"[ \t") }

  /// Seconds, milliseconds, microseconds or nanoseconds since 1970, distinguished by their number of digits.
  private mutating func unixTime() -> Timestamp? {
    guard cursor.next.isOne(of: "12") else { return nil }
    let count = cursor.digitCount
    let unit: Timestamp.Unit
    switch count {
    case 1: return scientificSeconds()
    case 10: unit = .seconds
    case 13: unit = .milliseconds
    case 16: unit = .microseconds
    case 19: unit = .nanoseconds
    default: return nil
    }
    guard cursor[count].is(",") else { return unixTime(in: unit) }
    // A comma after the number separates fields, and begins no fraction.
    var number = self
    number.cursor = cursor.limited(to: count)
    return number.unixTime(in: unit)
  }

  /// zap's console encoder writes seconds as `1.7954177541e+09`.
  private mutating func scientificSeconds() -> Timestamp? {
    guard let whole = cursor.digits(1), cursor.skip("."), cursor.next.isDigit else { return nil }
    let fraction = cursor.scaledDigits(to: 18)
    guard cursor.skip("e+09") || cursor.skip("e9") || cursor.skip("E9") else { return nil }
    let nanoseconds = Int64(whole * 1_000_000_000_000_000_000 + fraction)
    return Timestamp(nanoseconds: nanoseconds, end: cursor.position, spelling: .unix(.seconds))
  }

  private mutating func dateAndTime() -> Timestamp? {
    let hasWeekday = cursor.attempt { WrittenDay.weekday(&$0) } != nil
    let isNumeric = cursor.next.isDigit
    // Only `20310302` may be followed by a clock without colons, or without a separator.
    let isCompact = cursor.digitCount == 8 || cursor.digitCount == 14
    guard let day = isNumeric ? WrittenDay.fromDigits(&cursor) : WrittenDay.fromName(&cursor) else {
      return nil
    }
    let hasSeparator = cursor.skip(oneOf: Self.separators)
    guard hasSeparator || isCompact else { return nil }
    let hasCompactClock = isCompact && cursor.digitCount == 6
    let clock = hasCompactClock ? WrittenClock.compact(&cursor) : WrittenClock.withColons(&cursor)
    guard let clock else { return nil }
    if hasWeekday { return finish(day, clock, .weekdayFirst) }
    return finish(day, clock, isNumeric ? .numeric : .monthFirst)
  }

  private mutating func timeOfDay() -> Timestamp? {
    guard let clock = WrittenClock.withColons(&cursor)?.finished(&cursor) else { return nil }
    // Two numbers with a colon between them may be anything.
    let hasSeconds = clock.second != nil
    guard hasSeconds || clock.hasHalfOfDay else { return nil }
    _ = cursor.attempt { WrittenZone.read(&$0) }
    return Timestamp(
      nanoseconds: Int64(clock.seconds * 1_000_000_000 + clock.fraction), end: cursor.position,
      spelling: .timeOfDay, hasDate: false, hasYear: false, hasSeconds: hasSeconds, hasZone: false)
  }

  /// Reads what may follow the fraction of a clock: `PM`, a zone and a year.
  private mutating func finish(_ day: WrittenDay, _ clock: WrittenClock, _ spelling: Timestamp.Spelling)
    -> Timestamp?
  {
    guard let clock = clock.finished(&cursor) else { return nil }
    let zone = cursor.attempt { WrittenZone.read(&$0) }
    var day = day
    // After glog's clock comes the number of a thread.
    if day.year == nil, spelling != .glog { day.year = attempt { $0.trailingYear() } }
    let hasPlausibleYear = spelling == .iso || Self.plausibleYears.contains(day.assumedYear)
    guard day.isValid, hasPlausibleYear else { return nil }
    return timestamp(day, clock, zone, spelling)
  }

  private mutating func trailingYear() -> Int? {
    guard cursor.skip(" "), let year = WrittenDay.fullYear(&cursor) else { return nil }
    guard Self.plausibleYears.contains(year), cursor.isAtEndOfWord else { return nil }
    return year
  }

  @inline(__always)
  private func timestamp(
    _ day: WrittenDay, _ clock: WrittenClock, _ zone: WrittenZone?, _ spelling: Timestamp.Spelling
  ) -> Timestamp? {
    guard Self.representableYears.contains(day.assumedYear) else { return nil }
    let offset = zone?.offset ?? 0
    let seconds = day.daysSince1970 * 86400 + clock.seconds - offset
    return Timestamp(
      nanoseconds: Int64(seconds * 1_000_000_000 + clock.fraction), end: cursor.position, spelling: spelling,
      hasYear: day.year != nil, hasSeconds: clock.second != nil, hasZone: zone?.isCertain == true,
      zoneMinutes: Int16(truncatingIfNeeded: offset / 60), interpretations: day.interpretations)
  }

  /// Runs a step, and returns to the current position if it fails.
  @inline(__always)
  private mutating func attempt<Value>(_ step: (inout Self) -> Value?) -> Value? {
    let start = cursor.position
    let value = step(&self)
    if value == nil { cursor.position = start }
    return value
  }
}
