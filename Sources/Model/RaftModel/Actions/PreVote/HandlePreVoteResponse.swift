import TraceEvents

extension RaftRules {
  /// Pre-candidate `i` counts a granted pre-vote, and starts an election once it has a majority.
  ///
  /// Dissertation §9.6.
  public func handlePreVoteResponse(_ response: Packet, in state: inout ClusterState) throws(DisabledAction) {
    let i = response.destination
    guard response.voteGranted, state[i].role == .preCandidate,
      response.term == Term(state[i].currentTerm.rawValue + 1)
    else { return }

    state[i].votesGranted.insert(response.source)
    if isElected(i, in: state) { startElection(i, isTransfer: false, in: &state) }
  }
}
