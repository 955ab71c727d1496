import TraceCore

extension WarningKind {
  /// A server has no leader.
  public static let leaderless = WarningKind(
    name: "Leaderless", category: .noLeader,
    summary: "a server has no leader",
    meaning: "When the logs end, servers are still trying to elect a leader.",
    causes:
      "Usually too few servers are running or reachable, or the reachable ones reject the candidate.",
    remedy:
      "Check that a majority is running and connected. See why the elections fail with raft-trace stats.",
    isSymptom: true,
    title: { warning, words in
      guard let first = warning.facts[0] as? OngoingElection else {
        return "\(words.few(warning.servers)) had no leader"
      }
      if first.isWholeCluster { return "the cluster has no leader when the logs end" }
      let own = warning.facts.all(OngoingElection.self).map(\.server)
      return
        "\(words.few(own)) \(own.count == 1 ? "has no leader when its log ends" : "have no leader when their logs end")"
    },
    outcome: { warning, words in warning.title(words) },
    rule: { evidence in
      let trying = evidence.all(OngoingElection.self).sorted {
        $0.duration.lower.value ?? 0 > $1.duration.lower.value ?? 0
      }
      guard !trying.isEmpty else {
        // Clients of a starting server see no leader for a few seconds.
        return evidence.all(LeaderlessReports.self).filter { $0.duration.lower.value ?? 0 >= 10_000_000_000 }
      }
      let campaigns = evidence.all(FailedCampaign.self).filter {
        [.staleLog, .leaderKnown, .noAnswer, .splitVote].contains($0.cause)
      }
      let failures = trying.compactMap { election in
        campaigns.last {
          $0.server == election.server
            && $0.lines.contains { $0.file == election.lines[0].file && $0 >= election.lines[0] }
        }
      }
      let since = trying.compactMap(\.lines.first?.time).min()
      let rejections = evidence.reports(.requestIgnored, .quorumRefused).filter { report in
        since.flatMap { since in report.lines.last?.time.map { $0 >= since } } ?? true
      }
      return [any Fact](joining: [trying[0]], rejections, failures, Array(trying.dropFirst()))
    })
}
