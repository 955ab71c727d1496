package import TraceCore

/// A vote in a term in which the server seems to have voted before.
package struct PossibleSecondVote: Fact {
  package var lines: [SourcePosition] = []

  package init(at line: SourcePosition) { lines = [line] }
}
