package import TraceEvents

/// A server acknowledges its whole log when it has installed a snapshot.
///
/// Raft Figure 13.
package struct AckBeyondSnapshot: Mutation {
  package static let description = MutationDescription(
    rule: "the response to a snapshot acknowledges only up to the snapshot's last entry",
    reference: "Raft Figure 13",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("AckTruthful"), .init("MatchSound")])

  package var options = ModelOptions([.snapshots])

  package init() {}

  package func acknowledgedIndex(_ i: ServerID, of request: Packet, in state: ClusterState) -> LogIndex {
    request.kind == .installSnapshotRequest
      ? state[i].log.lastIndex : raft.acknowledgedIndex(i, of: request, in: state)
  }
}
