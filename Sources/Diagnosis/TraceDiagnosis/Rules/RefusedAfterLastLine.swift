extension Rule {
  /// A server is down if its address refuses connections after its last line.
  static let refusedAfterLastLine = Rule(name: "RefusedAfterLastLine") { seen, ledger in
    let reports = ledger.reports
    for (server, process, _) in seen.detailedProcesses
    where process.isShownByPeers && process.manner == .killed {
      let party = Party.server(server)
      guard let ended = process.ended, let log = seen.coverage.logs[party], case let time = seen.time(ended),
        log.last.time <= time &+ Thresholds.jitter, ledger.current(.down, about: party).isEmpty,
        seen.signOfLife(of: party, after: time) == nil
      else { continue }
      let refusals = reports.refusals(of: party).filter { $0.during.end >= time }
      let current = refusals.filter { $0.current != nil }
      // Refusals that ceased while their reporter went on logging suggest a recovery that it did not log.
      let haveCeased = refusals.allSatisfy { report in
        let reporter = report.problem.reporter
        return seen.coverage.logs[reporter]?.last.time ?? .min > report.during.end
          &+ seen.coverage.retry(of: reporter)
      }
      guard !current.isEmpty || refusals.isEmpty || !haveCeased else { continue }
      let loss = ledger.observe(
        Proposition(.reported, [party], others: [.server(ended.server)]), during: Interval(time, time),
        lines: [ended.stamp.position])
      let reporters = current.map(\.problem.reporter) + [.server(ended.server)]
      // A process that has refused its peers ever since it may have started probably listens elsewhere.
      let ready = (process.start?.time ?? log.first.time) &+ Thresholds.startup &+ Thresholds.reaction
      let isEarly = refusals.contains { $0.during.begin <= ready }
      ledger.conclude(
        Proposition(.down, [party]), during: Interval(time, seen.end), .current,
        from: [loss] + current.support + ledger.log(of: party) + ledger.clocks(of: [party] + reporters, seen),
        assuming: current.isEmpty ? .lostWithProcess : isEarly ? .hasListened : nil,
        lines: [ended.stamp.position],
        fact: ProcessStop(server: server, manner: .killed, lines: [ended.stamp.position]))
    }
  }
}
