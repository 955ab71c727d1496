package import TraceEvents
import TraceHistory

/// How many voters took part in a leader's term.
package struct TermParticipation: ServerFact {
  package var server: ServerID
  package var term: Term
  package var count: Int
  package var voters: Int
  /// The voters that no line shows taking part.
  package var absent: [ServerID]
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }
}
