package import TraceEvents

/// A candidate begins its next campaign with the votes of its previous one.
///
/// Raft §5.2 · Figure 2 (Candidates).
///
/// The fault needs five servers. With three, the first vote from a peer wins the election, so no vote is left to carry over.
package struct CandidateKeepsVotes: Mutation {
  package static let description = MutationDescription(
    rule: "a campaign begins with the candidate's own vote alone",
    reference: "Raft §5.2 · Figure 2 (Candidates)",
    serverCount: 5,
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 8, restartMaximum: 0),
    expected: [.init("CountedVotesReal"), .init("LeaderHasQuorum"), .init("ElectionSafety")])

  package var options = ModelOptions()

  package init() {}

  package func startElection(_ i: ServerID, isTransfer: Bool, in state: inout ClusterState) {
    let votes = state[i].votesGranted
    raft.startElection(i, isTransfer: isTransfer, in: &state)
    state[i].votesGranted = state[i].votesGranted.union(votes)
  }
}
