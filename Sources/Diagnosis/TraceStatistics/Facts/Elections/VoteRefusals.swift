package import TraceEvents
import TraceHistory

/// The candidates to which a server refused its vote in one term.
package struct VoteRefusals: ServerFact {
  package var server: ServerID
  package var term: Term?
  package var candidates: [ServerID]
  package var lines: [SourcePosition] = []
}
