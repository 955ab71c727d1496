package import TraceCore

/// A vote in a term in which the server seems to have voted before.
package struct PossibleSecondVote: Fact {
  package var lines: [SourcePosition] = []

  package init(at line: SourcePosition) { lines = [line] }

  package func sentence(_ words: any Wording) -> String {
    "A server voted for a peer in a term in which it had already voted, unless lines are missing."
  }
}
