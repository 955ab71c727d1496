extension WarningKind {
  /// Heartbeats do not reset the election timer.
  ///
  /// At least three, and two thirds, of a follower's timeouts come no later than its leader's next request was due.
  public static let timerNotReset = WarningKind(
    name: "TimerNotReset", category: .unstableLeader,
    summary: "heartbeats do not reset the election timer",
    rule: { $0.all(EarlyElections.self) })
}
