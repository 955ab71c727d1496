extension Rule {
  /// A candidate that nobody hears or answers is probably partitioned.
  static let unansweredCandidate = Rule(name: "UnansweredCandidate") { seen, ledger in
    guard let leader = ledger.current(.leads).first?.subject, seen.record(of: leader) != nil else { return }
    for effect in ledger.current(.lacksLeader) {
      guard let party = effect.subject, let last = seen.record(of: party)?.segments.last, last.isCampaigning,
        effect.during.length >= Thresholds.staleReport,
        ledger.all(.suffers, about: party, during: effect.during).isEmpty,
        !seen.hasContact([party], since: effect.during.begin &+ 2 * Thresholds.reaction),
        !seen.wasHeard(
          party, during: Interval(effect.during.begin, effect.during.end &+ Thresholds.staleReport))
      else { continue }
      ledger.conclude(
        Proposition(.suffers, [party], others: [leader], cause: .partition), during: effect.during, .open,
        from: [effect], assuming: .networkAtFault)
    }
  }
}
