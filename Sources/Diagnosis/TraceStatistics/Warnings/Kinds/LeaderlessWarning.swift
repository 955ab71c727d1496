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
      guard let clause = warning.claimed(words), let first = warning.claims.first else {
        return "\(words.few(warning.servers)) had no leader"
      }
      let isOneLog = first.kind == .lacksLeader && warning.claims.count == 1
      return "\(clause) when \(isOneLog ? "its log ends" : "the logs end")"
    },
    outcome: { warning, words in warning.title(words) },
    claims: {
      $0.claims(that: $0.ledger.timelines.cluster.atEnd.leader, is: .nobody) + $0.ledger.current(.lacksLeader)
    },
    rule: { evidence in
      let lacking = evidence.withoutLeader
      guard !lacking.isEmpty else {
        // Clients of a starting server see no leader while it starts, and again while it joins.
        return evidence.all(LeaderlessReports.self).filter {
          $0.duration.lower.value ?? 0 >= 2 * Thresholds.settling
        }
      }
      let campaigns = evidence.all(FailedCampaign.self).filter {
        [.staleLog, .leaderKnown, .noAnswer, .splitVote].contains($0.cause)
      }
      let failures = lacking.all(OngoingElection.self).compactMap { election in
        campaigns.last {
          $0.server == election.server
            && $0.lines.contains { $0.file == election.lines[0].file && $0 >= election.lines[0] }
        }
      }
      let since = lacking.compactMap { $0.lines.first?.time }.min()
      let rejections = evidence.reports(.requestIgnored, .quorumRefused).filter { report in
        since.flatMap { since in report.lines.last?.time.map { $0 >= since } } ?? true
      }
      return [any Fact](joining: [lacking[0]], rejections, failures, Array(lacking.dropFirst()))
    })
}
