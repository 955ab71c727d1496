package import TraceEvents
import TraceHistory

/// Terms that began in quick succession, as one server saw them.
package struct ElectionStorm: ServerFact {
  package var server: ServerID
  package var count: Int
  package var first: Term
  package var last: Term
  package var duration: DurationBounds
  package var onlyCandidate: ServerID?
  package var lines: [SourcePosition] = []
}
