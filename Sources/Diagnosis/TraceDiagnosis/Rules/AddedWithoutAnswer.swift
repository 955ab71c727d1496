extension Rule {
  /// A voter that has not answered since it was added never joined.
  static let addedWithoutAnswer = Rule(name: "AddedWithoutAnswer") { seen, ledger in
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
        .open, from: [unreachable] + ledger.log(of: witness),
        assuming: log.habits.logsReconnections ? nil : .connectionsAreLogged, lines: change.lines,
        fact: change)
    }
  }
}
