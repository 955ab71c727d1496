import TraceEvents

extension WarningKind {
  /// A disk write failed.
  public static let diskFailure = WarningKind(
    name: "DiskFailure", category: .unstableLeader,
    summary: "a disk write failed",
    rule: { $0.reports(.diskFailed) })
}
