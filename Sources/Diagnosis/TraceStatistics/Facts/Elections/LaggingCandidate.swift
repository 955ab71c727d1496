package import TraceCore

/// A candidate whose log stayed the same over several vote requests, while a voter's log grew.
package struct LaggingCandidate: ServerFact {
  package var server: ServerID
  package var voter: ServerID
  package var index: LogIndex
  package var voterIndex: LogIndex
  package var requests: Int
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server))'s log stayed at index \(index) over \(requests) vote requests, while that of \(words.name(voter)) "
      + "grew to \(voterIndex). It receives no entries, so it is probably partitioned or stalled."
  }
}
