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

  package func sentence(_ words: any Wording) -> String {
    let name = words.name(server)
    switch manner {
    case .shutdown: return isSeal ? "\(name) was sealed." : "\(name) shut down."
    case .fatalError: return "\(name) ended with a fatal error."
    case _ where isCrash: return "\(name) crashed."
    default:
      return isLastLine
        ? "\(name) ended after this line." : "A peer lost its connection to \(name), or was refused."
    }
  }
}
