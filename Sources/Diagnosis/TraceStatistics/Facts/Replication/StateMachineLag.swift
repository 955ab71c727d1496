package import TraceCore

/// The largest and the last number of entries by which a state machine lagged behind the commit index.
package struct StateMachineLag: ServerFact {
  package var server: ServerID
  package var largest: Int
  /// The commit index at the largest lag.
  package var commitIndex: LogIndex
  package var last: Int
  package var lines: [SourcePosition] = []

  package var isNotable: Bool { false }

  package func sentence(_ words: any Wording) -> String {
    "\(words.name(server))'s apply lag peaked at \(words.entries(largest)) (commit index \(commitIndex)) "
      + "and was \(words.grouped(last)) at the end of its log."
  }
}
