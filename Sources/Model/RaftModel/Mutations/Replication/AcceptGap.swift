package import TraceEvents

/// A follower accepts entries though its log ends before prevLogIndex, and acknowledges what it does not
/// hold.
///
/// Raft Figure 2 (AppendEntries RPC, 2).
///
/// Pipelining exposes the bug sooner, because the leader sends more entries before it has a response.
package struct AcceptGap: Mutation {
  package static let description = MutationDescription(
    rule: "entries are rejected if the log has no entry at prevLogIndex",
    reference: "Raft Figure 2 (AppendEntries RPC, 2)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 4, restartMaximum: 0),
    expected: [
      .init("PrevLogConform", at: 7), .init("MatchSound", at: 12), .init("CommitQuorum", at: 12),
      .init("StateMachineSafety", at: 14), .init("CommittedNeverOverwritten", at: 15),
    ])

  package var options = ModelOptions([.pipelining])

  package init() {}

  package func acceptsEntries(_ i: ServerID, of request: Packet, in state: ClusterState) -> Bool {
    request.term == state[i].currentTerm
      && (request.prevLog.index > state[i].log.lastIndex || state[i].log.contains(request.prevLog))
  }
}
