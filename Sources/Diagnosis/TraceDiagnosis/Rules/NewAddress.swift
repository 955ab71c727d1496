import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server that restarts at another address, and then finds no leader, is still known by the old one.
  static let newAddress = DiagnosisRule(name: "NewAddress") { seen, ledger in
    for move in seen.group.addressChanges where seen.isStranded(.server(move.server)) {
      let party = Party.server(move.server)
      ledger.conclude(
        Proposition(party, suffers: .addressChanged), during: Interval(seen.time(move.start), seen.end),
        .open, from: ledger.log(of: party), assuming: .sameFault, lines: [move.start],
        fact: PlannedChange(move, at: seen.time(move.start)))
    }
  }
}

extension Observations {
  /// Whether a server's last process has a new address, and has had no leader.
  func isStranded(_ party: Party) -> Bool {
    guard let move = group.addressChanges.last(where: { $0.server == party.server }) else { return false }
    return endsInCampaign(party) && !errors.hadLeader(party, in: time(move.start)...)
  }
}
