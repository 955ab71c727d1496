package import TraceEvents

/// A follower adopts its leader's commit index even if its own log is shorter.
///
/// Raft Figure 2 (AppendEntries RPC, 5).
///
/// A heartbeat exposes the bug, because its `prevLogIndex` can be lower than its `leaderCommit`.
package struct CommitWithoutMin: Mutation {
  package static let description = MutationDescription(
    rule: "a follower commits min(leaderCommit, index of last new entry)",
    reference: "Raft Figure 2 (AppendEntries RPC, 5)",
    bounds: Bounds(
      termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0, sendsHeartbeats: true),
    expected: [
      .init("CommitLeLast", at: 9), .init("FollowerCommitBound", at: 9), .init("StateMachineSafety", at: 13),
      .init("CommittedNeverOverwritten", at: 15),
    ])

  package var options = ModelOptions()

  package init() {}

  package func followCommitIndex(_ i: ServerID, of request: Packet, in state: inout ClusterState) {
    state[i].commitIndex = max(state[i].commitIndex, request.leaderCommit)
  }
}
