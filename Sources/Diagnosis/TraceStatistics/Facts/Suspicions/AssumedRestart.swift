package import TraceCore

/// A reset of the term or commit index that a reader treated as a restart.
package struct AssumedRestart: Fact {
  package var lines: [SourcePosition] = []

  package init(at line: SourcePosition) { lines = [line] }

  package func sentence(_ words: any Wording) -> String {
    "The term or commit index was reset here, so a restart was assumed."
  }
}
