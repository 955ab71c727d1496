package import TraceEvents

/// A server grants its vote even if it has already voted for another candidate in the term.
///
/// Raft Figure 2 (RequestVote RPC, 2).
package struct VoteTwice: Mutation {
  package static let description = MutationDescription(
    rule: "a server votes for at most one candidate in a term",
    reference: "Raft Figure 2 (RequestVote RPC, 2)",
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [
      .init("OneVotePerTerm", at: 4), .init("ElectionSafety", at: 6), .init("LogMatching", at: 8),
      .init("CommitQuorum", at: 13),
    ])

  package var options = ModelOptions()

  package init() {}

  package func grantsVote(_ i: ServerID, to request: Packet, in state: ClusterState) -> Bool {
    request.term == state[i].currentTerm && isUpToDate(request.lastLog, comparedWith: state[i].lastLog)
  }
}
