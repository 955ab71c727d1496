package import TraceEvents

/// A leader adopts the matchIndex of every acknowledgement, so a delayed one can lower it.
///
/// Raft Figure 2 (Volatile state on leaders).
package struct MatchRegress: Mutation {
  package static let description = MutationDescription(
    rule: "matchIndex increases monotonically",
    reference: "Raft Figure 2 (Volatile state on leaders)",
    seenIn: ["RaftOS#25"],
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("MatchMonotonic", at: 10)])

  package var options = ModelOptions()

  package init() {}

  package func recordMatch(_ i: ServerID, of j: ServerID, upTo index: LogIndex, in state: inout ClusterState)
  {
    raft.recordMatch(i, of: j, upTo: index, in: &state)
    state[i].matchIndex[j] = index
  }
}
