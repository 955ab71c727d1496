extension WarningKind {
  /// Election timeouts are not randomized.
  public static let timeoutsNotRandomized = WarningKind(
    name: "TimeoutsNotRandomized", category: .noLeader,
    summary: "election timeouts are not randomized",
    rule: { $0.all(IdenticalTimeouts.self) })
}
