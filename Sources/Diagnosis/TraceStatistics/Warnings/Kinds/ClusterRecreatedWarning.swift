extension WarningKind {
  /// All servers began again with empty state.
  public static let clusterRecreated = WarningKind(
    name: "ClusterRecreated", category: .guaranteesSuspended,
    summary: "the cluster was re-created",
    meaning: "The servers started with empty state, and no member of the earlier cluster continued.",
    causes: "The new cluster has none of the earlier entries, and its terms start again.",
    remedy: "If this was not intended, check that the data directories are on persistent volumes.")
}
