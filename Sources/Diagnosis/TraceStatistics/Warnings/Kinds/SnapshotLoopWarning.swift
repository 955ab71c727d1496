extension WarningKind {
  /// A follower needs snapshot after snapshot.
  public static let snapshotLoop = WarningKind(
    name: "SnapshotLoop", category: .noProgress,
    summary: "a follower needs snapshot after snapshot",
    rule: { $0.all(SnapshotSeries.self).filter(\.isLoop) })
}
