import TraceCore

extension WarningKind {
  /// Servers disagree on a cluster or server ID.
  public static let clusterMismatch = WarningKind(
    name: "ClusterMismatch", category: .guaranteesSuspended,
    summary: "servers disagree on a cluster or server ID",
    meaning: "A server received messages that were meant for another cluster or another server.",
    causes:
      "The usual cause is a server that was bootstrapped again, or an address that now belongs to another server.",
    remedy:
      "Compare the cluster IDs and peer addresses of all servers.",
    rule: { $0.reports(.misdirected) })
}
