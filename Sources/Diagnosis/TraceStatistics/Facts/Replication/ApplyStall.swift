package import TraceCore
package import TraceEvidence

/// A state machine that applied nothing while entries were committed.
package struct ApplyStall: ServerFact {
  package var server: ServerID
  package var lastApplied: LogIndex
  package var commitIndex: LogIndex
  package var reports: Int
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server)) stopped applying at index \(lastApplied)\(words.duration(duration, after: "for")), while the "
      + "commit index reached \(commitIndex). Its state machine is stale."
  }
}
