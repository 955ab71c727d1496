package import TraceEvents

/// A leader commits an entry of its term without hearing from anyone.
///
/// Raft §5.3 · Figure 2 (Leaders).
package struct CommitNoQuorum: Mutation {
  package static let description = MutationDescription(
    rule: "a leader commits only entries that a majority stores",
    reference: "Raft §5.3 · Figure 2 (Leaders)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [
      .init("CommitQuorum", at: 4), .init("LeaderCompleteness", at: 7), .init("StateMachineSafety", at: 8),
      .init("CommittedNeverOverwritten", at: 10),
    ])

  package var options = ModelOptions()

  package init() {}

  package func isCommitted(_ index: LogIndex, by i: ServerID, in state: ClusterState) -> Bool {
    state[i].log.term(at: index) == state[i].currentTerm
  }
}
