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

  /// Whether the times of the lines fall as a rule: twice at least, or once in an excerpt that has
  /// lines of one time, and in which no time rises.
  static func isNewestFirst(_ prefix: [UInt8]) -> Bool {
    var order = LineOrder()
    for line in prefix.nonEmptyLines {
      guard let time = Timestamp.first(in: line.span), time.hasDate else { continue }
      order.add(time.nanoseconds, to: time.hasYear ? \.dated : \.undated)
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
