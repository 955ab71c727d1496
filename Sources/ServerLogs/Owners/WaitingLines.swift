/// Lines whose server is the one that a later line of the file names first.
///
/// A new process may say what it recovered before it says who it is, and may end before it does.
struct WaitingLines {
  struct Line {
    let facts: LineFacts
    let rule: Int
    let number: Int
  }

  /// The most lines that wait.
  private static let lineMaximum = 4096

  /// How a line shows that it is the first of a process.
  enum Beginning {
    case told
    /// Its number is not behind that of the line before.
    case untold
  }

  /// Whether lines that name no server wait for one that does.
  private(set) var isWaiting = false
  /// True where lines of several processes alternate, so that it will not be told whose they are.
  private(set) var isBroken = false
  /// Whether a line has told that a process begins.
  private(set) var isTold = false
  /// Those of the latest process.
  private(set) var lines: [Line] = []
  /// Those of each process before it that no line has named.
  private(set) var earlier: [[Line]] = []

  var count: Int { earlier.reduce(lines.count) { $0 + $1.count } }
  var all: [Line] { earlier.joined() + lines }
  var isFull: Bool { count >= Self.lineMaximum }

  /// Lets a line wait, the first of a process where it `begins` one; returns the lines that must be dropped.
  mutating func add(_ line: Line, begins: Beginning?) -> [Line] {
    if begins == .told { isTold = true }
    if begins == .untold, !lines.isEmpty,
      !LineNumbering.mayBegin(line.facts.sequence) || !isTold && lines.count < LineNumbering.firstLineCount
    {
      return giveUp() + [line]
    }
    // A process may print several lines of that kind, but none of them twice.
    if begins != nil, lines.contains(where: { $0.rule == line.rule || line.facts.sequence != nil }) {
      endProcess()
    }
    guard !isBroken, lines.count < Self.lineMaximum else { return [line] }
    isWaiting = true
    lines.append(line)
    return []
  }

  /// Takes note that the next name is not that of the latest process.
  mutating func endProcess() {
    if !lines.isEmpty { earlier.append(lines) }
    lines = []
  }

  /// Stops waiting for the lines' server to be named, and returns the lines.
  mutating func giveUp() -> [Line] {
    isBroken = isWaiting
    defer { (lines, earlier) = ([], []) }
    return all
  }

  /// The lines of the processes before the latest, which wait no longer.
  mutating func takeEarlier() -> [[Line]] {
    defer { earlier = [] }
    return earlier
  }

  /// The lines of the latest process, in order; none waits any longer.
  mutating func take() -> [Line] {
    defer { self = WaitingLines() }
    return lines
  }
}
