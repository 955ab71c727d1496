import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// An error about a server's own state holds for that server.
  static let ownErrors = DiagnosisRule(name: "OwnErrors") { seen, ledger in
    let reports = ledger.reports.filter(\.problem.isAboutStateOfRunningServer).filter {
      OwnErrors(seen: seen, ledger: ledger).isWorthShowing($0.problem)
    }
    let reasons = reports.filter { $0.problem.cause?.role == .reason && $0.problem.effect == .stops }
    let episodes = reports.filter { report in !reasons.contains(where: report.follows) }.episodes { report in
      OwnErrors.Key(
        cause: report.problem.cause,
        party: report.problem.effect == .blocksWrites ? nil : report.problem.culprit)
    }
    for (key, own) in episodes where !OwnErrors(seen: seen, ledger: ledger).isReplayedAlarm(own) {
      let cause = ledger.concludeCause(of: own)
      guard let kind = OwnErrors(seen: seen, ledger: ledger).kindOfEffect(key, own) else { continue }
      let isDown = key.party.map { ledger.holds(.down, about: $0) } == true
      if kind == .failing, !isDown, let party = key.party,
        let stop = seen.lastingStopOfRaft(of: party, after: own.period)
      {
        let isAtEnd = seen.coverage.logs[party].map { seen.coverage.isNearEnd($0.last.time) } == true
        ledger.conclude(
          Proposition(.failing, [party]), during: Interval(own.period.begin, seen.end), .current,
          from: [cause] + (isAtEnd ? ledger.clocksAtEnd(of: party, seen) : []),
          assuming: isAtEnd ? nil : .notRestarted, lines: [stop],
          fact: ServerNote(party: party, kind: .stoppedRaft, lines: [stop]))
        continue
      }
      let extent = isDown && key.cause != Cause.memberRemoved ? min(own.extent, .open) : own.extent
      var says = Proposition(kind, key.party.asList)
      if extent != .current, kind != .removed { says.duration = own.period.length }
      ledger.conclude(
        says, during: seen.period(of: own, lasting: extent), extent,
        from: [cause] + (extent == .current ? own.support : []))
    }
  }
}

extension Problem {
  /// Whether it cannot pass by itself, and no line shows that it has ended.
  var isUnrepaired: Bool { cause?.isPermanent == true && !hasEnded }

  /// Whether it is about a server's own state, and is not the error with which a process ended.
  fileprivate var isAboutStateOfRunningServer: Bool {
    guard !isFatal, cause != Cause.fatalError else { return false }
    return [.stops, .excludes, .empty, .blocksWrites].contains(effect)
  }
}

extension Report {
  /// Whether it says only what failed, while its server logged the reason in other lines.
  fileprivate func follows(_ reason: Report) -> Bool {
    guard problem.effect == .stops, problem.cause?.role != .reason else { return false }
    return problem.culprit == reason.problem.culprit
      && reason.during.contains(during, slack: Thresholds.reaction)
  }
}

extension Observations {
  /// The line at which a server's last process stopped Raft just after some errors, and kept running.
  fileprivate func lastingStopOfRaft(of party: Party, after errors: Interval) -> SourcePosition? {
    guard !isReplaced, let process = attempts(of: party).last, process.manner == nil,
      let stop = process.raftStopped,
      errors.contains(time(stop), slack: Thresholds.shutdown)
    else { return nil }
    return stop.stamp.position
  }
}

private struct OwnErrors {
  struct Key: Hashable {
    var cause: Cause?
    var party: Party?
  }

  let seen: Observations
  let ledger: Ledger

  /// What the reports of one episode show about their server; nil if they show nothing new.
  func kindOfEffect(_ key: Key, _ reports: [Report]) -> Proposition.Kind? {
    if key.cause?.effect == .blocksWrites { return .refusesWrites }
    if key.cause?.isFailedJoin == true { return .cannotJoin }
    // Sound members log a duplicate identity about others.
    guard key.cause != Cause.duplicateIdentity, let party = key.party else { return nil }
    if key.cause == Cause.memberRemoved { return ledger.holds(.removed, about: party) ? nil : .removed }
    return reports.contains { $0.problem.reporter == party } ? .failing : nil
  }

  func isWorthShowing(_ problem: Problem) -> Bool {
    switch problem.effect {
    case .stops: (problem.level > .routine || seen.incumbent == nil) && !isSurvived(problem)
    case .excludes where problem.cause == Cause.memberRemoved: !problem.hasEnded
    case .excludes where problem.cause == Cause.duplicateIdentity && problem.count >= Thresholds.repetitions:
      true
    case .excludes where problem.isUnrepaired && problem.isOngoing: true
    // The lines may be those of either server.
    case .empty where isDuplicate(problem.culprit): false
    case .empty where hasJoined(problem): false
    case .excludes, .empty: outlastsFormation(problem)
    default: true
    }
  }

  private func isDuplicate(_ party: Party?) -> Bool {
    ledger.sufferings(from: .duplicateIdentity).contains { $0.subject == party }
  }

  /// Whether an error keeps its server out of the cluster.
  ///
  /// Every server logs such lines while a new cluster forms, and need not log that it has found the leader.
  private func outlastsFormation(_ problem: Problem) -> Bool {
    guard !problem.hasEnded else { return false }
    let isVacant = seen.incumbent == nil
    if let party = problem.culprit {
      if ledger.holds(.removed, about: party) { return false }
      if ledger.holds(.lacksLeader, about: party), isVacant || problem.isOngoing { return true }
    }
    guard seen.showsLeaderOrFollower else { return true }
    let hasLeader = problem.culprit.flatMap(seen.record)?.segments.last?.leader != nil
    guard problem.isOngoing, !hasLeader else { return false }
    return problem.interval.length >= Thresholds.failure || problem.effect == .excludes && isVacant
  }

  /// Whether a server that catches up applies an earlier alarm and its end again; the leader would log a new one too.
  func isReplayedAlarm(_ reports: [Report]) -> Bool {
    guard reports.allSatisfy({ $0.problem.effect == .blocksWrites }), reports.extent == .ended,
      ledger.all(.refusesWrites).contains(where: { $0.during.end < reports.period.begin }),
      let leader = seen.leader(at: reports.period.begin).map(Party.server)
    else { return false }
    let lastLine = seen.coverage.logs[leader]?.last.time
    return lastLine.isAtOrAfter(reports.period.begin)
      && !reports.contains { $0.problem.reporter == leader }
  }

  /// Whether the process has heard from a leader, so that it is only waiting for its first snapshot.
  private func hasJoined(_ problem: Problem) -> Bool {
    let starts = seen.startTimes(of: problem.reporter)
    let start = (starts + (seen.errors.lastStart(of: problem.reporter)?.time).asList).max()
    return seen.errors.hadLeader(problem.reporter, in: ((start ?? .distantPast) + .nanoseconds(1))...)
  }

  /// Whether a server logged an error once or twice and went on with its work.
  private func isSurvived(_ problem: Problem) -> Bool {
    guard problem.count < Thresholds.repetitions, !problem.isOngoing,
      problem.cause?.warnings.isEmpty == true,
      !ledger.has(.down, .leadershipEnded, about: problem.reporter, during: problem.interval)
    else { return false }
    let lastLine = seen.coverage.logs[problem.reporter]?.last.time
    return lastLine.isAfter(problem.interval.end)
  }
}
