package import TraceEvents

/// A server loses its log when it restarts, though it has acknowledged the entries.
///
/// Raft Figure 2 (Persistent state).
package struct LoseLogOnRestart: Mutation {
  package static let description = MutationDescription(
    rule: "the log is on stable storage before the server responds",
    reference: "Raft Figure 2 (Persistent state)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 1),
    expected: [
      .init("RestartRestores", at: 8), .init("CommitQuorum", at: 8), .init("LeaderCompleteness", at: 11),
    ])

  package var options = ModelOptions()

  package init() {}

  package func restart(_ i: ServerID, in state: inout ClusterState) throws(DisabledAction) {
    try raft.restart(i, in: &state)
    state[i].log.truncate(from: state[i].log.firstIndex)
  }
}
