public import TraceCore

/// A server that installs a snapshot drops the entries after it, although its log matches the snapshot.
///
/// Raft Figure 13 (6).
public struct InstallDropsSuffix: Mutation {
  public static let description = MutationDescription(
    rule: "entries that follow the snapshot's last entry are retained",
    reference: "Raft Figure 13 (6)",
    seenIn: ["openraft#559"],
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("InstallNoRegress"), .init("MatchSound"), .init("CommitQuorum")])

  public var options = ModelOptions([.snapshots])

  public init() {}

  public func installSnapshot(
    _ i: ServerID, _ snapshot: ServerLog.SnapshotState, in state: inout ClusterState
  ) {
    raft.installSnapshot(i, snapshot, in: &state)
    state[i].log = ServerLog(snapshot: snapshot)
  }
}
