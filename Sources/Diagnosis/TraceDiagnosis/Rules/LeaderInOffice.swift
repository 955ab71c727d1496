import TraceCore

extension Rule {
  static let leaderInOffice = Rule(
    name: "LeaderInOffice", summary: "the last leader still leads if the logs would show a successor",
    meaning: """
      No line shows the end of the last leadership, a later term's leader or a failure to reach the leader. It still leads if its \
      own log reaches the end, or if the logs of enough voters are there that one of them would show the next election. Otherwise \
      it is only the last known leader.
      """
  ) { seen, ledger in
    guard let incumbent = seen.incumbent, let elected = ledger.all(.elected).last,
      case let leader = Party.server(incumbent.leader),
      ledger.current(.down, .unreachable, .removed, about: leader).isEmpty,
      seen.group.servers.contains(where: { $0.segments.last?.leader == incumbent.leader }),
      case let own = seen.record(of: leader)?.segments.last, own?.role == nil || own?.leads == true
    else { return }
    let voters = ledger.current(.voters).first
    let members = voters?.says.subjects ?? seen.group.participants.map(Party.server)
    let against = Set(ledger.current(.lacksLeader, .down).compactMap(\.subject)).intersection(members)
    let lacksQuorum = members.count - against.count < Quorum.majority(of: members.count)
    // A leader does not step down at once when a majority is gone, but the majority's candidates have replaced it.
    guard !lacksQuorum || ledger.current(.lacksLeader).isEmpty else { return }

    let log = seen.coverage.logs[leader]
    let isDoubted = ledger.reports.contains {
      $0.problem.culprit == leader && $0.problem.effect.isNetworkFailure && $0.problem.status != .ended
        && $0.during.end >= log?.last.time ?? .min
    }
    let hasLaterTerm = incumbent.term.map { term in
      seen.group.servers.contains {
        $0.segments.last.map { $0.term ?? .zero > term && !$0.isCampaigning } == true
      }
    }
    // Some programs report the loss of a quorum only as an error.
    let isAtEnd =
      seen.seesErrors && log.map { $0.isComplete || seen.coverage.isNearEnd($0.last.time) } == true
    // A leader that was left without a majority after its log ends may have stepped down.
    let away = Set(ledger.all(.down).filter { $0.during.end > log?.last.time ?? .min }.compactMap(\.subject))
    // After a later campaign it may lead another term, which not every program's followers log.
    let isChallenged = seen.group.servers.contains { server in
      server.segments.last(where: \.isCampaigning).map {
        seen.time($0.begin, of: server.server) > log?.last.time ?? .min
      } == true
    }
    let isWatched =
      seen.seesErrors && seen.evidence.hasAllLogs && !isChallenged
      && members.count { !away.contains($0) } >= Quorum.majority(of: members.count)
      && members.allSatisfy { seen.coverage.logs[$0]?.hasRoutineLines == true }
    let isCertain =
      own?.leads == true && (isAtEnd || isWatched) && !isDoubted && !lacksQuorum && hasLaterTerm != true
    let logs = ledger.all(.logShows).filter { isWatched || $0.subject == leader }
    let clocks = isWatched && incumbent.term != nil ? [] : ledger.clocksAtEnd(of: leader, seen)
    ledger.conclude(
      Proposition(.leads, [leader], term: incumbent.term), during: Interval(elected.during.begin, seen.end),
      .current,
      from: [elected] + logs + clocks, assuming: isCertain ? nil : .noLaterElection)
  }
}

extension Assumption {
  static let noLaterElection = Assumption(
    "the missing lines show no later election",
    confirm: "Add the logs of all servers, or ask a server for its leader.")
}
