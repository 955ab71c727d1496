extension Rule {
  static let requiredStep = Rule(
    name: "RequiredStep", summary: "a step that Raft requires did not happen in a recording of every message",
    meaning: """
      In a recording of every message, a message without a line was not sent. A step is missing if the server's own lines show \
      that it was due, and later ones that it had not happened. The step rests on delivered messages or needs no network, so a \
      tester's partitions do not explain it.
      """
  ) { seen, ledger in
    for failure in seen.group.progress ?? [] {
      let party = Party.server(failure.server)
      ledger.conclude(
        Proposition(.noProgress, [party], term: failure.term),
        during: Interval(seen.time(failure.lines.first), seen.time(failure.lines.last)), .open,
        from: ledger.all(.logShows).filter { $0.subject == party }, lines: failure.lines, fact: failure)
    }
  }
}
