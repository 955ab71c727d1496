extension WarningKind {
  /// Heartbeats or replies came too late for the election timeout.
  public static let timeoutTooShort = WarningKind(
    name: "TimeoutTooShort", category: .unstableLeader,
    summary: "heartbeats or replies came too late for the election timeout",
    rule: { evidence in
      // A timer that is not reset explains the elections, and is reported as TimerNotReset.
      guard evidence.all(EarlyElections.self).isEmpty else { return [] }
      return [any Fact](
        joining: evidence.all(HeartbeatInterval.self).filter(\.isNotable),
        evidence.all(VoteRoundTrip.self).filter(\.isNotable),
        evidence.all(ChallengedLeaders.self))
    })
}
