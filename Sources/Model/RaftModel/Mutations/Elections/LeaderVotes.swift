package import TraceEvents

/// A candidate or leader votes for another in its own term, as if its vote for itself did not count.
///
/// Raft §5.2 · Figure 2 (Candidates).
package struct LeaderVotes: Mutation {
  package static let description = MutationDescription(
    rule: "a server that voted for itself cannot vote again in that term",
    reference: "Raft §5.2 · Figure 2 (Candidates)",
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("OneVotePerTerm", at: 3), .init("ElectionSafety", at: 6)])

  package var options = ModelOptions()

  package init() {}

  package func grantsVote(_ i: ServerID, to request: Packet, in state: ClusterState) -> Bool {
    request.term == state[i].currentTerm
      && (state[i].votedFor == nil || state[i].votedFor == request.source || state[i].votedFor == i)
      && isUpToDate(request.lastLog, comparedWith: state[i].lastLog)
  }
}
