package import TraceCore

/// A server that reported the same problem about all its peers at once.
package struct ProblemWithAllPeers: ServerFact {
  package var server: ServerID
  package var trouble: TroubleReport.Trouble
  package var peers: [ServerID]
  package var count: Int
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    let what = trouble == .lateHeartbeat ? "sent late heartbeats to" : "lost contact with"
    return "\(words.name(server)) \(what) all its peers at the same time (\(words.times(count))). "
      + "Unless they all stopped, the fault is in its own host or link."
  }
}
