package import TraceEvents

/// A server that wins its election deletes the entries that it does not know to be committed.
///
/// Raft §5.3 · Figure 3 (Leader Append-Only).
package struct LeaderDropsTail: Mutation {
  package static let description = MutationDescription(
    rule: "a leader never deletes entries of its log",
    reference: "Raft §5.3 · Figure 3 (Leader Append-Only)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [
      .init("LeaderAppendOnly", at: 9), .init("LeaderCompleteness", at: 10),
      .init("CommittedNeverOverwritten", at: 13), .init("StateMachineSafety", at: 14),
    ])

  package var options = ModelOptions()

  package init() {}

  package func becomeLeader(_ i: ServerID, in state: inout ClusterState) {
    state[i].log.truncate(from: state[i].commitIndex.next)
    raft.becomeLeader(i, in: &state)
  }
}
