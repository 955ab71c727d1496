extension WarningKind {
  /// Two lifetimes of a cluster run at the same time.
  public static let splitCluster = WarningKind(
    name: "SplitCluster", category: .guaranteesSuspended,
    summary: "the cluster is split in two")
}
