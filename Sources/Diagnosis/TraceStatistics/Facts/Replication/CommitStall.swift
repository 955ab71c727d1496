package import TraceCore
package import TraceEvidence

/// A leader whose commit index did not advance although a majority had acknowledged later entries.
package struct CommitStall: ServerFact {
  package var server: ServerID
  package var stall: CommitProgress.Stall
  /// Those of the stall, by their canonical IDs.
  package var followers: [ServerID]
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []
}
