import TraceCore

extension WarningKind {
  /// An operator restored a backup.
  public static let restoredFromBackup = WarningKind(
    name: "RestoredFromBackup", category: .guaranteesSuspended,
    summary: "an operator restored a backup",
    rule: { $0.reports(.backupRestored) })
}
