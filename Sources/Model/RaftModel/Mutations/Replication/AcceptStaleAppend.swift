package import TraceEvents

/// A server accepts entries of a leader whose term is over.
///
/// Raft Figure 2 (AppendEntries RPC, 1).
package struct AcceptStaleAppend: Mutation {
  package static let description = MutationDescription(
    rule: "an AppendEntries request from an earlier term is rejected",
    reference: "Raft Figure 2 (AppendEntries RPC, 1)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [
      .init("StaleIgnored", at: 12), .init("MatchSound", at: 13), .init("CommitQuorum", at: 13),
      .init("CommittedNeverOverwritten", at: 15),
    ])

  package var options = ModelOptions()

  package init() {}

  package func acceptsEntries(_ i: ServerID, of request: Packet, in state: ClusterState) -> Bool {
    state[i].log.contains(request.prevLog)
  }
}
