package import TraceEvents

/// A follower acknowledges its whole log, and not only what the request showed to be equal.
///
/// Raft §5.3 · Figure 2 (AppendEntries RPC).
package struct AckWholeLog: Mutation {
  package static let description = MutationDescription(
    rule: "an acknowledgement reports the index of the last new entry",
    reference: "Raft §5.3 · Figure 2 (AppendEntries RPC)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("AckTruthful"), .init("MatchSound"), .init("CommitQuorum"), .init("StateMachineSafety")])

  package var options = ModelOptions()

  package init() {}

  package func acknowledgedIndex(_ i: ServerID, of request: Packet, in state: ClusterState) -> LogIndex {
    max(raft.acknowledgedIndex(i, of: request, in: state), state[i].log.lastIndex)
  }
}
