package import TraceEvents
import TraceHistory

/// A leader that sent nothing for far longer than usual, and lost leadership soon after.
package struct SilentLeader: ServerFact {
  package var server: ServerID
  package var term: Term?
  /// How many messages it sent in its term.
  package var messages: Int
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []
}
