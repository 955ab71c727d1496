public import TraceCore

/// A server installs a snapshot that is older than what it has committed.
///
/// Raft §7.
public struct InstallOldSnapshot: Mutation {
  public static let description = MutationDescription(
    rule: "installing a snapshot does not roll back committed entries",
    reference: "Raft §7",
    bounds: Bounds(termMaximum: 1, logLengthMaximum: 2, messageMaximum: 3, restartMaximum: 0),
    expected: [.init("InstallNoRegress"), .init("CommitMonotonic")])

  public var options = ModelOptions([.snapshots])

  public init() {}

  public func needsSnapshot(_ i: ServerID, _ snapshot: ServerLog.SnapshotState, in state: ClusterState)
    -> Bool
  {
    true
  }
}
