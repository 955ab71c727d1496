/// Detects a change of process from the sequence numbers that processes give their lines.
struct LineNumbering {
  /// A process logs its startup within this many lines.
  static let firstLineCount = 20

  /// The sequence number, line number and time of the latest line that had a sequence number.
  private var latest: (number: UInt64, line: Int, time: UInt64?)?

  /// Whether a startup line with this sequence number can mark the start of a process.
  ///
  /// A running process repeats its startup line in each new log file, but with a high number.
  static func mayBegin(_ number: UInt64?) -> Bool { number ?? 0 <= firstLineCount }

  /// Like `mayBegin`, but false if the sequence number continues that of the previous line.
  func mayBeFirst(_ number: UInt64?) -> Bool {
    Self.mayBegin(number) && number ?? 0 <= latest?.number ?? .max
  }

  /// Whether a line may come from another process than the previous line, although no startup line was seen.
  ///
  /// Its sequence number does not increase, or numbers are skipped while time goes backwards. A clock reset alone skips no
  /// numbers. `begins` says that the line starts a process, so it is not compared with earlier lines.
  mutating func isFromOtherProcess(_ facts: LineFacts, at line: Int, begins: Bool) -> Bool {
    if begins { latest = nil }
    guard let number = facts.sequence else { return false }
    let time = facts.value(of: .time)
    defer { latest = (number, line, time) }
    guard let latest else { return false }
    if number <= latest.number { return true }
    guard let time, let earlier = latest.time else { return false }
    return number - latest.number > abs(line - latest.line) && time < earlier
  }
}
