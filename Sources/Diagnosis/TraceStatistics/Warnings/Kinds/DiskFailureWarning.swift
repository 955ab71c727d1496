import TraceCore

extension WarningKind {
  /// A disk write failed.
  public static let diskFailure = WarningKind(
    name: "DiskFailure", category: .unstableLeader,
    summary: "a disk write failed",
    meaning: "A server could not write its log, term or vote.",
    causes: "Usually the disk is full, read-only or failing.",
    remedy: "Check the free space, the permissions and the health of the disk.",
    rule: { $0.reports(.diskFailed) })
}
