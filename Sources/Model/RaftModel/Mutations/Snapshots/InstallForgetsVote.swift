package import TraceEvents

/// A server that installs a snapshot forgets its vote.
///
/// Raft Figure 13 · Figure 2 (Persistent state).
package struct InstallForgetsVote: Mutation {
  package static let description = MutationDescription(
    rule: "installing a snapshot changes neither currentTerm nor votedFor",
    reference: "Raft Figure 13 · Figure 2 (Persistent state)",
    seenIn: ["WRaft#118.4"],
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("SnapshotKeepsTermVote"), .init("OneVotePerTerm")])

  package var options = ModelOptions([.snapshots])

  package init() {}

  package func installSnapshot(
    _ i: ServerID, _ snapshot: ServerLog.SnapshotState, in state: inout ClusterState
  ) {
    raft.installSnapshot(i, snapshot, in: &state)
    state[i].votedFor = nil
  }
}
