import TraceCore

extension Rule {
  /// A leader that stalls is replaced.
  static let leaderStalled = Rule(name: "LeaderStalled") { seen, ledger in
    let delays = ledger.reports.filter(\.problem.mayCostLeadership)
    var changes = ledger.all(.leadershipEnded).filter { claim in
      claim.endReason.map { !$0.isPlanned && $0 != .killed && $0 != .fatalError } != false
        && (claim.fact as? ClusterHistory.LeadershipEnd)?.isReelectionOfOnlyVoter != true
    }
    for lost in seen.history.unplacedLeaders where lost.isLost && lost.witness != nil {
      let (party, moment) = (Party.server(lost.server), seen.moment(lost.lines.first))
      guard delays.contains(where: { $0.problem.reporter == party }),
        !ledger.has(.leadershipEnded, about: party, during: moment)
      else { continue }
      changes.append(
        ledger.observe(Proposition(.leadershipEnded, [party]), during: moment, lines: lost.lines, fact: lost))
    }
    for change in changes {
      guard let party = change.subject else { continue }
      let own = delays.filter { report in
        report.problem.reporter == party
          && report.problem.delays.contains {
            $0.begin <= change.during.end && $0.overlaps(change.during, slack: Thresholds.staleReport)
          }
      }
      let end = (change.fact as? ClusterHistory.LeadershipEnd).flatMap { $0.reason == .stalled ? $0 : nil }
      guard end != nil || !own.isEmpty else {
        ledger.explainBriefSilence(before: change, of: party, seen)
        continue
      }
      let disk = own.filter { $0.problem.cause?.measure == .disk }
      let shown = !disk.isEmpty ? disk : end != nil ? own : own.mostSpecific
      let length = end?.stall ?? shown.compactMap(\.problem.longest).max() ?? .zero
      let cause = ledger.conclude(
        Proposition(
          .suffers, [party], others: [party],
          cause: disk.isEmpty && end != nil ? .paused : shown[0].problem.cause),
        during: shown.isEmpty
          ? Interval(change.during.begin, change.during.begin + length)
          : Interval(shown.period.begin - length, shown.period.end),
        from: shown.isEmpty ? [change] : shown.map(\.observed))
      ledger.explain(change, by: cause, assuming: end == nil ? .delayedHeartbeats : nil)
    }
  }
}

extension Claim {
  /// Why a leadership ended.
  fileprivate var endReason: EndReason? {
    (fact as? ClusterHistory.LeadershipEnd)?.reason ?? (fact as? UnplacedLeader)?.reason
  }
}

extension Ledger {
  /// Whether a report is only the brief silence for which a leader stepped down, and no failure of a link.
  func explainsStepDown(_ report: Report) -> Bool {
    all(.suffers, about: report.problem.reporter, during: report.during).contains {
      $0.says.cause == Cause.followersSilent && $0.premises.contains(report.observed.id)
    }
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
      followers.allSatisfy({ all(.down, about: $0, during: change.during).isEmpty })
    else { return }
    let cause = conclude(
      Proposition(.suffers, [leader], others: [leader], cause: .followersSilent), during: near.period,
      from: near.map(\.observed), assuming: .oneFault)
    explain(change, by: cause)
  }
}

extension Problem {
  /// Whether its lines state a delay of the process that is long enough to hold up heartbeats.
  var mayCostLeadership: Bool {
    effect == .slows && longest.isAtLeast(Thresholds.stall) && cause?.measure != .request
      && cause?.warnings.contains("ClockSkew") != true
  }
}
