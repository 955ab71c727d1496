extension Rule {
  /// A step that Raft requires did not happen in a recording of every message.
  static let requiredStep = Rule(name: "RequiredStep") { seen, ledger in
    for failure in seen.group.progress ?? [] {
      let party = Party.server(failure.server)
      ledger.conclude(
        Proposition(.noProgress, [party], term: failure.term),
        during: Interval(seen.time(failure.lines.first), seen.time(failure.lines.last)), .open,
        from: ledger.log(of: party), lines: failure.lines, fact: failure)
    }
  }
}
