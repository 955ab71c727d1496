import TraceHistory

extension DiagnosisRule {
  /// A step that Raft requires did not happen in an implementer's run.
  static let requiredStep = DiagnosisRule(name: "RequiredStep") { seen, ledger in
    for failure in seen.group.progress ?? seen.group.dueSteps {
      let party = Party.server(failure.server)
      ledger.conclude(
        Proposition(.noProgress, [party], term: failure.term),
        during: Interval(seen.time(failure.lines.first), seen.time(failure.lines.last)), .open,
        from: ledger.log(of: party), lines: failure.lines, fact: failure)
    }
  }
}
