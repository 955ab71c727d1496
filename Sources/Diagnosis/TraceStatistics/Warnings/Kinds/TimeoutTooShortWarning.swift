extension WarningKind {
  /// Heartbeats or replies came too late for the election timeout.
  public static let timeoutTooShort = WarningKind(
    name: "TimeoutTooShort", category: .unstableLeader,
    summary: "heartbeats or replies came too late for the election timeout",
    meaning: "Heartbeats or replies take so long that election timers fire although the leader is alive.",
    causes:
      "The usual causes are a stalled leader, packet loss, and a timeout that was chosen for a faster network or disk.",
    remedy:
      "Make the election timeout at least ten times a round trip and several times the heartbeat interval (Raft §5.6).",
    rule: { evidence in
      // A timer that is not reset explains the elections, and is reported as TimerNotReset.
      guard evidence.all(EarlyElections.self).isEmpty else { return [] }
      return [any Fact](
        joining: evidence.all(HeartbeatInterval.self).filter(\.isNotable),
        evidence.all(VoteRoundTrip.self).filter(\.isNotable),
        evidence.all(ChallengedLeaders.self))
    })
}
