import TraceDiagnosis
import TraceEvents
import TraceHistory

/// Chooses the facts to show for a short log excerpt, which has too few to raise any warning.
struct ExcerptAnalysis {
  /// A log with more events shows enough for the usual rules.
  private static let eventMaximum = 100

  let evidence: GroupEvidence
  let ledger: Ledger
  /// The facts of all answers.
  let facts: [any Fact]

  /// The facts, the most informative first; empty unless the input is a short excerpt.
  var excerptFacts: [any Fact] {
    let servers = evidence.group.servers
    // Lines of all servers are an excerpt too if they show neither a start nor a leader.
    let isPart = servers.allSatisfy(\.showsNeitherStartNorLeader) || !evidence.hasAllLogs
    guard isPart, servers.reduce(0, { $0 + $1.eventCount }) <= Self.eventMaximum else {
      return []
    }
    let failed = facts.all(FailedCampaign.self).reversed()
    let reports = facts.all(ReportedProblem.self).uniqued.filter(isInformative)
    let isExplained = failed.contains { [.staleLog, .leaderKnown].contains($0.cause) }
    return [any Fact](
      joining: facts.all(Outsider.self), Array(failed.filter(\.namesCause).prefix(2)),
      isExplained ? [] : servers.compactMap(lastRefusals),
      ledger.ongoingElections, reports, Array(failed.filter { !$0.namesCause && $0.votes != nil }.prefix(1)))
  }

  /// Whether a report is worth showing; an unreachable peer is only if the ledger has no reported problem.
  private func isInformative(_ report: ReportedProblem) -> Bool {
    switch report.trouble {
    case .requestIgnored, .laterTerm, .leaderLost, .transferFailed, .catchUpFailed, .notVoter,
      .proposalDropped, .quorumRefused:
      true
    case .peerUnreachable: !report.peers.isEmpty && ledger.all(.reported).isEmpty
    default: false
    }
  }

  private func lastRefusals(of record: ServerRecord) -> VoteRefusals? {
    let refusals = record.milestones.compactMap { milestone -> (vote: VoteDecision, line: SourcePosition)? in
      guard case .decided(let vote, _) = milestone.kind, !vote.isGranted else { return nil }
      return (vote, milestone.stamp.position)
    }
    let last = refusals.filter { $0.vote.term == refusals.last?.vote.term }
    return last.first.map { first in
      VoteRefusals(
        server: record.server, term: first.vote.term.value, candidates: last.map(\.vote.candidate).uniqued,
        lines: last.map(\.line))
    }
  }
}

extension ServerRecord {
  fileprivate var showsNeitherStartNorLeader: Bool {
    !isComplete && !milestones.contains(where: \.isStart) && segments.allSatisfy { $0.leader == nil }
  }
}
