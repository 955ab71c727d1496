package import TraceEvents

/// A leader commits an entry when a majority holds the one before it.
///
/// Raft Figure 2 (Leaders).
package struct CommitOffByOne: Mutation {
  package static let description = MutationDescription(
    rule: "a leader commits N when matchIndex is at least N on a majority",
    reference: "Raft Figure 2 (Leaders)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("CommitQuorum"), .init("LeaderCompleteness")])

  package var options = ModelOptions()

  package init() {}

  package func isCommitted(_ index: LogIndex, by i: ServerID, in state: ClusterState) -> Bool {
    state[i].log.term(at: index) == state[i].currentTerm
      && membershipInUse(by: i, in: state).hasQuorum(holders(of: index.previous, knownTo: i, in: state))
  }
}
