extension WarningKind {
  /// Heartbeats do not reset the election timer.
  public static let timerNotReset = WarningKind(
    name: "TimerNotReset", category: .unstableLeader,
    summary: "heartbeats do not reset the election timer",
    rule: { $0.all(EarlyElections.self) })
}
