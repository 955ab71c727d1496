/// Where the lines of one group show that changes of a log have no line.
///
/// The signs are an append that skips an index, a commit beyond the log, and a state with an entry that was never appended.
/// An omission puts in doubt one server's lines since its log was last exact. If several servers omit changes, the program
/// does so by habit, and then also where no later line shows it.
struct Omissions: Sendable {
  /// The lines of one server between two others.
  private struct Range: Sendable {
    let server: ServerID
    /// Nil if it begins with the file.
    let start: SourcePosition?
    var end: SourcePosition
  }

  /// Beyond that, a server's latest range grows.
  private static let rangeMaximum = 64

  private var ranges: [Range] = []
  /// Whether a whole kind of change has no lines.
  var isHabit = false

  var isEmpty: Bool { ranges.isEmpty && !isHabit }

  var first: UnusedEvidence? {
    ranges.first.map { UnusedEvidence(.omittedEntries, server: $0.server, at: $0.end) }
  }

  mutating func add(of server: ServerID, after start: SourcePosition?, before end: SourcePosition) {
    if (ranges.first?.server).isKnownToDiffer(from: server) { isHabit = true }
    let latest = ranges.lastIndex { $0.server == server && $0.end.file == end.file }
    if ranges.count >= Self.rangeMaximum, let latest { return ranges[latest].end = end }
    ranges.append(Range(server: server, start: start, end: end))
  }

  /// Whether the log that earlier lines give is shown to be outdated around a line.
  func covers(_ line: Witness) -> Bool {
    ranges(of: line.server, endingAfter: line.position).contains {
      $0.start.map { $0 < line.position } ?? true
    }
  }

  /// Whether a server's log may have changed without a line, at a line or before the next one.
  func mayFollow(_ line: SourcePosition, of server: ServerID) -> Bool {
    isHabit || ranges(of: server, endingAfter: line).contains { $0.start.mayBeAtMost(line) }
  }

  /// Whether a proof may rest on a log that has changed without a line.
  func putInDoubt(_ proof: [Witness]) -> Bool { isHabit || proof.contains(where: covers) }

  private func ranges(of server: ServerID, endingAfter line: SourcePosition) -> some Sequence<Range> {
    ranges.lazy.filter { $0.server == server && $0.end.file == line.file && line < $0.end }
  }
}
