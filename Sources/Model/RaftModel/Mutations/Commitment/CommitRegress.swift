package import TraceEvents

/// A follower adopts the commit index of every request, so a delayed request can lower it.
///
/// Raft Figure 2 (Volatile state on all servers).
package struct CommitRegress: Mutation {
  package static let description = MutationDescription(
    rule: "commitIndex increases monotonically",
    reference: "Raft Figure 2 (Volatile state on all servers)",
    seenIn: ["PySyncObj#166"],
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("CommitMonotonic", at: 11)])

  package var options = ModelOptions()

  package init() {}

  package func followCommitIndex(_ i: ServerID, of request: Packet, in state: inout ClusterState) {
    state[i].commitIndex = min(request.leaderCommit, request.lastNewIndex)
  }
}
