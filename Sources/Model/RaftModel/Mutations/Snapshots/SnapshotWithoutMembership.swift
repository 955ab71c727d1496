package import TraceEvents

/// A snapshot copies the previous snapshot's configuration instead of the one in effect at its last entry.
///
/// Raft §7 · dissertation §5.1.
package struct SnapshotWithoutMembership: Mutation {
  package static let description = MutationDescription(
    rule: "a snapshot carries the latest configuration as of lastIncludedIndex",
    reference: "Raft §7 · dissertation §5.1",
    seenIn: ["canonical/raft#250"],
    serverCount: 2, memberCount: 1,
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("SnapshotConfig")])

  package var options = ModelOptions([.snapshots, .oneServer])

  package init() {}

  package func snapshot(
    of i: ServerID, at position: LogPosition, in state: ClusterState
  ) -> ServerLog.SnapshotState {
    var snapshot = raft.snapshot(of: i, at: position, in: state)
    snapshot.membership = state[i].log.snapshot.membership
    return snapshot
  }
}
