package import TraceEvents

/// A server that restarted with a shorter log than it had.
package struct LogLoss: ServerFact {
  package var server: ServerID
  package var before: LogIndex
  package var after: LogIndex
  package var lines: [SourcePosition] = []

  package var datingLines: [SourcePosition] { Array(lines.suffix(1)) }

  /// Whether more entries are missing than the few unwritten ones that a crash may lose.
  package var isSignificant: Bool { before.rawValue - after.rawValue > 16 }
}
