/// Tells from the times of a log's first lines whether it is written from the end to the beginning.
///
/// Log viewers show and export the newest line first. Read as they stand, terms would fall. Only the direction of a whole file is
/// taken from its times, never the order of two lines.
struct LineOrder {
  /// Of lines with a whole date, and of those with a month and a day only.
  private var last: (dated: Int64?, undated: Int64?)
  private var first: (dated: Int64?, undated: Int64?)
  private var rises = 0
  private var falls = 0
  private var equals = 0
  /// A date without a year is read as one in 2000, and must not be compared with a full date.
  private static let startOf2001: Int64 = 978_307_200_000_000_000

  /// Whether the times of the lines fall as a rule: twice at least, or once in an excerpt that has
  /// lines of one time, and in which no time rises.
  static func isNewestFirst(_ prefix: [UInt8]) -> Bool {
    var order = LineOrder()
    for line in prefix.nonEmptyLines {
      if let time = TimeText.first(in: line.span) {
        order.add(time, to: time < startOf2001 ? \.undated : \.dated)
      } else if let time = TimeText.syslogDate(in: line.span) {
        order.add(time, to: \.undated)
      }
    }
    return order.falls > 2 * order.rises && (order.falls >= 2 || order.rises == 0 && order.equals > 0)
      && order.endsBeforeItsBeginning
  }

  private mutating func add(_ time: Int64, to kind: WritableKeyPath<(dated: Int64?, undated: Int64?), Int64?>)
  {
    if let before = last[keyPath: kind] {
      if time > before { rises += 1 }
      if time < before { falls += 1 }
      if time == before { equals += 1 }
    } else {
      first[keyPath: kind] = time
    }
    last[keyPath: kind] = time
  }

  private var endsBeforeItsBeginning: Bool {
    [\(dated: Int64?, undated: Int64?).dated, \.undated].contains { kind in
      guard let first = first[keyPath: kind], let last = last[keyPath: kind] else { return false }
      return last < first
    }
  }
}

extension TimeText {
  /// The first date and time among the first bytes of a line, in nanoseconds.
  static func first(in line: Span<UInt8>) -> Int64? {
    for i in 0..<min(line.count, 256) where isDigit(line, i) && (i == 0 || !isDigit(line, i - 1)) {
      if let date = date(in: line, at: i) { return Int64(bitPattern: date.number) }
      if let time = nanoseconds(in: line, at: i) { return time }
    }
    return nil
  }

  /// Nanoseconds since 1970, of 2001 and later: 19 digits.
  private static func nanoseconds(in line: Span<UInt8>, at start: Int) -> Int64? {
    guard line.endOfDigits(from: start) == start + 19 else { return nil }
    return (0..<19).reduce(into: 0) { $0 = $0 &* 10 &+ Int64(line[start + $1] - UInt8(ascii: "0")) }
  }

  private static func isDigit(_ line: Span<UInt8>, _ i: Int) -> Bool {
    line[i] >= UInt8(ascii: "0") && line[i] <= UInt8(ascii: "9")
  }
}
