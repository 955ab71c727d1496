import TraceEvents

/// A candidate counts every answer as a vote, refusals too.
///
/// Raft §5.2 · Figure 2 (Candidates).
package struct CountRefusals: Mutation {
  package static let description = MutationDescription(
    rule: "only a granted vote counts",
    reference: "Raft §5.2 · Figure 2 (Candidates)",
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("LeaderHasQuorum"), .init("ElectionSafety")])

  package var options = ModelOptions()

  package init() {}

  package func countsVote(_ response: Packet, in state: ClusterState) -> Bool {
    let i = response.destination
    return state[i].role == .candidate && response.term == state[i].currentTerm
  }
}
