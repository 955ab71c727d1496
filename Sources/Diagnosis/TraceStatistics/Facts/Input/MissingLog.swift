package import TraceEvents
import TraceHistory

/// A server that takes part and has no lines of its own.
package struct MissingLog: ServerFact {
  package var server: ServerID
  /// The servers that are named only by their files, and may be this one.
  package var candidates: [ServerID] = []
  package var lines: [SourcePosition] = []
}
