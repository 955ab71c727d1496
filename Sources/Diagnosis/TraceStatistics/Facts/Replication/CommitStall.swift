package import TraceCore
package import TraceEvidence

/// A leader whose commit index did not advance although a majority had acknowledged later entries.
package struct CommitStall: ServerFact {
  package var server: ServerID
  package var term: Term?
  package var commitIndex: LogIndex
  package var followers: [ServerID]
  package var acknowledged: LogIndex
  /// How often it showed the same commit index after a further acknowledgement.
  package var count: Int
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "The commit index of \(words.name(server)), leader in \(words.term(term)), stayed at \(commitIndex)"
      + "\(words.duration(duration, after: "for")), although \(words.names(followers)) acknowledged entries up to index \(acknowledged)."
  }
}
