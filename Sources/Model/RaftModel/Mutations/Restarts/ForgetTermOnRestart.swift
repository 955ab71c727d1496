package import TraceEvents

/// A server begins again in term 0 when it restarts.
///
/// Raft Figure 2 (Persistent state).
package struct ForgetTermOnRestart: Mutation {
  package static let description = MutationDescription(
    rule: "currentTerm is on stable storage before the server responds",
    reference: "Raft Figure 2 (Persistent state)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 1),
    expected: [
      .init("TermMonotonic", at: 2), .init("ElectionSafety", at: 7), .init("LeaderCompleteness", at: 11),
    ])

  package var options = ModelOptions()

  package init() {}

  package func restart(_ i: ServerID, in state: inout ClusterState) throws(DisabledAction) {
    try raft.restart(i, in: &state)
    state[i].currentTerm = .zero
  }
}
