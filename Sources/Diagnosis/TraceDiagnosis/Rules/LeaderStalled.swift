extension Rule {
  static let leaderStalled = Rule(
    name: "LeaderStalled", summary: "a leader that stalls is replaced",
    meaning: """
      A server reports a stall or a slow write when it ends, so the stall began as much earlier as it lasted. If the leader's own \
      log shows a stall as its leadership ended, that is the cause. If a delay of half a second or more only overlaps the \
      change, that is a guess.
      """
  ) { seen, ledger in
    let delays = ledger.reports.filter {
      $0.problem.effect == .slows && $0.problem.longest ?? 0 >= Thresholds.stall
        && $0.problem.cause?.measure != .request
        && $0.problem.cause?.warnings.contains("ClockSkew") != true
    }
    var changes = ledger.all(.leadershipEnded).filter { claim in
      (claim.fact as? ClusterHistory.LeadershipEnd).map {
        !$0.reason.isPlanned && $0.reason != .killed && $0.reason != .fatalError
          && !$0.isReelectionOfOnlyVoter
      } == true
    }
    for lost in seen.history.unplacedLeaders where lost.isLost && (lost.witness != nil || lost.reason != nil)
    {
      let (party, moment) = (Party.server(lost.server), seen.moment(lost.lines.first))
      guard delays.contains(where: { $0.problem.reporter == party }),
        ledger.all(.leadershipEnded, about: party, during: moment).isEmpty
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
      guard end != nil || !own.isEmpty else { continue }
      let disk = own.filter { $0.problem.cause?.measure == .disk }
      let shown = !disk.isEmpty ? disk : end != nil ? own : own.mostSpecific
      let length = end?.stall ?? shown.compactMap(\.problem.longest).max() ?? 0
      let cause = ledger.conclude(
        Proposition(
          .suffers, [party], others: [party],
          cause: disk.isEmpty && end != nil ? .paused : shown[0].problem.cause),
        during: shown.isEmpty
          ? Interval(change.during.begin, change.during.begin &+ length)
          : Interval(shown.period.begin &- length, shown.period.end),
        from: shown.isEmpty ? [change] : shown.map(\.observed))
      ledger.explain(change, by: cause, assuming: end == nil ? .delayedHeartbeats : nil)
    }
  }
}

extension Assumption {
  static let delayedHeartbeats = Assumption(
    "the delay held up the leader's heartbeats",
    confirm: "Check whether earlier changes of leader also followed such delays.")
}
