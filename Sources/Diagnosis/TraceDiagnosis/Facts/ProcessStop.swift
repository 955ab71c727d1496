package import TraceCore

/// The end of a server's process.
package struct ProcessStop: ServerFact {
  package var server: ServerID
  package var manner: ClusterHistory.ProcessEnd.Manner
  /// Whether the line is only the last one before a restart, so that the process ended at some later time.
  package var isLastLine = false
  /// Whether the line is the crash itself, as in the trace of a test.
  package var isCrash = false
  /// Whether the line only says that the server is sealed, so that its process may still run.
  package var isSeal = false
  package var lines: [SourcePosition] = []
}
