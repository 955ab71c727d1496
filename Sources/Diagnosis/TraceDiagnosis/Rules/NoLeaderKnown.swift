import TraceCore

extension Rule {
  static let noLeaderKnown = Rule(
    name: "NoLeaderKnown", summary: "a server that asks for votes or reports no leader has none",
    meaning: """
      This is a statement about one server, and says nothing about the others. It holds at the end if the server's last attempt \
      or report is that recent, and no line shows it with a leader afterwards. If its log ends earlier than the others, or a \
      later term has been led by it, its state at the end is unknown. A leader that stepped down probably has no leader if \
      the logs of all servers show no successor.
      """
  ) { seen, ledger in
    let reports = Dictionary(
      grouping: ledger.reports.filter { $0.problem.effect == .noLeader && $0.current != nil }
    ) {
      $0.problem.reporter
    }
    for party in seen.coverage.writers where ledger.current(.down, about: party).isEmpty {
      let last = seen.record(of: party)?.segments.last
      guard last?.leader == nil else { continue }
      let own = reports[party] ?? []
      guard let server = party.server, let last, last.isCampaigning else {
        if !own.isEmpty, !seen.belongToEndedElection(own, of: party), !seen.hasStart(after: own.period.end) {
          ledger.conclude(
            Proposition(.lacksLeader, [party]), during: Interval(own.period.begin, seen.end), .current,
            from: own.support)
        } else if last?.isUp == true, let left = ledger.all(.leadershipEnded).last, left.subject == party,
          seen.isLastLeadership(left)
        {
          ledger.conclude(
            Proposition(.lacksLeader, [party]), during: Interval(left.during.begin, seen.end), .current,
            from: [left],
            assuming: .noLaterElection, fact: left.fact)
        }
        continue
      }
      if let term = last.term,
        seen.history.leaderships.last(where: { $0.leader == server })?.term ?? .zero > term,
        seen.history.leaderships.last?.reference.resets == 0
      {
        continue
      }
      let election = seen.history.ongoingElections.first { $0.server == server }
      let lines = election?.lines ?? [last.begin.position, last.last.position]
      let attempt = max(seen.time(last.last, of: server), own.map(\.during.end).max() ?? .min)
      let observed = ledger.observe(
        Proposition(.lacksLeader, [party]), during: Interval(seen.time(lines.first), attempt), .open,
        lines: lines,
        fact: election)
      let isComplete = seen.coverage.logs[party]?.isComplete == true
      guard isComplete || seen.coverage.isNearEnd(attempt, within: seen.coverage.retry(of: party)) else {
        continue
      }
      ledger.conclude(
        observed.says, during: Interval(observed.during.begin, seen.end), .current,
        from: [observed] + own.map(\.observed)
          + ledger.clocksAtEnd(of: party, besides: seen.candidates, seen),
        assuming: isComplete || seen.coverage.isNearEnd(attempt) ? nil : .noRecovery, fact: election)
    }
  }
}

extension Observations {
  fileprivate var candidates: [Party] {
    group.servers.filter { $0.segments.last?.isCampaigning == true }.map { .server($0.server) }
  }

  /// Whether a server started well after a time, and so may have restored the majority.
  fileprivate func hasStart(after time: Int64) -> Bool {
    evidence.lifetimes.values.contains { $0.last?.start?.time ?? .min > time &+ Thresholds.reaction }
  }

  /// Whether a leader stepped down, and no log of any server shows a successor.
  fileprivate func isLastLeadership(_ claim: Claim) -> Bool {
    guard let end = claim.fact as? ClusterHistory.LeadershipEnd else { return false }
    return end.successor == nil && end.isReportedByLeader && end.reason != .removed && evidence.hasAllLogs
      && history.unplacedLeaders.isEmpty && history.finalOutage != nil
      && !coverage.isNearEnd(claim.during.begin)
  }

  /// Whether reports of no leader belong to the election of the current leader, or to the reporter's start.
  fileprivate func belongToEndedElection(_ reports: [Report], of party: Party) -> Bool {
    guard let incumbent else { return false }
    let start = party.server.flatMap { evidence.lifetimes[$0]?.last?.start?.time } ?? .min
    return reports.period.end &- max(time(incumbent.start), start) <= 2 * Thresholds.reaction
      || reports.allSatisfy {
        $0.problem.cause != Cause.noLeader && $0.problem.count < Thresholds.repetitions
      }
  }
}
