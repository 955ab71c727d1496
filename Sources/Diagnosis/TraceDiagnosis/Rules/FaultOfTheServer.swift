import TraceCore

extension Rule {
  /// A server's own fault explains what happened to it.
  static let faultOfTheServer = Rule(name: "FaultOfTheServer") { _, ledger in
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
      let others = causes.filter { cause in
        guard let row = cause.says.cause, !row.isEndOfProcess else { return false }
        // A server stays unreachable if it is restarted sealed, however long after it stopped.
        guard row == Cause.sealed ? effect.isCurrent : cause.comesFirst(for: effect) else { return false }
        // Any failed connection keeps a server from joining.
        if effect.kind == .cannotJoin, row.effect.isAboutLink { return cause.says.others.contains(party) }
        guard cause.says.subjects.contains(party) else { return false }
        return [Cause.partition, .notListening, .paused, .sealed, .neverStarted].contains(row)
          || row.measure == .disk
          || row.effect == .stops || effect.kind == .cannotJoin && row.effect == .excludes
      }
      var best = ([own] + others).mostSpecific ?? own
      if effect.kind == .cannotJoin, best.id == own.id {
        // A single failed request is no fault of a link, but it is enough to fail a join.
        let failures = ledger.reports.filter {
          $0.problem.reporter == party && $0.problem.effect.isAboutLink && $0.problem.cause?.role == .reason
            && $0.during.overlaps(effect.during, slack: Thresholds.retry)
        }
        if !failures.isEmpty { best = ledger.concludeCause(of: failures.mostSpecific) }
      }
      let isFromSameLines =
        best.id == own.id || best.says.cause?.effect != .stops && effect.kind != .cannotJoin
      ledger.explain(effect, by: best, assuming: isFromSameLines ? nil : .sameFault)
    }
  }
}

extension Cause {
  /// Whether it is that row, in any of its variants.
  var isFailedJoin: Bool { name == Cause.joinFailed?.name }

  package var isEndOfProcess: Bool {
    isRequestedStop || [Cause.killed, .stoppedAfterStart, .fatalError].contains(self)
  }
  package var isRequestedStop: Bool { self == Cause.shutDown || self == Cause.sealedOnRequest }
}

extension Claim {
  /// Whether a cause overlaps an effect and was there when it began.
  ///
  /// Errors are often logged some time after their effects.
  func comesFirst(for effect: Claim) -> Bool {
    during.overlaps(effect.during, slack: Thresholds.reaction)
      && during.begin <= effect.during.begin + Thresholds.retry
      && during.end >= effect.during.begin + min(effect.during.length, Thresholds.reaction)
        - Thresholds.staleReport
      && (extent != .ended || !effect.isCurrent)
  }
}

extension [Claim] {
  /// The `suffers` claim whose cause comes first in the table.
  var mostSpecific: Claim? {
    self.min { a, b in
      (a.says.cause.map(CauseTable.rank) ?? .max) < (b.says.cause.map(CauseTable.rank) ?? .max)
    }
  }
}
