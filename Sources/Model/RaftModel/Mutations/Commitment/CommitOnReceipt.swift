package import TraceEvents

/// A follower commits what it receives at once.
///
/// Raft Figure 2 (AppendEntries RPC, 5).
package struct CommitOnReceipt: Mutation {
  package static let description = MutationDescription(
    rule: "a follower commits no further than its leader",
    reference: "Raft Figure 2 (AppendEntries RPC, 5)",
    serverCount: 5,
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 8, restartMaximum: 0),
    expected: [.init("FollowerCommitBound"), .init("LeaderCompleteness")])

  package var options = ModelOptions()

  package init() {}

  package func followCommitIndex(_ i: ServerID, of request: Packet, in state: inout ClusterState) {
    state[i].commitIndex = max(state[i].commitIndex, request.lastNewIndex)
  }
}
