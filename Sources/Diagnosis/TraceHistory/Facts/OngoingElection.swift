package import TraceCore
package import TraceEvidence

/// A server that is still trying to be elected when its log ends.
package struct OngoingElection: ServerFact {
  package var server: ServerID
  package var term: Term?
  package var attempts: Int
  package var duration: DurationBounds
  /// Whether the other voters are too few to have a leader.
  package var isWholeCluster = false
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    let time = duration.lower.value.map { "the last \(words.duration($0)) of its log" }
    guard attempts > 1 else {
      return
        "\(words.name(server)) was still waiting for votes \(time.map { "for \($0)" } ?? "at the end of its log")."
    }
    return
      "\(words.name(server)) tried at least \(words.times(attempts)) to be elected \(time.map { "in \($0)" } ?? "at the end of its log"), without success."
  }
}
