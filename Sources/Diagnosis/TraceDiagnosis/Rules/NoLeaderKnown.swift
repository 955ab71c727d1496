import LoggedErrors
import TraceEvents
package import TraceHistory

extension DiagnosisRule {
  /// A server that asks for votes or reports no leader has none.
  static let noLeaderKnown = DiagnosisRule(name: "NoLeaderKnown") { seen, ledger in
    let reports = ledger.reports.filter { $0.problem.effect == .noLeader && $0.current != nil }
    let elections = seen.group.servers.compactMap { OngoingElection($0, seen.group) }
    let lasting = elections.contains(where: \.isLasting) ? elections : []
    for party in seen.coverage.writers {
      let record = seen.record(of: party)
      let says = Proposition(.lacksLeader, [party])
      if let past = record.flatMap({ LeaderlessReports($0, seen.history) }) {
        let period = seen.moment(past.lines.first).union(seen.moment(past.lines.last))
        ledger.conclude(
          says, during: period, from: [], assuming: .noLaterElection, lines: past.lines, fact: past)
      }
      let last = record?.segments.last
      let own = reports.filter { $0.problem.reporter == party }
      guard last?.leader == nil, !ledger.holds(.down, .absent, about: party) else { continue }
      if let server = party.server, let last, last.isCampaigning {
        ledger.addCandidate(server, in: last, lasting.first { $0.server == server }, own, seen)
      } else if !own.isEmpty, !seen.belongToEndedElection(own, of: party),
        !seen.hasStart(after: own.period.end)
      {
        ledger.conclude(says, during: Interval(own.period.begin, seen.end), .current, from: own.support)
      } else if last?.isUp == true, let left = ledger.all(.leadershipEnded).last, left.subject == party,
        seen.isLastLeadership(left)
      {
        ledger.conclude(
          says, during: Interval(left.during.begin, seen.end), .current, from: [left],
          assuming: .noLaterElection, fact: left.fact)
      }
    }
    for refusal in ledger.current(.hasLeader) {
      guard let election = refusal.fact as? OngoingElection, case let party = Party.server(election.server),
        seen.record(of: party) == nil, !ledger.holds(.lacksLeader, .down, .removed, about: party)
      else { continue }
      ledger.conclude(
        Proposition(.lacksLeader, [party]), during: refusal.during, .current, from: [refusal], fact: election)
    }
  }
}

extension Ledger {
  /// The servers that have long tried to be elected when their logs end.
  package var ongoingElections: [OngoingElection] {
    all(.lacksLeader).compactMap { claim in
      var election = claim.fact as? OngoingElection
      election?.isWholeCluster = current(.noLeader).first?.isGuess == false
      return election
    }.uniqued
  }

  package var leaderlessReports: [LeaderlessReports] {
    all(.lacksLeader).compactMap { $0.fact as? LeaderlessReports }
  }

  /// Adds that a server has no leader when its log ends in a campaign, and when all logs end if that is soon after.
  fileprivate mutating func addCandidate(
    _ server: ServerID, in last: Segment, _ election: OngoingElection?, _ reports: [Report],
    _ seen: Observations
  ) {
    let party = Party.server(server)
    let leaderships = seen.history.leaderships
    let led = leaderships.last { $0.leader == server }?.term
    if let term = last.term, let led, led > term, leaderships.last?.reference.resets == 0 { return }
    let lines = election?.lines ?? [last.begin.position, last.last.position]
    let attempt = reports.map(\.during.end).reduce(seen.time(last.last, of: server), max)
    let observed = observe(
      Proposition(.lacksLeader, [party]), during: Interval(seen.time(lines.first), attempt), .open,
      lines: lines, fact: election)
    let isAtEnd = seen.coverage.logs[party]?.isComplete == true || seen.coverage.isNearEnd(attempt)
    guard isAtEnd || seen.coverage.isNearEnd(attempt, within: seen.coverage.retry(of: party)) else { return }
    let candidates = seen.group.servers.filter { $0.segments.last?.isCampaigning == true }
    let clocks = clocksAtEnd(of: party, besides: candidates.map { .server($0.server) }, seen)
    conclude(
      observed.says, during: Interval(observed.during.begin, seen.end), .current,
      from: [observed] + reports.map(\.observed) + clocks,
      assuming: isAtEnd && seen.coverage.logs[party]?.hasUnreadLines != true ? nil : .noRecovery,
      fact: election)
  }
}

extension Observations {
  /// Whether a server started well after a time, and so may have restored the majority.
  fileprivate func hasStart(after time: WallTime) -> Bool {
    evidence.attempts.values.contains { ($0.last?.start?.time).isAfter(time + Thresholds.reaction) }
  }

  /// Whether a leader stepped down, and no log of any server shows a successor.
  fileprivate func isLastLeadership(_ claim: Claim) -> Bool {
    guard let end = claim.leadershipEnd, end.isReportedByLeader, end.reason != .removed, end.successor == nil
    else { return false }
    let showsEveryLeader = evidence.hasAllLogs && history.unplacedLeaders.isEmpty
    let isLongVacant = history.finalOutage != nil && !coverage.isNearEnd(claim.during.begin)
    // A transfer has a receiver, which is probably the server whose log was copied earlier.
    let mayHideReceiver =
      end.reason == .transfer && coverage.logs.values.contains { $0.last.time < claim.during.begin }
    return showsEveryLeader && isLongVacant && !mayHideReceiver
  }

  /// Whether reports of no leader belong to the election of the current leader, or to the reporter's start.
  fileprivate func belongToEndedElection(_ reports: [Report], of party: Party) -> Bool {
    guard let incumbent else { return false }
    let start = attempts(of: party).last?.start?.time ?? .distantPast
    return reports.period.end - max(time(incumbent.start), start) <= Thresholds.reaction * 2
      || reports.allSatisfy {
        $0.problem.cause != Cause.noLeader && $0.problem.count < Thresholds.repetitions
      }
  }
}
