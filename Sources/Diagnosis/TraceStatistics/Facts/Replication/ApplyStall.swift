package import TraceCore
package import TraceEvidence

/// A state machine that applied nothing while entries were committed.
package struct ApplyStall: ServerFact {
  package var server: ServerID
  var stall: ApplyProgress.Standstill
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server)) stopped applying at index \(stall.applied)\(words.duration(duration, after: "for")), while the "
      + "commit index reached \(stall.commit). Its state machine is stale."
  }
}
