import TraceHistory

extension DiagnosisRule {
  /// A step that Raft requires did not happen in an implementer's run.
  static let requiredStep = DiagnosisRule(name: "RequiredStep") { seen, ledger in
    for (term, stall) in seen.group.stalls {
      guard let party = stall.subject.map(Party.server) else { continue }
      ledger.conclude(
        Proposition(.noProgress, [party], term: term),
        during: Interval(seen.time(stall.lines.first), seen.time(stall.lines.last)), .open,
        from: ledger.log(of: party), lines: stall.lines, fact: stall)
    }
  }
}
