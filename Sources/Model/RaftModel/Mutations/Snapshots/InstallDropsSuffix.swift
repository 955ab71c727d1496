package import TraceEvents

/// A server that installs a snapshot drops the entries after it, although its log matches the snapshot.
///
/// Raft Figure 13 (6).
package struct InstallDropsSuffix: Mutation {
  package static let description = MutationDescription(
    rule: "entries that follow the snapshot's last entry are retained",
    reference: "Raft Figure 13 (6)",
    seenIn: ["openraft#559"],
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("InstallNoRegress"), .init("MatchSound"), .init("CommitQuorum")])

  package var options = ModelOptions([.snapshots])

  package init() {}

  package func installSnapshot(
    _ i: ServerID, _ snapshot: ServerLog.SnapshotState, in state: inout ClusterState
  ) {
    raft.installSnapshot(i, snapshot, in: &state)
    state[i].log = ServerLog(snapshot: snapshot)
  }
}
