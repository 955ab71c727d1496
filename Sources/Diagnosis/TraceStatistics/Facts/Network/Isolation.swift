package import TraceCore
package import TraceEvidence

/// Consecutive campaigns of one server that got no reply.
package struct Isolation: ServerFact {
  package var server: ServerID
  package var attempts: Int
  package var asked: [ServerID]
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server)) tried \(words.times(attempts))\(words.duration(duration, after: "in")) to be elected and got no reply from \(words.names(asked))."
  }
}
