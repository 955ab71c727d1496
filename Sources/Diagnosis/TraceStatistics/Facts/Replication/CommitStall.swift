package import TraceCore
package import TraceEvidence

/// A leader whose commit index did not advance although a majority had acknowledged later entries.
package struct CommitStall: ServerFact {
  package var server: ServerID
  var stall: CommitProgress.Stall
  /// Those of the stall, by their canonical IDs.
  package var followers: [ServerID]
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "The commit index of \(words.name(server)), leader in \(words.term(stall.term)), stayed at \(stall.commit)"
      + "\(words.duration(duration, after: "for")), although \(words.names(followers)) acknowledged entries up to index \(stall.acknowledged)."
  }
}
