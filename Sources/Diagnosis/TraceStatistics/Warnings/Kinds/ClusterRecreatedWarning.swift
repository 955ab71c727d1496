extension WarningKind {
  /// All servers began again with empty state.
  public static let clusterRecreated = WarningKind(
    name: "ClusterRecreated", category: .guaranteesSuspended,
    summary: "the cluster was re-created")
}
