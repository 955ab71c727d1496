import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server that logs while its peers are refused does not listen at its peer address.
  static let refusedWhileRunning = DiagnosisRule(name: "RefusedWhileRunning") { seen, ledger in
    let reports = ledger.reports
    for (server, process, next) in seen.detailedAttempts {
      let party = Party.server(server)
      guard let log = seen.coverage.logs[party], case let refusals = reports.refusals(of: party),
        !refusals.isEmpty, !seen.isStranded(party)
      else { continue }
      let isOpen = next == nil && process.mayStillRun
      // A process that has yet to start Raft is not expected to listen.
      guard !isOpen || seen.startBeforeRaft(of: party) == nil else { continue }
      guard let alive = isOpen ? log.last.time : process.serving?.time else { continue }
      // A fatal line may be that of a later process, which failed before it could log its start.
      guard process.manner != .fatalError, reports.fatalErrors(of: party, at: alive).isEmpty else { continue }
      let ready = (process.start?.time ?? log.first.time) + Thresholds.startup
      let lasting = refusals.filter {
        $0.problem.isContinuous && $0.during.length >= Thresholds.failure && $0.during.end > ready
      }
      let proven = lasting.filter { max($0.during.begin, ready) < alive - Thresholds.jitter }
      let runsSinceStart = isOpen && process.start != nil && !ledger.holds(.down, about: party)
      let sinceStart = lasting.filter { runsSinceStart && $0.during.begin <= ready }
      guard case let own = proven.isEmpty ? sinceStart : proven, !own.isEmpty else { continue }
      let reporters = own.map(\.problem.reporter).uniqued
      ledger.conclude(
        Proposition(.suffers, [party], others: reporters, cause: .notListening), during: own.period,
        min(own.extent, .open),
        from: own.map(\.observed) + ledger.log(of: party) + ledger.clocks(of: [party] + reporters, seen),
        assuming: proven.isEmpty ? .stillRunning : nil)
    }
  }
}
