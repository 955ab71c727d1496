extension WarningKind {
  /// Heartbeats do not reset the election timer.
  public static let timerNotReset = WarningKind(
    name: "TimerNotReset", category: .unstableLeader,
    summary: "heartbeats do not reset the election timer",
    meaning: "Followers start elections while their leader's requests still arrive on time.",
    causes: "Usually the AppendEntries handler does not reset the election timer.",
    remedy:
      "Reset the timer on every AppendEntries from the current leader, even one that is rejected (Raft §5.2).",
    rule: { $0.all(EarlyElections.self) })
}
