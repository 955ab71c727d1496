package import TraceEvents

/// A follower truncates its log after prevLogIndex even if no entry conflicts with the new ones.
///
/// Raft Figure 2 (AppendEntries RPC, 3).
package struct TruncateAlways: Mutation {
  package static let description = MutationDescription(
    rule: "only an entry that conflicts with a new one is deleted, with those that follow it",
    reference: "Raft Figure 2 (AppendEntries RPC, 3)",
    seenIn: ["RaftOS#26"],
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [
      .init("NoNeedlessTruncate", at: 8), .init("MatchSound", at: 9), .init("CommitQuorum", at: 9),
      .init("CommittedNeverOverwritten", at: 11), .init("LeaderCompleteness", at: 12),
    ])

  package var options = ModelOptions()

  package init() {}

  package func storeEntries(_ i: ServerID, of request: Packet, in state: inout ClusterState) {
    state[i].log.truncate(from: request.prevLog.index.next)
    raft.storeEntries(i, of: request, in: &state)
  }
}
