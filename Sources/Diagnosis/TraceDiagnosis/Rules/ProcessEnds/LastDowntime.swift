import LoggedErrors
import TraceEvents
import TraceHistory

/// The downtime after the last process that a server's log shows.
///
/// The log may only have been copied before a restart, so the server is certainly down only if further evidence says so (law 1).
/// It takes the end from the rule `ProcessEnded`, and adds a claim that has ended, is current, or is a guess. `RuleTests` and
/// `AttemptReportTests` test it.
struct LastDowntime {
  let party: Party
  let seen: Observations
  let reports: [Report]

  /// - Parameters:
  ///   - time: when the last process ended.
  ///   - begin: when the downtime began, if failed starts came before that.
  func add(
    from time: WallTime, since begin: WallTime? = nil, _ lines: [SourcePosition], _ premises: [Claim],
    _ stop: ProcessStop?, to ledger: inout Ledger
  ) {
    let says = Proposition(.down, [party])
    let since = begin ?? time
    if let sign = seen.signOfLife(of: party, after: time) {
      // It started at some time before that sign, and after the last refusal.
      let refused = reports.refusals(of: party).map(\.during.end).filter { $0 > time && $0 < sign.time }.max()
      let runs = ledger.observe(
        Proposition(.runs, [party]), during: Interval(at: sign.time), lines: [sign.line])
      ledger.conclude(
        says, during: Interval(since, refused ?? time), from: premises + [runs], lines: lines, fact: stop)
      return
    }
    let refusals = reports.refusals(of: party).filter { $0.current != nil }
    let isAtEnd = isAtEndOfLogs(time)
    // A start that fails as the logs end needs no peer to confirm it.
    let isLoopWithWeakRefusals = begin != nil && refusals.support.contains(where: \.isGuess)
    let needsNoPeer = refusals.isEmpty || isLoopWithWeakRefusals
    let restsOnClocks = isAtEnd && needsNoPeer
    let support = restsOnClocks ? ledger.clocksAtEnd(of: party, seen) : refusals.support
    ledger.conclude(
      says, during: Interval(since, seen.end), .current, from: premises + support,
      assuming: assumption(endingAt: time, isAtEnd: isAtEnd, isRefused: !refusals.isEmpty), lines: lines,
      fact: stop)
  }

  /// What must be assumed for the server to be down when the logs end; nil if that is certain.
  private func assumption(endingAt time: WallTime, isAtEnd: Bool, isRefused: Bool) -> Assumption? {
    if mayBeSecondInstance(failingAt: time) { return .noEarlierInstance }
    if isAtEnd || seen.coverage.logs[party]?.isComplete == true { return nil }
    guard isRefused else { return .notRestarted }
    if finalExit != nil || isRefusedWithoutBreak(since: time) { return nil }
    return .notRestarted
  }

  /// The time of the last exit, unless a start follows it; a journal that has the exit would also have the next start.
  private var finalExit: WallTime? {
    guard let exit = seen.exits[party]?.last, exit.restart == nil else { return nil }
    return seen.time(exit.position)
  }

  /// Whether the end of the process, its exit or its last line is near the end of all logs.
  private func isAtEndOfLogs(_ time: WallTime) -> Bool {
    let lastLines = [finalExit, seen.coverage.logs[party]?.last.time].compactMap { $0 }
    return seen.coverage.isNearEnd(lastLines.reduce(time, max))
  }

  /// Whether a start found its port or its data in use or was mistyped, and nothing shows that the process before it had ended.
  ///
  /// The fixture `mistyped-invocation-at-the-end` is such a log.
  private func mayBeSecondInstance(failingAt time: WallTime) -> Bool {
    let failsBesideOther = reports.fatalErrors(of: party, at: time).contains {
      ["AddressInUse", "DataDirectoryLocked", "InvalidConfiguration"].contains($0.problem.cause?.name)
    }
    guard failsBesideOther, seen.exits[party] == nil, seen.errors.hadLeader(party, in: ..<time) else {
      return false
    }
    let isMissed = reports.contains { $0.problem.stillMisses(party) }
    let lastWorking = seen.attempts(of: party).last { !$0.isFailedStart }
    return !isMissed && lastWorking?.manner != .shutdown
  }

  /// Whether the refusals that peers report since a time leave no room for another process.
  private func isRefusedWithoutBreak(since time: WallTime) -> Bool {
    let periods = reports.refusals(of: party).map(\.during).filter { $0.end >= time }.sorted(byTime: \.begin)
    var limit = time + seen.coverage.retry(of: party)
    for (i, period) in periods.enumerated() {
      guard period.begin <= limit else { return false }
      limit = max(i == 0 ? .distantPast : limit, period.end + Thresholds.staleReport)
    }
    return true
  }
}

extension Observations {
  /// The first line that shows a server running after its process had ended at a time.
  func signOfLife(of party: Party, after time: WallTime) -> Coverage.Mark? {
    let contact = errors.contacts(with: party).first { $0.time > time + Thresholds.reaction }
    // A process logs for a while after its stop, but takes no steps of Raft, which are all that a side group sees.
    let lastWords = seesErrors ? Thresholds.shutdown : Thresholds.step
    let own = (coverage.logs[party]?.last).asList.filter { $0.time > time + lastWords }
    let elected = history.leaderships.suffix(1).filter { $0.leader == party.server }
      .map { Coverage.Mark(time: self.time($0.start), line: $0.start) }
      .filter { $0.time > time + Thresholds.reaction }
    let starts = startBySystemd(of: party, after: time).asList + errors.start(of: party, after: time).asList
    return (contact.asList + own + elected + starts).min { $0.time < $1.time }
  }

  /// The start that systemd logged after a time; it counts only if no later end is known.
  private func startBySystemd(of party: Party, after time: WallTime) -> Coverage.Mark? {
    guard let line = exits[party]?.last?.restart, let start = evidence.clock.time(of: line), start > time
    else { return nil }
    return Coverage.Mark(time: min(start, end), line: line)
  }
}
