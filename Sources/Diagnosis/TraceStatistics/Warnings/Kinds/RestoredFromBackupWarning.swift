import TraceCore

extension WarningKind {
  /// An operator restored a backup.
  public static let restoredFromBackup = WarningKind(
    name: "RestoredFromBackup", category: .guaranteesSuspended,
    summary: "an operator restored a backup",
    meaning: "The replicated state was replaced by a backup.",
    causes: "Raft's guarantees do not hold across this step: writes after the backup are lost.",
    remedy: "Make sure that all servers have the restored state, and that clients expect older data.",
    rule: { $0.reports(.backupRestored) })
}
