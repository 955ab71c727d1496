import TraceCore

extension WarningKind {
  /// A follower does not catch up.
  public static let followerStuck = WarningKind(
    name: "FollowerStuck", category: .noProgress,
    summary: "a follower does not catch up",
    meaning: "A follower keeps rejecting entries, or receives none, and its log does not catch up.",
    causes:
      "Usually the follower is cut off or has lost entries, a snapshot cannot be installed, or the leader never lowers nextIndex.",
    remedy:
      "Check the follower's network and data, and how the leader handles a failed AppendEntries (Raft §5.3).",
    title: { warning, words in
      guard let report = warning.facts[0] as? ReportedProblem else {
        return "\(words.name(warning.servers[0])) does not catch up"
      }
      return "\(words.name(report.peers.first ?? report.server)) failed to catch up"
    },
    rule: { evidence in
      // Skip a candidate whose own log ends with a leader or another last entry, because it did receive entries.
      let candidates = evidence.all(LaggingCandidate.self).filter { candidate in
        let own = evidence.group.history(of: candidate.server)
        return own?.lastLog.index.value ?? candidate.index == candidate.index
          && own?.segments.last?.leader == nil
      }
      return [any Fact](
        joining: evidence.all(StuckFollower.self), candidates, evidence.reports(.catchUpFailed))
    })
}
