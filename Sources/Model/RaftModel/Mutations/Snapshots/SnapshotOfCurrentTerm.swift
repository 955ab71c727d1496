package import TraceEvents

/// A snapshot claims the server's term as that of its last entry.
///
/// Raft §7, Figure 13.
package struct SnapshotOfCurrentTerm: Mutation {
  package static let description = MutationDescription(
    rule: "lastIncludedTerm is the term of the entry at lastIncludedIndex",
    reference: "Raft §7, Figure 13",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 1, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("SnapshotCommitted")])

  package var options = ModelOptions([.snapshots])

  package init() {}

  package func snapshot(
    of i: ServerID, at position: LogPosition, in state: ClusterState
  ) -> ServerLog.SnapshotState {
    raft.snapshot(of: i, at: LogPosition(term: state[i].currentTerm, index: position.index), in: state)
  }
}
