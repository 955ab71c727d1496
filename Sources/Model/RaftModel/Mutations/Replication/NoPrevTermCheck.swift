package import TraceEvents

/// A follower looks only whether its log reaches prevLogIndex, and not at the term there.
///
/// Raft Figure 2 (AppendEntries RPC, 2).
package struct NoPrevTermCheck: Mutation {
  package static let description = MutationDescription(
    rule: "entries are rejected if the term of the entry at prevLogIndex is not prevLogTerm",
    reference: "Raft Figure 2 (AppendEntries RPC, 2)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [
      .init("PrevLogConform", at: 15), .init("LogMatching", at: 15), .init("MatchSound", at: 15),
      .init("StateMachineSafety", at: 17),
    ])

  package var options = ModelOptions()

  package init() {}

  package func acceptsEntries(_ i: ServerID, of request: Packet, in state: ClusterState) -> Bool {
    request.term == state[i].currentTerm && request.prevLog.index <= state[i].log.lastIndex
  }
}
