import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A candidate that nobody hears or answers is probably partitioned.
  static let unansweredCandidate = DiagnosisRule(name: "UnansweredCandidate") { seen, ledger in
    guard let leader = ledger.current(.leads).first?.subject, seen.record(of: leader) != nil else { return }
    for effect in ledger.current(.lacksLeader) {
      guard let party = effect.subject, seen.endsInCampaign(party),
        seen.isLongIsolated(party, during: effect.during),
        !ledger.has(.suffers, about: party, during: effect.during)
      else { continue }
      ledger.conclude(
        Proposition(.suffers, [party], others: [leader], cause: .partition), during: effect.during, .open,
        from: [effect], assuming: .networkAtFault)
    }
  }
}

extension Observations {
  /// Whether a candidate neither heard a peer nor was heard, for longer than late lines explain.
  fileprivate func isLongIsolated(_ party: Party, during period: Interval) -> Bool {
    period.length >= Thresholds.staleReport
      && !hasContact([party], since: period.begin + Thresholds.reaction * 2)
      && !wasHeard(party, during: Interval(period.begin, period.end + Thresholds.staleReport))
  }
}
