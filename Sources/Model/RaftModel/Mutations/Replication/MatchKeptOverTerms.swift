package import TraceEvents

/// A new leader keeps the matchIndex[] of its previous term as leader.
///
/// Raft Figure 2 (Volatile state on leaders).
package struct MatchKeptOverTerms: Mutation {
  package static let description = MutationDescription(
    rule: "matchIndex is reinitialized to 0 after election",
    reference: "Raft Figure 2 (Volatile state on leaders)",
    bounds: Bounds(termMaximum: 3, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("MatchSound"), .init("CommitQuorum")])

  package var options = ModelOptions()

  package init() {}

  package func updateTerm(_ i: ServerID, to term: Term, in state: inout ClusterState) {
    let match = state[i].matchIndex
    raft.updateTerm(i, to: term, in: &state)
    state[i].matchIndex = match
  }

  package func startElection(_ i: ServerID, isTransfer: Bool, in state: inout ClusterState) {
    let match = state[i].matchIndex
    raft.startElection(i, isTransfer: isTransfer, in: &state)
    state[i].matchIndex = match
  }

  package func becomeLeader(_ i: ServerID, in state: inout ClusterState) {
    let match = state[i].matchIndex
    raft.becomeLeader(i, in: &state)
    state[i].matchIndex = match
  }
}
