package import TraceEvents

/// A server forgets its vote when it restarts.
///
/// Raft Figure 2 (Persistent state).
package struct ForgetVoteOnRestart: Mutation {
  package static let description = MutationDescription(
    rule: "votedFor is on stable storage before the server responds",
    reference: "Raft Figure 2 (Persistent state)",
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 1),
    expected: [.init("VoteDurable", at: 4), .init("OneVotePerTerm", at: 4), .init("ElectionSafety", at: 7)])

  package var options = ModelOptions()

  package init() {}

  package func restart(_ i: ServerID, in state: inout ClusterState) throws(DisabledAction) {
    try raft.restart(i, in: &state)
    state[i].votedFor = nil
  }
}
