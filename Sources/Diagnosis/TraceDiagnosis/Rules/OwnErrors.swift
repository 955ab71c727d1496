import TraceCore

extension Rule {
  /// An error about a server's own state holds for that server.
  static let ownErrors = Rule(name: "OwnErrors") { seen, ledger in
    let reports = ledger.reports.filter {
      [.stops, .excludes, .empty, .blocksWrites].contains($0.problem.effect) && $0.problem.level != .fatal
        && $0.problem.cause != Cause.fatalError
        && OwnErrors(seen: seen, ledger: ledger).isWorthShowing($0.problem)
    }
    let reasons = reports.filter { $0.problem.cause?.role == .reason && $0.problem.effect == .stops }
    let episodes = reports.filter { report in !reasons.contains(where: report.follows) }.episodes { report in
      OwnErrors.Key(
        cause: report.problem.cause,
        party: report.problem.effect == .blocksWrites ? nil : report.problem.culprit)
    }
    for (key, own) in episodes where !OwnErrors(seen: seen, ledger: ledger).isReplayedAlarm(own) {
      let cause = ledger.concludeCause(of: own)
      let isDown = key.party.map { ledger.holds(.down, about: $0) } == true
      let extent = isDown && key.cause != Cause.memberRemoved ? min(own.extent, .open) : own.extent
      var says = Proposition(
        .failing, key.party.asList, duration: extent == .current ? nil : own.period.length)
      if key.cause?.effect == .blocksWrites {
        says.kind = .refusesWrites
      } else if key.cause?.isFailedJoin == true {
        says.kind = .cannotJoin
      } else if key.cause == Cause.duplicateIdentity {
        // Sound members log this about others.
        continue
      } else if key.party == nil
        || own.allSatisfy({ $0.problem.reporter != key.party }) && key.cause != Cause.memberRemoved
      {
        continue
      } else if key.cause == Cause.memberRemoved {
        guard key.party.map({ !ledger.holds(.removed, about: $0) }) == true else { continue }
        (says.kind, says.duration) = (.removed, nil)
      }
      if says.kind == .failing, !isDown, let party = key.party,
        let stop = seen.lastingStopOfRaft(of: party, after: own.period)
      {
        let isAtEnd = seen.coverage.logs[party].map { seen.coverage.isNearEnd($0.last.time) } == true
        ledger.conclude(
          Proposition(.failing, [party]), during: Interval(own.period.begin, seen.end), .current,
          from: [cause] + (isAtEnd ? ledger.clocksAtEnd(of: party, seen) : []),
          assuming: isAtEnd ? nil : .notRestarted, lines: [stop],
          fact: ServerNote(
            party: party, kind: .stoppedRaft, lines: [stop]))
        continue
      }
      ledger.conclude(
        says, during: Interval(own.period.begin, extent == .current ? seen.end : own.period.end), extent,
        from: [cause] + (extent == .current ? own.support : []))
    }
  }
}

extension Problem {
  /// Whether it cannot pass by itself, and no line shows that it has ended.
  var isUnrepaired: Bool { cause?.isPermanent == true && status != .ended }
}

extension Report {
  /// Whether it says only what failed, while its server logged the reason in other lines.
  fileprivate func follows(_ reason: Report) -> Bool {
    problem.cause?.role != .reason && problem.effect == .stops && problem.culprit == reason.problem.culprit
      && during.begin >= reason.during.begin - Thresholds.reaction
      && during.end <= reason.during.end + Thresholds.reaction
  }
}

extension Observations {
  /// The line at which a server's last process stopped Raft just after some errors, and kept running.
  fileprivate func lastingStopOfRaft(of party: Party, after errors: Interval) -> SourcePosition? {
    guard !isReplaced, let process = processes(of: party).last, process.manner == nil,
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

  func isWorthShowing(_ problem: Problem) -> Bool {
    let lacksLeader = problem.culprit.map { ledger.holds(.lacksLeader, about: $0) } == true
    switch problem.effect {
    case .stops: return (problem.level > .routine || seen.incumbent == nil) && !isSurvived(problem)
    case .excludes where problem.cause == Cause.memberRemoved: return problem.status != .ended
    case .excludes where problem.cause == Cause.duplicateIdentity && problem.count >= Thresholds.repetitions:
      return true
    case .excludes where problem.isUnrepaired && problem.status == .ongoing: return true
    case .empty
    where ledger.all(.suffers).contains {
      $0.says.cause == Cause.duplicateIdentity && $0.subject == problem.culprit
    }:
      // The lines may be those of either server.
      return false
    case .empty where hasJoined(problem): return false
    case .excludes, .empty:
      // Every server logs such lines while a new cluster forms, and need not log that it has found the leader.
      guard problem.status != .ended,
        problem.culprit.map({ !ledger.holds(.removed, about: $0) }) != false
      else {
        return false
      }
      if lacksLeader && (seen.incumbent == nil || problem.status == .ongoing) || !seen.showsLeaderOrFollower {
        return true
      }
      let isRepeated = problem.status == .ongoing && problem.interval.length >= Thresholds.failure
      let hasLeader = problem.culprit.flatMap(seen.record)?.segments.last?.leader != nil
      return !hasLeader
        && (isRepeated || problem.effect == .excludes && problem.status == .ongoing && seen.incumbent == nil)
    default: return true
    }
  }

  /// Whether a server that catches up applies an earlier alarm and its end again; the leader would log a new one too.
  func isReplayedAlarm(_ reports: [Report]) -> Bool {
    guard reports.allSatisfy({ $0.problem.effect == .blocksWrites }), reports.extent == .ended,
      ledger.all(.refusesWrites).contains(where: { $0.during.end < reports.period.begin }),
      let leader = seen.leader(at: reports.period.begin).map(Party.server)
    else { return false }
    return seen.coverage.logs[leader]?.last.time ?? .distantPast >= reports.period.begin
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
    guard problem.count < Thresholds.repetitions, problem.status != .ongoing,
      problem.cause?.warnings.isEmpty == true,
      !ledger.has(.down, about: problem.reporter, during: problem.interval),
      !ledger.has(.leadershipEnded, about: problem.reporter, during: problem.interval)
    else { return false }
    return seen.coverage.logs[problem.reporter]?.last.time ?? .distantPast > problem.interval.end
  }
}
