/// Finds the passages of another member's log in a server's log, by their failures to reach that very server.
///
/// A passage is a run of log lines of which none names its server or begins a process.
struct PastedLines {
  /// The first lines of such passages, from the survey of the file's first lines and from the lines so far.
  var starts: Set<Int> = []
  private var start = 1

  /// Whether the current passage is another member's.
  var isActive: Bool { !starts.isEmpty && starts.contains(start) }

  /// Whether the latest line belongs to such a passage, and does not just precede one.
  func contains(_ line: Int) -> Bool { isActive && line != start - 1 }

  mutating func endPassage(at line: Int) { start = line + 1 }

  mutating func disownPassage() { starts.insert(start) }
}
