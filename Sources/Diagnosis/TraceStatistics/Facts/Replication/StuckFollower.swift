package import TraceCore
package import TraceEvidence

/// A follower that kept rejecting AppendEntries.
package struct StuckFollower: ServerFact {
  package var server: ServerID
  package var leader: ServerID
  package var run: AppendRejections.Run
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []
}
