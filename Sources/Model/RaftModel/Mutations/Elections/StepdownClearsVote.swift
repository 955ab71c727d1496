package import TraceEvents

/// A candidate or leader that becomes follower within its term forgets its vote.
///
/// Raft Figure 2 (Persistent state).
///
/// This bug alone cannot elect a second leader. Only a candidate forgets its vote, when it hears from the
/// term's leader, and no server that voted for that leader was a candidate in the term.
package struct StepdownClearsVote: Mutation {
  package static let description = MutationDescription(
    rule: "votedFor holds for the whole term",
    reference: "Raft Figure 2 (Persistent state)",
    seenIn: ["akka-raft#56", "CCF#5891"],
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 5, restartMaximum: 0),
    expected: [.init("OneVotePerTerm", at: 7)])

  package var options = ModelOptions()

  package init() {}

  package func becomeFollower(_ i: ServerID, in state: inout ClusterState) {
    raft.becomeFollower(i, in: &state)
    state[i].votedFor = nil
  }
}
