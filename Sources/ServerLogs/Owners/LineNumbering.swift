/// The numbers that processes give their lines, which show where the lines of another one begin.
struct LineNumbering {
  /// A process has begun to take part within so many lines.
  static let firstLineCount = 20

  /// Of the latest line that has a number: that, its place in the file, and its time.
  private var latest: (number: UInt64, line: Int, time: UInt64?)?

  /// Whether a line that processes begin with does so here: one that has printed many prints it again for a new log file.
  static func mayBegin(_ number: UInt64?) -> Bool { number ?? 0 <= firstLineCount }

  /// The same behind the lines so far: a number that goes on is of their process, however few they are.
  func mayBeFirst(_ number: UInt64?) -> Bool {
    Self.mayBegin(number) && number ?? 0 <= latest?.number ?? .max
  }

  /// Whether a line may be of another process than the one before it, though no line tells that one begins.
  ///
  /// Its number is no greater; or numbers are left out and the time steps back. A clock that was set back leaves out no number.
  mutating func isOfOtherProcess(_ facts: LineFacts, at line: Int, begins: Bool) -> Bool {
    if begins { latest = nil }
    guard let number = facts.sequence else { return false }
    let time = facts.value(of: .time)
    defer { latest = (number, line, time) }
    guard let latest else { return false }
    if number <= latest.number { return true }
    return number - latest.number > abs(line - latest.line) && time ?? .max < latest.time ?? 0
  }
}
