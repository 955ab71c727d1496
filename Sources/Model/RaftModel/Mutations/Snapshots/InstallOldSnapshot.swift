package import TraceEvents

/// A server installs a snapshot that is older than what it has committed.
///
/// Raft §7.
package struct InstallOldSnapshot: Mutation {
  package static let description = MutationDescription(
    rule: "installing a snapshot does not roll back committed entries",
    reference: "Raft §7",
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("InstallNoRegress"), .init("CommitMonotonic")])

  package var options = ModelOptions([.snapshots])

  package init() {}

  package func needsSnapshot(_ i: ServerID, _ snapshot: ServerLog.SnapshotState, in state: ClusterState)
    -> Bool
  {
    true
  }
}
