import TraceEvents

extension WarningKind {
  /// An operator restored a backup.
  ///
  /// etcd started from a restored snapshot, or hashicorp/raft logged a restore. Other restores show only as `StateLost`.
  public static let restoredFromBackup = WarningKind(
    name: "RestoredFromBackup", category: .guaranteesSuspended,
    summary: "an operator restored a backup",
    rule: { $0.reports(.backupRestored) })
}
