import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server that is told to stop soon after each start is stopped by its supervisor.
  static let stoppedAtEachStart = DiagnosisRule(name: "StoppedAtEachStart") { seen, ledger in
    for record in seen.group.servers {
      let party = Party.server(record.server)
      let all = seen.attempts(of: party)
      let ended = all.dropLast(all.last?.manner == nil ? 1 : 0).suffix(Thresholds.repetitions)
      let stops = ended.compactMap { process -> Sighting? in
        guard process.manner == .shutdown, let start = process.start?.time, let stop = process.serving?.time,
          stop - start <= Thresholds.shortProcessLifetime
        else { return nil }
        return process.serving
      }
      guard stops.count == Thresholds.repetitions else { continue }
      let period = Interval(seen.time(stops[0]), seen.time(stops[stops.count - 1]))
      let shutdowns = ledger.all(.suffers, about: party, during: period).filter {
        $0.says.cause?.isRequestedStop == true
      }
      guard !shutdowns.isEmpty else { continue }
      let lines = stops.map(\.stamp.position)
      ledger.conclude(
        Proposition(party, suffers: .stoppedAfterStart), during: period, .open,
        from: shutdowns, assuming: all.last?.manner == nil ? .stoppedAgain : nil, lines: lines,
        fact: ServerNote(party: party, kind: .stoppedAtEachStart, lines: lines))
    }
  }
}
