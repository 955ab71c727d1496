package import TraceEvents

/// A follower commits up to its own last entry, which the request need not have shown to be the leader's.
///
/// Raft Figure 2 (AppendEntries RPC, 5).
///
/// A heartbeat exposes the bug, because its `prevLogIndex` can be lower than its `leaderCommit`.
package struct CommitByOwnLog: Mutation {
  package static let description = MutationDescription(
    rule: "a follower commits min(leaderCommit, index of last new entry)",
    reference: "Raft Figure 2 (AppendEntries RPC, 5)",
    bounds: Bounds(
      termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0, sendsHeartbeats: true),
    expected: [.init("FollowerCommitBound"), .init("StateMachineSafety")])

  package var options = ModelOptions()

  package init() {}

  package func followCommitIndex(_ i: ServerID, of request: Packet, in state: inout ClusterState) {
    state[i].commitIndex = max(state[i].commitIndex, min(request.leaderCommit, state[i].log.lastIndex))
  }
}
