import TraceEvents

extension WarningKind {
  /// Servers disagree on a cluster or server ID.
  public static let clusterMismatch = WarningKind(
    name: "ClusterMismatch", category: .guaranteesSuspended,
    summary: "servers disagree on a cluster or server ID",
    rule: { $0.reports(.misdirected) })
}
