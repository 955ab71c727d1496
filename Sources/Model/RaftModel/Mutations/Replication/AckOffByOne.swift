package import TraceEvents

/// A follower acknowledges one entry more than it received.
///
/// Raft §5.3 · Figure 2 (AppendEntries RPC).
package struct AckOffByOne: Mutation {
  package static let description = MutationDescription(
    rule: "an acknowledgement reports the index of the last new entry",
    reference: "Raft §5.3 · Figure 2 (AppendEntries RPC)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 4, restartMaximum: 0),
    expected: [.init("AckTruthful"), .init("MatchSound"), .init("CommitQuorum"), .init("LeaderCompleteness")])

  package var options = ModelOptions()

  package init() {}

  package func acknowledgedIndex(_ i: ServerID, of request: Packet, in state: ClusterState) -> LogIndex {
    raft.acknowledgedIndex(i, of: request, in: state).next
  }
}
