import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A leader that stalls is replaced.
  static let leaderStalled = DiagnosisRule(name: "LeaderStalled") { seen, ledger in
    let delays = ledger.reports.filter(\.problem.mayCostLeadership)
    var changes = ledger.all(.leadershipEnded).filter(\.mayFollowStall)
    for lost in seen.history.unplacedLeaders where lost.isLost && lost.witness != nil {
      let party = Party.server(lost.server)
      let moment = seen.moment(lost.lines.first)
      guard delays.contains(where: { $0.problem.reporter == party }),
        !ledger.has(.leadershipEnded, about: party, during: moment)
      else { continue }
      changes.append(
        ledger.observe(Proposition(.leadershipEnded, [party]), during: moment, lines: lost.lines, fact: lost))
    }
    for change in changes {
      guard let party = change.subject else { continue }
      let own = delays.filter { $0.problem.reporter == party && $0.problem.hasDelay(before: change.during) }
      if let end = change.leadershipEnd, end.reason == .stalled {
        // The leader's own stall is a pause, unless its disk accounts for it.
        let disk = own.aboutDisk
        let (shown, cause) = disk.isEmpty ? (own, Cause.paused) : (disk, disk[0].problem.cause)
        ledger.explain(
          change, by: ledger.concludeStall(of: party, cause, shown, before: change, lasting: end.stall))
      } else if !own.isEmpty {
        let shown = own.aboutDisk.isEmpty ? own.mostSpecific : own.aboutDisk
        let stall = ledger.concludeStall(
          of: party, shown[0].problem.cause, shown, before: change, lasting: nil)
        ledger.explain(change, by: stall, assuming: .delayedHeartbeats)
      } else {
        ledger.explainBriefSilence(before: change, of: party, seen)
      }
    }
  }
}

extension Claim {
  /// Whether a leadership ended neither by plan nor with its process.
  fileprivate var mayFollowStall: Bool {
    if let end = leadershipEnd, end.isReelectionOfOnlyVoter { return false }
    guard let endReason else { return true }
    return !endReason.isPlanned && ![.killed, .fatalError].contains(endReason)
  }

  /// Why a leadership ended.
  fileprivate var endReason: EndReason? { leadershipEnd?.reason ?? (fact as? UnplacedLeader)?.reason }
}

extension [Report] {
  fileprivate var aboutDisk: [Report] { filter { $0.problem.cause?.measure == .disk } }
}

extension Ledger {
  /// Adds the delay before the end of a leadership, which lasted as long as the leader or else its reports state.
  fileprivate mutating func concludeStall(
    of leader: Party, _ cause: Cause?, _ reports: [Report], before change: Claim, lasting stated: Duration?
  ) -> Claim {
    let says = Proposition(leader, suffers: cause)
    let length = stated ?? reports.compactMap(\.problem.longest).max() ?? .zero
    guard !reports.isEmpty else {
      return conclude(
        says, during: Interval(change.during.begin, change.during.begin + length), from: [change])
    }
    return conclude(
      says, during: Interval(reports.period.begin - length, reports.period.end), from: reports.map(\.observed)
    )
  }

  /// Whether a report is only the brief silence for which a leader stepped down, and no failure of a link.
  func explainsStepDown(_ report: Report) -> Bool {
    isEvidence(report, of: .followersSilent, at: report.problem.reporter)
  }

  /// Blames a leader that lost its quorum, if several followers stopped answering just then and nothing else failed.
  fileprivate mutating func explainBriefSilence(before change: Claim, of leader: Party, _ seen: Observations)
  {
    guard change.endReason == .quorumLost, !seen.endsInCampaign(leader) else { return }
    let near = reports.filter {
      $0.problem.effect.isAboutLink && $0.during.overlaps(change.during, slack: Thresholds.retry)
    }
    let followers = near.compactMap(\.problem.culprit).uniqued
    guard followers.count > 1, near.period.length < Thresholds.failure,
      near.period.overlaps(change.during, slack: Thresholds.reaction),
      near.allSatisfy({ $0.problem.reporter == leader && $0.problem.cause == Cause.noAnswer }),
      followers.allSatisfy({ !has(.down, about: $0, during: change.during) })
    else { return }
    let cause = conclude(
      Proposition(leader, suffers: .followersSilent), during: near.period,
      from: near.map(\.observed), assuming: .oneFault)
    explain(change, by: cause)
  }
}

extension Problem {
  /// Whether its lines state a delay of the process that is long enough to hold up heartbeats.
  var mayCostLeadership: Bool {
    guard effect == .slows, longest.isAtLeast(Thresholds.stall), let cause else { return false }
    return cause.measure != .request && !cause.warnings.contains("ClockSkew")
  }

  /// Whether one of its delays lies in a period or shortly before it.
  fileprivate func hasDelay(before period: Interval) -> Bool {
    delays.contains { $0.begin <= period.end && $0.overlaps(period, slack: Thresholds.staleReport) }
  }
}
