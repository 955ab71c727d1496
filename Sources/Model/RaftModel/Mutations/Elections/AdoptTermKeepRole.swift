package import TraceEvents

/// A server that sees a higher term adopts it and goes on as candidate or leader.
///
/// Raft §5.1 · Figure 2 (All Servers).
package struct AdoptTermKeepRole: Mutation {
  package static let description = MutationDescription(
    rule: "a server that sees a higher term becomes follower",
    reference: "Raft §5.1 · Figure 2 (All Servers)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("HigherTermObeyed"), .init("LeaderHasQuorum"), .init("ElectionSafety")])

  package var options = ModelOptions()

  package init() {}

  package func updateTerm(_ i: ServerID, to term: Term, in state: inout ClusterState) {
    state[i].currentTerm = term
    state[i].votedFor = nil
  }
}
