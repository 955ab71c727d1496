package import TraceCore

/// A reset of the term or commit index that a reader treated as a restart.
package struct AssumedRestart: Fact {
  package var lines: [SourcePosition] = []

  package init(at line: SourcePosition) { lines = [line] }
}
