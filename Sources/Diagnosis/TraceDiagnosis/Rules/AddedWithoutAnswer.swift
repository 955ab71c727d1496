extension Rule {
  static let addedWithoutAnswer = Rule(
    name: "AddedWithoutAnswer", summary: "a voter that has not answered since it was added never joined",
    meaning: """
      A running cluster added the voter, no log is its own, and no line shows a connection to it. That is a guess unless the \
      server that logged the change is known to log each connection. A change that a server replays while it starts does not count.
      """
  ) { seen, ledger in
    for (change, at) in seen.evidence.membership.changes where change.kind == .added {
      let (party, witness, time) = (Party.server(change.server), Party.server(at.server), seen.time(at))
      let starts = seen.evidence.lifetimes[at.server]?.compactMap(\.start?.time) ?? []
      guard let unreachable = ledger.current(.unreachable, about: party).first, seen.record(of: party) == nil,
        unreachable.during.begin >= time &- Thresholds.jitter,
        seen.errors.contacts(with: party).isEmpty, seen.errors.hadLeader(witness, in: ..<time),
        !starts.contains(where: { $0 <= time && time &- $0 <= Thresholds.startup }),
        let log = seen.coverage.logs[witness], log.hasRoutineLines
      else { continue }
      ledger.conclude(
        Proposition(.suffers, [party], others: [witness], cause: .neverStarted),
        during: Interval(time, seen.end),
        .open, from: [unreachable] + ledger.all(.logShows).filter { $0.subject == witness },
        assuming: log.habits.logsReconnections ? nil : .connectionsAreLogged, lines: change.lines,
        fact: change)
    }
  }
}

extension Assumption {
  static let connectionsAreLogged = Assumption(
    "a connection to it would have been logged", confirm: "Check whether it was ever started.")
}
