import TraceEvents
import TraceHistory

extension WarningKind {
  /// A follower does not catch up.
  ///
  /// A follower rejects 10 requests over 0.5 s without a lower prevLogIndex (30 without timestamps; 5 s if it later succeeds).
  /// Or a snapshot fails. Or its log stalls while a peer's grows, which `check` lists after `DisruptiveServer`.
  public static let followerStuck = WarningKind(
    name: "FollowerStuck", category: .noProgress,
    summary: "a follower does not catch up",
    rule: { evidence in
      // Skip a candidate whose own log ends with a leader or another last entry, because it did receive entries.
      let candidates = evidence.all(LaggingCandidate.self).filter { candidate in
        let own = evidence.group.history(of: candidate.server)
        return (own?.lastLog.index.value).mayEqual(candidate.index)
          && own?.segments.last?.leader == nil
      }
      return [any Fact](
        joining: candidates, evidence.reports(.catchUpFailed))
    })
}
