package import TraceEvents
import TraceHistory

/// A line that seems to show a restart, or a second vote in one term.
package struct DoubtfulLine: Fact {
  package enum Kind { case restart, secondVote }

  package var kind: Kind
  package var lines: [SourcePosition]

  package init(_ kind: Kind, at line: SourcePosition) {
    self.kind = kind
    lines = [line]
  }
}
