package import TraceEvents
package import TraceHistory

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
  /// How many starts in a row failed in the downtime that follows.
  package var failedStarts = 0
  /// When the server went down, if earlier starts had failed for another cause.
  package var downSince: WallTime?
  /// The lines with which the last process ended, if it failed.
  var lastWords: [SourcePosition] = []
  package var lines: [SourcePosition] = []
}
