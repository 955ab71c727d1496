import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// With every server's log, the servers that would have logged a leader and did not stand for the cluster.
  ///
  /// It needs no logged configuration: the servers that the logs show stand in for the voters.
  static let noLeaderInAnyLog = DiagnosisRule(name: "NoLeaderInAnyLog") { seen, ledger in
    let stated = ledger.current(.voters).first
    let members =
      stated?.says.subjects ?? seen.coverage.writers.filter { !ledger.holds(.removed, about: $0) }
    guard seen.seesErrors, seen.hasTimestamps, !ledger.holds(.noLeader, .noQuorum),
      members.count >= Thresholds.usualVoters, members.allSatisfy({ seen.coverage.logs[$0] != nil }),
      stated != nil || seen.group.withoutLog.isEmpty
    else { return }
    let census = Census(members: members, seen: seen, ledger: ledger)
    if stated == nil, let out = census.blocking(ledger.gone) {
      ledger.conclude(
        Proposition(.noQuorum, out.claims.compactMap(\.subject), count: members.count),
        during: Interval(out.since, seen.end), .current, from: out.claims, assuming: .noOtherVoters)
    }
    guard !ledger.holds(.leads, .hasLeader),
      let out = census.withoutLeader ?? census.withoutSuccessor
    else { return }
    ledger.conclude(
      Proposition(.noLeader, count: members.count), during: Interval(out.since, seen.end), .current,
      from: out.claims + stated.asList, assuming: stated == nil ? .noOtherVoters : .noLaterElection)
  }
}

/// Counts the members that follow no leader when the logs end.
private struct Census {
  typealias Count = (claims: [Claim], since: WallTime)

  let members: [Party]
  let seen: Observations
  let ledger: Ledger

  /// One of some claims for each member, if the other members are no majority.
  func blocking(_ claims: [Claim]) -> Count? {
    let own = members.compactMap { member in claims.first { $0.subject == member } }
    let needed = members.count - Quorum.majority(of: members.count) + 1
    return own.count < needed ? nil : (own, own.map(\.during.begin).sorted()[needed - 1])
  }

  /// The servers that have no leader, with those that are down or have logged nothing since a peer missed them.
  var withoutLeader: Count? {
    let leaderless = ledger.current(.lacksLeader)
    guard let since = leaderless.map(\.during.begin).min() else { return nil }
    let missed = ledger.reports.filter { report in
      guard report.problem.effect.isNetworkFailure, !report.problem.hasEnded,
        report.during.end >= since - seen.coverage.retry(of: report.problem.reporter),
        let log = report.problem.culprit.flatMap({ seen.coverage.logs[$0] })
      else { return false }
      return log.last.time <= report.during.begin + Thresholds.jitter
    }
    return blocking(leaderless + ledger.gone + missed.reversed().map(\.observed))
  }

  /// The end of the last leader's process, if all other logs go on for longer than an election and show no winner.
  var withoutSuccessor: Count? {
    guard let left = ledger.all(.leadershipEnded).last, seen.history.unplacedLeaders.isEmpty,
      let end = left.leadershipEnd, end.successor == nil,
      end.leadership == seen.history.leaderships.last?.reference,
      [.killed, .shutdown, .fatalError].contains(end.reason)
    else { return nil }
    let running = members.filter { !ledger.holds(.down, about: $0) }
    guard !running.isEmpty, running.allSatisfy({ showsNoLeader($0, since: left.during.begin) }) else {
      return nil
    }
    return ([left] + running.flatMap(ledger.log), left.during.begin)
  }

  /// Whether a member's log would show a leader, goes on for longer than an election after a time, and shows none.
  private func showsNoLeader(_ member: Party, since time: WallTime) -> Bool {
    guard let log = seen.coverage.logs[member], log.hasRoutineLines, !log.hasUnreadLines else { return false }
    let outlastsElection =
      seen.coverage.isNearEnd(log.last.time) && log.last.time > time + Thresholds.usualTimeout
    return outlastsElection && !seen.errors.hadLeader(member, in: (time + Thresholds.jitter)...)
  }
}
