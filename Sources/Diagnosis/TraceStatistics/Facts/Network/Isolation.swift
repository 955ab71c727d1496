package import TraceEvents
import TraceHistory

/// Consecutive campaigns of one server that got no reply.
package struct Isolation: ServerFact {
  package var server: ServerID
  package var attempts: Int
  package var asked: [ServerID]
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []
}
