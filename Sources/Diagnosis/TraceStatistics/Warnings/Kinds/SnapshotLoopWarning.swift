extension WarningKind {
  /// A follower needs snapshot after snapshot.
  public static let snapshotLoop = WarningKind(
    name: "SnapshotLoop", category: .noProgress,
    summary: "a follower needs snapshot after snapshot",
    meaning: "A server was sent three or more snapshots in a short time.",
    causes: "Usually the leader compacts its log faster than the follower can install a snapshot.",
    remedy: "Keep more entries after compaction, or make snapshot transfers faster.",
    rule: { $0.all(SnapshotSeries.self).filter(\.isLoop) })
}
