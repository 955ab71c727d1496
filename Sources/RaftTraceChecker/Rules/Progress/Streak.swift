/// Counts the lines in which a step fails to happen, and decides whether they are more than a burst.
struct Streak {
  private static let countMinimum = 10
  /// Without timestamps, only a higher count distinguishes a fault from messages that were in flight.
  private static let untimedCountMinimum = 30

  private(set) var count = 0
  let first: SeenLine
  private(set) var last: SeenLine

  init(_ line: SeenLine) {
    first = line
    last = line
  }

  mutating func add(_ line: SeenLine) {
    count += 1
    last = line
  }

  /// Nil without timestamps.
  var length: Duration? { first.duration(to: last) }

  var ends: [SeenLine] { [first, last] }

  /// Whether it is worth reporting if progress never resumed.
  var isLasting: Bool {
    let isTimed = first.isTimed && last.isTimed
    return Self.isLasting(count: count, length: isTimed ? first.bounds(to: last).least ?? .zero : nil)
  }

  /// - Parameter length: nil without timestamps.
  static func isLasting(count: Int, length: Duration?) -> Bool {
    length.map { count >= countMinimum && $0 >= Thresholds.stall } ?? (count >= untimedCountMinimum)
  }

  /// Whether it is worth reporting even though progress resumed.
  var isLongAlthoughEnded: Bool {
    count >= Self.countMinimum && first.bounds(to: last).least.isAtLeast(Thresholds.settling)
  }
}

extension Streak? {
  /// Counts a line, which begins the streak if there is none yet.
  mutating func addOrBegin(_ line: SeenLine) {
    if self == nil { self = Streak(line) }
    self?.add(line)
  }
}
