package import TraceEvents

/// A candidate counts the answers to its pre-vote as votes.
///
/// Dissertation §9.6 · Raft §5.2.
package struct PreVotesAreVotes: Mutation {
  package static let description = MutationDescription(
    rule: "only votes of the campaign's term count",
    reference: "dissertation §9.6 · Raft §5.2",
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("CountedVotesReal"), .init("LeaderHasQuorum"), .init("ElectionSafety")])

  package var options = ModelOptions([.preVote])

  package init() {}

  package func startElection(_ i: ServerID, isTransfer: Bool, in state: inout ClusterState) {
    let votes = state[i].votesGranted
    raft.startElection(i, isTransfer: isTransfer, in: &state)
    state[i].votesGranted = state[i].votesGranted.union(votes)
    if isElected(i, in: state) { becomeLeader(i, in: &state) }
  }
}
