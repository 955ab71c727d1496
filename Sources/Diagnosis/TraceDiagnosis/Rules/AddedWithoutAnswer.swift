import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A voter that has not answered since it was added never joined.
  static let addedWithoutAnswer = DiagnosisRule(name: "AddedWithoutAnswer") { seen, ledger in
    for (change, at) in seen.evidence.membership.changes where change.kind == .added {
      let party = Party.server(change.server)
      let witness = Party.server(at.server)
      let time = seen.time(at)
      let isReplayed = seen.startTimes(of: witness).contains {
        $0 <= time && time - $0 <= Thresholds.startup
      }
      let isNeverSeen = seen.record(of: party) == nil && seen.errors.contacts(with: party).isEmpty
      guard let unreachable = ledger.current(.unreachable, about: party).first, isNeverSeen, !isReplayed,
        unreachable.during.begin >= time - Thresholds.jitter, seen.errors.hadLeader(witness, in: ..<time),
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
