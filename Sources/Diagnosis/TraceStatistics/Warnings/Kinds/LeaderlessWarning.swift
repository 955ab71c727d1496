import TraceDiagnosis
import TraceEvents
import TraceHistory

extension WarningKind {
  /// A server has no leader.
  ///
  /// The cluster or a server has no leader when the logs end, even if they end in an ordinary election. Or a log that ends
  /// earlier ends in failed elections, or a server reported for 10 s that it had no leader.
  public static let leaderless = WarningKind(
    name: "Leaderless", category: .noLeader,
    summary: "a server has no leader",
    isSymptom: true,
    claims: {
      $0.claims(that: $0.ledger.timelines.cluster.atEnd.leader, is: .nobody) + $0.ledger.current(.lacksLeader)
    },
    rule: { evidence in
      let lacking = evidence.withoutLeader
      guard !lacking.isEmpty else {
        // Clients of a starting server see no leader while it starts, and again while it joins.
        return evidence.all(LeaderlessReports.self).filter {
          $0.duration.least.isAtLeast(Thresholds.settling * 2)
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
