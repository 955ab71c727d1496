/// Lines that wait for a later line of the file to name their server.
///
/// A new process may log its recovered state before its identity, and may exit before it logs the identity.
struct WaitingLines {
  struct Line {
    let facts: LineFacts
    let rule: Int
    let number: Int
  }

  private static let lineMaximum = 4096

  /// How a line shows that it is the first of a process.
  enum Beginning {
    /// The line is a startup line: its rule has `ownerFollows`.
    case startupLine
    /// The line's sequence number does not continue that of the previous line.
    case sequenceBreak
  }

  /// Whether lines that name no server wait for one that does.
  private(set) var isWaiting = false
  /// Whether lines of several processes alternate, so that they cannot be attributed.
  private(set) var isBroken = false
  /// Whether a startup line was seen.
  private(set) var hasStartupLine = false
  /// The lines of the latest process.
  private(set) var lines: [Line] = []
  /// The lines of each earlier process that was never named.
  private(set) var earlier: [[Line]] = []

  var count: Int { earlier.reduce(lines.count) { $0 + $1.count } }
  var all: [Line] { earlier.joined() + lines }
  var isFull: Bool { count >= Self.lineMaximum }

  /// Queues a line, which may begin a process; returns the lines that must be dropped.
  mutating func add(_ line: Line, begins: Beginning?) -> [Line] {
    if begins == .startupLine { hasStartupLine = true }
    // The numbering breaks in the middle of a process, or too early: several processes' lines alternate.
    if begins == .sequenceBreak, !lines.isEmpty,
      !LineNumbering.mayBegin(line.facts.sequence)
        || !hasStartupLine && lines.count < LineNumbering.firstLineCount
    {
      return giveUp() + [line]
    }
    // A process may log several startup lines, but none of them twice.
    if begins != nil, lines.contains(where: { $0.rule == line.rule || line.facts.sequence != nil }) {
      endProcess()
    }
    guard !isBroken, lines.count < Self.lineMaximum else { return [line] }
    isWaiting = true
    lines.append(line)
    return []
  }

  /// Ends the latest process, so that the next server name does not apply to it.
  mutating func endProcess() {
    if !lines.isEmpty { earlier.append(lines) }
    lines = []
  }

  /// Stops waiting for the lines' server to be named, and returns the lines.
  mutating func giveUp() -> [Line] {
    isBroken = isWaiting
    defer {
      lines = []
      earlier = []
    }
    return all
  }

  /// Removes and returns the lines of the earlier processes.
  mutating func takeEarlier() -> [[Line]] {
    defer { earlier = [] }
    return earlier
  }

  /// Returns the lines of the latest process and ends the wait.
  mutating func take() -> [Line] {
    defer { self = WaitingLines() }
    return lines
  }
}
