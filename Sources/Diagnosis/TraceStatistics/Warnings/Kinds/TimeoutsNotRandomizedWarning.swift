extension WarningKind {
  /// Election timeouts are not randomized.
  public static let timeoutsNotRandomized = WarningKind(
    name: "TimeoutsNotRandomized", category: .noLeader,
    summary: "election timeouts are not randomized",
    meaning:
      "Several servers start each election after the same interval, so they keep splitting the vote.",
    causes: "Usually the timeout is a constant, or every server seeds its random numbers alike.",
    remedy: "Draw a new timeout for each election from a wide range, such as 150 to 300 ms (Raft §5.2).",
    rule: { $0.all(IdenticalTimeouts.self) })
}
