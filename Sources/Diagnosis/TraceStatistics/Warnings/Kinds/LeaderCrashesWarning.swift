extension WarningKind {
  /// Leaders crashed repeatedly.
  public static let leaderCrashes = WarningKind(
    name: "LeaderCrashes", category: .unstableLeader,
    summary: "leaders crashed repeatedly",
    meaning: "More than one leader ended without a shutdown message.",
    causes: "The usual causes are the out-of-memory killer, a failing liveness probe and SIGKILL.",
    remedy: "Look for the cause in the kernel's or the supervisor's log.",
    title: WarningKind.crashTitle, outcome: WarningKind.crashTitle,
    rule: { evidence in
      // A single crash with a failover is normal operation.
      let crashes = [any Fact](joining: Array(evidence.ends(.killed)), evidence.unplacedLeaders(.killed))
      return crashes.count > 1 ? crashes : []
    })

  private static let crashTitle: @Sendable (ClusterWarning, any Wording) -> String? = { warning, _ in
    let certain = warning.facts.count { ($0 as? ClusterHistory.LeadershipEnd)?.isGuess == false }
    return certain > 1 ? nil : "leaders probably crashed repeatedly"
  }
}
