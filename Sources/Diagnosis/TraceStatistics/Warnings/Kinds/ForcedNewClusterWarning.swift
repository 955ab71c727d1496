import TraceCore

extension WarningKind {
  /// An operator forced a new cluster.
  public static let forcedNewCluster = WarningKind(
    name: "ForcedNewCluster", category: .guaranteesSuspended,
    summary: "an operator forced a new cluster",
    meaning:
      "A server was restarted as a new cluster of one, which discards its uncommitted entries and all other members.",
    causes:
      "Raft's guarantees do not hold across this step: writes that only the other servers had are lost.",
    remedy:
      "Do not start the former members with their old data. Remove the option before the next restart.",
    rule: { $0.reports(.newClusterForced) })
}
