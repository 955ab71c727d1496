package import TraceEvents
import TraceHistory

/// Servers that may each have led the same term.
package struct RivalClaims: Fact {
  package var leaders: [ServerID]
  package var term: Term
  package var lines: [SourcePosition] = []

  package init(leaders: [ServerID], term: Term, lines: [SourcePosition]) {
    self.leaders = leaders
    self.term = term
    self.lines = lines
  }

  package var needsAllLines: Bool { true }
}
