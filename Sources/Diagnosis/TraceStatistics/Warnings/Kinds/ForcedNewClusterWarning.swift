import TraceEvents

extension WarningKind {
  /// An operator forced a new cluster.
  public static let forcedNewCluster = WarningKind(
    name: "ForcedNewCluster", category: .guaranteesSuspended,
    summary: "an operator forced a new cluster",
    rule: { $0.reports(.newClusterForced) })
}
