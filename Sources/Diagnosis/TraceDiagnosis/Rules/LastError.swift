import TraceCore

extension Rule {
  /// Why a process ended.
  static let lastError = Rule(name: "LastError") { seen, ledger in
    let reports = Dictionary(grouping: ledger.reports, by: \.problem.reporter)
    for down in ledger.all(.down) {
      guard let party = down.subject else { continue }
      let moment = Interval(at: down.during.begin)
      let near = reports[party, default: []].filter { $0.during.overlaps(moment, slack: Thresholds.reaction) }
      let causes = ledger.all(.suffers, about: party, during: moment)
      let manner =
        ledger.premises(of: down).first { $0.kind == .suffers }
        ?? causes.first { $0.premises.first == down.id }
      // A journal may drop the level of the line with which the process ended.
      let last = manner?.says.cause == Cause.fatalError ? manner?.lines.last : nil
      let fatal = near.filter { $0.problem.isFatal || $0.problem.lines.contains { $0 == last } }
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
