import TraceEvents

/// The time zone of a timestamp, and how each spelling of it is read from a `TimeCursor`.
///
/// To read another abbreviation, add it to `minutesEast`; it has at most four letters. Tested by `TimestampTests`.
struct WrittenZone {
  /// In seconds east of UTC.
  var offset: Int
  /// False for an abbreviation with several meanings.
  var isCertain = true

  static var universal: WrittenZone { WrittenZone(offset: 0) }

  /// `Z`, `+01:00`, `+0100`, `+01`, `CET`, `GMT+1` or `+0100 CET`, with or without a space before it.
  static func read(_ cursor: inout TimeCursor) -> WrittenZone? {
    let isApart = cursor.skip(" ")
    if let zone = cursor.attempt({ numeric(&$0, isApart: isApart) }) {
      _ = cursor.attempt { nameAfterOffset(&$0) }
      _ = cursor.attempt { endOfRegion(&$0) }
      return zone
    }
    guard let zone = named(&cursor) else { return nil }
    if zone.offset == 0, let shifted = cursor.attempt({ numeric(&$0) }) { return shifted }
    if isApart, !cursor.isAtEndOfWord { return nil }
    return zone
  }

  /// `Z`, `+hh`, `+hhmm` or `+hh:mm` without a space before it; consumes nothing if there is none.
  @inline(__always)
  static func attached(_ cursor: inout TimeCursor) -> WrittenZone? {
    if cursor.skip("Z") || cursor.skip("z") { return universal }
    guard cursor[2].isDigit else { return nil }
    return cursor.attempt { numeric(&$0) }
  }

  /// - Parameter isApart: after a space, `-5` may be any number, so an offset then needs minutes and at most 14 hours.
  private static func numeric(_ cursor: inout TimeCursor, isApart: Bool = false) -> WrittenZone? {
    let isWest = cursor.skip("-")
    guard isWest || cursor.skip("+") else { return nil }
    let count = cursor.digitCount
    let isCompact = count == 4
    guard isCompact || count <= 2, let hours = cursor.digits(min(count, 2)) else { return nil }
    let minutes = isCompact ? cursor.digits(2) : cursor.attempt { minutesAfterColon(&$0) }
    guard hours <= 23, minutes.mayBeAtMost(59) else { return nil }
    if isApart {
      guard hours <= 14, minutes != nil else { return nil }
    }
    let seconds = hours * 3600 + (minutes ?? 0) * 60
    return WrittenZone(offset: isWest ? -seconds : seconds)
  }

  private static func minutesAfterColon(_ cursor: inout TimeCursor) -> Int? {
    guard cursor.skip(":") else { return nil }
    return cursor.digits(2)
  }

  /// The `CET` of Go's `+0100 CET`.
  private static func nameAfterOffset(_ cursor: inout TimeCursor) -> WrittenZone? {
    guard cursor.skip(" "), let zone = named(&cursor), cursor.isAtEndOfWord else { return nil }
    return zone
  }

  /// Consumes Java's `[Europe/Berlin]` after an offset.
  private static func endOfRegion(_ cursor: inout TimeCursor) -> Int? {
    guard cursor.skip("["), cursor.letterCount > 0 else { return nil }
    cursor.position += cursor.letterCount
    guard cursor.skip("/") else { return nil }
    while cursor.letterCount > 0 || cursor.next.isOne(of: "_/") { cursor.position += 1 }
    return cursor.skip("]") ? cursor.position : nil
  }

  private static func named(_ cursor: inout TimeCursor) -> WrittenZone? {
    let count = cursor.letterCount
    let mayBeName = cursor.next < UInt8(ascii: "a") || cursor.next.is("z")
    guard 1...4 ~= count, mayBeName else { return nil }
    let key = key(cursor.bytes(count))
    guard let known = zones.first(where: { $0.key == key }) else { return nil }
    cursor.position += count
    return known.zone
  }

  /// Packs a name of up to four letters into a number.
  private static func key(_ name: some Sequence<UInt8>) -> UInt32 { name.reduce(0) { $0 << 8 | UInt32($1) } }

  private static let zones: [(key: UInt32, zone: WrittenZone)] = minutesEast.map { name, minutes in
    (key(name.utf8), WrittenZone(offset: minutes * 60, isCertain: !namesWithSeveralMeanings.contains(name)))
  }
  private static let minutesEast: KeyValuePairs<String, Int> = [
    "Z": 0, "z": 0, "UTC": 0, "UT": 0, "GMT": 0, "WET": 0, "WEST": 60, "BST": 60, "CET": 60, "CEST": 120,
    "EET": 120, "EEST": 180, "MSK": 180, "IST": 330, "SGT": 480, "HKT": 480, "AWST": 480, "JST": 540,
    "KST": 540, "AEST": 600, "AEDT": 660, "NZST": 720, "NZDT": 780, "BRT": -180, "EST": -300, "EDT": -240,
    "CST": -360, "CDT": -300, "MST": -420, "MDT": -360, "PST": -480, "PDT": -420, "AKST": -540, "AKDT": -480,
    "HST": -600,
  ]
  private static let namesWithSeveralMeanings: Set<String> = ["CST", "IST", "BST"]
}
