/// Lines whose server is the one that a later line of the file names first.
///
/// A new process may say what it recovered before it says who it is. Where a second one begins before the first was
/// named, the file may be a merge, and whose the lines are cannot be told.
struct WaitingLines {
  struct Line {
    let facts: LineFacts
    let rule: Int
    let number: Int
  }

  /// The most lines that wait: behind a told beginning the later ones are nobody's; otherwise all are.
  private static let lineMaximum = 256

  /// How a line shows that it is the first of a process.
  enum Beginning {
    case told
    /// Its number is not behind that of the line before.
    case untold
  }

  /// Whether lines that name no server wait for one that does.
  private(set) var isWaiting = false
  /// True where a process has begun, and it will not be told which.
  private(set) var isBroken = false
  /// Whether a line has told that a process begins.
  private(set) var isTold = false
  private(set) var lines: [Line] = []

  /// Lets a line wait, the first of a process where it `begins` one; returns how many lines are nobody's for it.
  mutating func add(_ line: Line, begins: Beginning?) -> Int {
    if begins == .told { isTold = true }
    // A process may print several lines of that kind, but none of them twice.
    let isOther = begins != nil && lines.contains { begins == .untold || $0.rule == line.rule }
    let isFull = lines.count == Self.lineMaximum
    if isFull, isTold, begins == nil { return 1 }
    if isOther || isFull { isBroken = true }
    isWaiting = true
    lines.append(line)
    guard isBroken else { return 0 }
    defer { lines = [] }
    return lines.count
  }

  /// Takes note that the lines wait in vain; returns how many they are.
  mutating func giveUp() -> Int {
    isBroken = isWaiting
    defer { lines = [] }
    return lines.count
  }

  /// The lines that waited, in order; none waits any longer.
  mutating func take() -> [Line] {
    defer { self = WaitingLines() }
    return lines
  }
}
