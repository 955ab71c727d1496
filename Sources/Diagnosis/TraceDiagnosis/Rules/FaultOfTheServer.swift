package import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server's own fault explains what happened to it.
  static let faultOfTheServer = DiagnosisRule(name: "FaultOfTheServer") { _, ledger in
    for removal in ledger.all(.removed) { ledger.explain(removal, by: ledger.causeOfRemoval(removal)) }
    let causes = ledger.all(.suffers)
    for effect in ledger.all(.lostState) {
      if let cause = causes.first(where: { $0.premises == [effect.id] }) { ledger.explain(effect, by: cause) }
    }
    for effect in ledger.all(.refusesWrites, .failing, .cannotJoin, .unreachable, .cutOff) {
      guard let own = ledger.premises(of: effect).first(where: { $0.kind == .suffers }) else { continue }
      guard let party = effect.subject, effect.kind != .failing else {
        ledger.explain(effect, by: own)
        continue
      }
      let others = causes.filter { $0.mayExplain(effect, of: party) }
      var best = ([own] + others).mostSpecific ?? own
      if effect.kind == .cannotJoin, best.id == own.id {
        // A single failed request is no fault of a link, but it is enough to fail a join.
        let failures = ledger.reports.filter(\.problem.givesReasonOfFailedLink).filter {
          $0.problem.reporter == party && $0.during.overlaps(effect.during, slack: Thresholds.retry)
        }
        if !failures.isEmpty { best = ledger.concludeCause(of: failures.mostSpecific) }
      }
      let isFromSameLines =
        best.id == own.id || best.says.cause?.effect != .stops && effect.kind != .cannotJoin
      ledger.explain(effect, by: best, assuming: isFromSameLines ? nil : .sameFault)
    }
  }
}

extension Problem {
  /// Whether it says why a link failed, and not only that it did.
  fileprivate var givesReasonOfFailedLink: Bool { effect.isAboutLink && cause?.role == .reason }
}

extension Cause {
  /// Whether it keeps a server from answering its peers.
  fileprivate var silencesServer: Bool {
    [Cause.partition, .notListening, .paused, .sealed, .addressChanged, .neverStarted].contains(self)
      || measure == .disk
      || effect == .stops
  }

  static func isMoreSpecific(_ a: Cause, _ b: Cause) -> Bool {
    CauseTable.rank(of: a) < CauseTable.rank(of: b)
  }

  /// Whether it is that row, in any of its variants.
  var isFailedJoin: Bool { name == Cause.joinFailed?.name }

  package var isEndOfProcess: Bool {
    isRequestedStop || [Cause.killed, .stoppedAfterStart, .fatalError].contains(self)
  }
  package var isRequestedStop: Bool { self == Cause.shutDown || self == Cause.sealedOnRequest }
}

extension Claim {
  /// Whether a `suffers` claim may be the reason for what happened to a party.
  fileprivate func mayExplain(_ effect: Claim, of party: Party) -> Bool {
    guard let row = says.cause, !row.isEndOfProcess else { return false }
    // A server stays unreachable if it is restarted sealed or elsewhere, however long after it stopped.
    let staysAway = [Cause.sealed, .addressChanged].contains(row) && extent != .ended
    guard staysAway ? effect.isCurrent : comesFirst(for: effect) else { return false }
    if effect.kind == .cannotJoin {
      // Any failed connection keeps a server from joining.
      if row.effect.isAboutLink { return says.others.contains(party) }
      if row.effect == .excludes { return says.subjects.contains(party) }
    }
    return says.subjects.contains(party) && row.silencesServer
  }

  /// Whether a cause overlaps an effect and was there when it began.
  ///
  /// Errors are often logged some time after their effects.
  func comesFirst(for effect: Claim) -> Bool {
    guard during.overlaps(effect.during, slack: Thresholds.reaction) else { return false }
    // A cause that has ended does not explain an effect that lasts.
    if extent == .ended, effect.isCurrent { return false }
    let established = effect.during.begin + min(effect.during.length, Thresholds.reaction)
    return during.begin <= effect.during.begin + Thresholds.retry
      && during.end >= established - Thresholds.staleReport
  }
}

extension [Claim] {
  /// The `suffers` claim whose cause comes first in the table.
  var mostSpecific: Claim? {
    func rank(_ claim: Claim) -> Int { claim.says.cause.map(CauseTable.rank) ?? .max }
    return self.min { rank($0) < rank($1) }
  }
}
