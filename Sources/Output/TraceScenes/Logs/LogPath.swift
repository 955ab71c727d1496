package import RaftTraceChecker
import TraceFormat

/// A server's log at one of its lines, which is a path from the top of the tree of entries.
package struct LogPath {
  package var server: ServerID
  package var last: LogPosition
  package var runs: [ShownLog.Run] = []
  /// The entries whose commands are known; they may lie beyond `last`.
  package var commands: [LogEntry] = []
  /// Whether the log is known to end in `last` at the server's last line.
  package var isExact = false
  /// The index up to which a line shows this log to be committed.
  package var commit: (index: LogIndex, line: Witness)?

  package func command(at position: LogPosition) -> PayloadHash? {
    commands.first { $0.position == .known(position) }?.payload.value
  }

  /// The path up to an index; all of it if the term of that entry is not known.
  func prefix(through index: LogIndex) -> LogPath {
    guard let run = runs.last(where: { $0.indices.contains(index) }) else { return self }
    var path = self
    path.last = LogPosition(term: run.term, index: index)
    return path
  }
}
