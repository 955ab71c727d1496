package import TraceEvents

/// A server that installs a snapshot keeps the entries after it, although its log conflicts with it.
///
/// Raft Figure 13 (6 and 7).
package struct InstallKeepsSuffix: Mutation {
  package static let description = MutationDescription(
    rule: "a log without the snapshot's last entry is discarded",
    reference: "Raft Figure 13 (6 and 7)",
    bounds: Bounds(termMaximum: 2, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("InstallNoRegress"), .init("LogMatching")])

  package var options = ModelOptions([.snapshots])

  package init() {}

  package func installSnapshot(
    _ i: ServerID, _ snapshot: ServerLog.SnapshotState, in state: inout ClusterState
  ) {
    let kept = state[i].log
    raft.installSnapshot(i, snapshot, in: &state)
    var index = snapshot.position.index.next
    while index <= kept.lastIndex, index > state[i].log.lastIndex, let entry = kept[index] {
      state[i].log.append(entry)
      index = index.next
    }
  }
}
