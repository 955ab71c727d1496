import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// Why a process ended.
  static let lastError = DiagnosisRule(name: "LastError") { seen, ledger in
    let reports = Dictionary(grouping: ledger.reports, by: \.problem.reporter)
    for down in ledger.all(.down) {
      guard let party = down.subject else { continue }
      let stop = down.fact as? ProcessStop
      // A series of failed starts has the cause of its last one.
      let lastFailure = (stop?.failedStarts).isKnownAbove(0) ? ledger.premises(of: down).first?.during : nil
      let moment = lastFailure ?? Interval(at: down.during.begin)
      // What the next process logs as it starts did not end this one.
      let launch = seen.errors.start(of: party, after: moment.begin - .nanoseconds(1))
      let near = reports[party, default: []].filter { report in
        let isOfNextProcess =
          stop != nil && report.problem.begins(after: launch?.line, and: stop?.lastWords.last)
        guard report.during.overlaps(moment, slack: Thresholds.reaction), !isOfNextProcess else {
          return false
        }
        // A process that left no last words did not end with those of another.
        return stop?.lastWords.isEmpty != true || !report.problem.isFatal || !seen.endsAttempt(report)
      }
      let causes = ledger.all(.suffers, about: party, during: moment)
      let manner =
        ledger.premises(of: down).first { $0.kind == .suffers }
        ?? causes.first { $0.premises.first == down.id }
      // A journal may drop the level of the line with which the process ended.
      let last = manner?.says.cause == Cause.fatalError ? manner?.lines.last : nil
      let fatal = reports[party, default: []].lastWords(of: stop, near: near, line: last)
      let wasAsked = manner?.says.cause?.isRequestedStop == true

      if down.isCurrent, fatal.isEmpty, let exit = seen.exits[party]?.last, exit.manner == .failed,
        exit.firstLine == nil, seen.time(exit.position) > moment.begin
      {
        // A later process failed before it could log, which is why the server is still down.
        let failure = ledger.observe(
          Proposition(party, suffers: .fatalError), during: seen.moment(exit.position), lines: [exit.position]
        )
        ledger.explain(down, by: failure)
      } else if let manner, (manner.fact as? LoggedExit)?.exit.isKill == true {
        ledger.explain(down, by: manner)
      } else if case let links = near.filter({ $0.problem.isReasonOfFailedJoin }), !links.isEmpty,
        !fatal.isEmpty, fatal.mostSpecific.allSatisfy({ $0.problem.cause?.isFailedJoin == true })
      {
        ledger.explain(down, by: ledger.concludeCause(of: links.mostSpecific), assuming: .sameFault)
      } else if case let named = fatal.filter(\.problem.namesFatalCause), !named.isEmpty {
        ledger.explain(down, by: ledger.concludeCause(of: named.mostSpecific))
      } else if let removal = ledger.all(.removed).first(where: {
        $0.subject == party && seen.moment($0.lines.first).overlaps(moment, slack: Thresholds.reaction)
      }), wasAsked || !fatal.isEmpty {
        ledger.explain(down, by: ledger.causeOfRemoval(removal))
      } else if case let errors = near.filter({ $0.mayEndProcess(at: moment.begin, wasAsked: wasAsked) }),
        !errors.isEmpty,
        manner != nil || !fatal.isEmpty
      {
        ledger.explain(down, by: ledger.concludeCause(of: errors.mostSpecific), assuming: .lastErrorIsFatal)
      } else if let manner {
        // A program that fails to start cleans up with the same lines as one that is told to stop, but logs no request.
        let mayHaveFailed = wasAsked && seen.mayBeFailedStart(manner, of: party)
        ledger.explain(
          down, by: causes.first { wasAsked && $0.says.cause == Cause.stoppedAfterStart } ?? manner,
          assuming: mayHaveFailed ? .wasAsked : nil)
      } else if !fatal.isEmpty {
        ledger.explain(down, by: ledger.concludeCause(of: fatal.mostSpecific))
      }
    }
  }
}

extension Observations {
  /// Whether a shutdown shows only as its last line, in a log that has a known error and nothing about Raft's roles.
  fileprivate func mayBeFailedStart(_ shutdown: Claim, of party: Party) -> Bool {
    guard shutdown.fact == nil, shutdown.lines.count == 1, !showsLeaderOrFollower else { return false }
    return errors.problems.contains { $0.reporter == party && $0.level > .routine && $0.cause != nil }
  }
}

extension [Report] {
  /// The errors with which one process ended; those of the attempts before and after it may be as close in time.
  fileprivate func lastWords(of stop: ProcessStop?, near: [Report], line: SourcePosition?) -> [Report] {
    guard let stop else {
      return near.filter { $0.problem.isFatal || $0.problem.lines.contains { $0 == line } }
    }
    let own = filter { $0.problem.isFatal && $0.problem.includes(oneOf: stop.lastWords) }
    return own + near.filter { !$0.problem.isFatal && $0.problem.lines.contains { $0 == line } }
  }
}

extension Report {
  /// Whether the error may have ended its reporter's process.
  ///
  /// A server that is asked to stop has often had its error for long.
  fileprivate func mayEndProcess(at time: WallTime, wasAsked: Bool) -> Bool {
    guard problem.level > .routine, problem.culprit == problem.reporter, problem.cause != Cause.fatalError,
      during.begin <= time + Thresholds.jitter
    else { return false }
    switch problem.effect {
    case .stops: return !wasAsked || during.begin >= time - Thresholds.reaction
    case .excludes: return !wasAsked && problem.level > .warning
    default: return false
    }
  }
}

extension Problem {
  /// Whether its first line comes after the launch of a process, unless that is the one with some last words.
  fileprivate func begins(after launch: SourcePosition?, and lastWords: SourcePosition?) -> Bool {
    guard let launch, launch.file == lines[0].file, lastWords.mayBeAtMost(launch) else { return false }
    return lines[0] > launch
  }

  /// A peer that is merely down is part of what a failed join says; a rejected certificate is more.
  fileprivate var isReasonOfFailedJoin: Bool { isUnrepaired && effect == .cuts && isWithinCluster }

  /// Whether the process ended with a line that names why, and not only what it failed to do.
  fileprivate var namesFatalCause: Bool {
    ![Cause.fatalError, Cause.joinFailed].contains(cause) && ![.noLeader, .slows].contains(effect)
  }
}

extension Ledger {
  /// The `suffers` claim for a removal, which is added if there is none yet.
  mutating func causeOfRemoval(_ removal: Claim) -> Claim {
    sufferings(from: .memberRemoved).first { $0.says.subjects == removal.says.subjects }
      ?? conclude(
        Proposition(.suffers, removal.says.subjects, cause: .memberRemoved), during: removal.during, .open,
        from: [removal])
  }
}
