extension WarningKind {
  /// Two lifetimes of a cluster run at the same time.
  public static let splitCluster = WarningKind(
    name: "SplitCluster", category: .guaranteesSuspended,
    summary: "the cluster is split in two",
    meaning: "Some servers began a new cluster, while other members continue the earlier one.",
    causes:
      "The usual cause is a founder that was bootstrapped again with empty state, or a forced recovery while other members were running.",
    remedy:
      "Direct all clients to one of the two clusters, and back up the data of both before you change either.",
    title: Incident.title, outcome: Incident.title)
}
