package import TraceCore
package import TraceEvidence

/// A state machine that applied nothing while entries were committed.
package struct ApplyStall: ServerFact {
  package var server: ServerID
  package var stall: ApplyProgress.Standstill
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []
}
