import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server is down if its address refuses connections after its last line.
  static let refusedAfterLastLine = DiagnosisRule(name: "RefusedAfterLastLine") { seen, ledger in
    let reports = ledger.reports
    for (server, process, _) in seen.detailedAttempts
    where process.isLostToPeers {
      let party = Party.server(server)
      if let start = seen.startBeforeRaft(of: party) {
        ledger.addKill(of: party, before: start, seen)
        continue
      }
      guard let ended = process.ended, let log = seen.coverage.logs[party], case let time = seen.time(ended),
        log.last.time <= time + Thresholds.jitter, !ledger.holds(.down, about: party),
        seen.signOfLife(of: party, after: time) == nil
      else { continue }
      let isStale = seen.errors.problems.contains { $0.hasEnded && $0.lines.contains(ended.stamp.position) }
      let refusals = reports.refusals(of: party).filter { $0.during.end >= time }
      let current = refusals.filter { $0.current != nil }
      // Refusals that ceased while their reporter went on logging suggest a recovery that it did not log.
      let haveCeased = refusals.allSatisfy { report in
        guard let log = seen.coverage.logs[report.problem.reporter] else { return false }
        // MongoDB 8.3 logs one line when it loses a member, and the next when it is back.
        let isLoggedOnce = report.problem.count == 1 && log.habits.logsReconnections && log.hasRoutineLines
        return !isLoggedOnce
          && log.last.time > report.during.end + seen.coverage.retry(of: report.problem.reporter)
      }
      if current.isEmpty, isStale || !refusals.isEmpty && haveCeased { continue }
      let loss = ledger.observe(
        Proposition(.reported, [party], others: [.server(ended.server)]), during: Interval(at: time),
        lines: [ended.stamp.position])
      let reporters = current.map(\.problem.reporter) + [.server(ended.server)]
      // A process that has refused its peers ever since it may have started probably listens elsewhere.
      let ready = (process.start?.time ?? log.first.time) + Thresholds.startup + Thresholds.reaction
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

extension Observations {
  /// The first line of a process that came after a server's last line about Raft and has not started Raft, as in a sealed Vault.
  func startBeforeRaft(of party: Party) -> Coverage.Mark? {
    guard coverage.logs[party]?.startsSealed == true, let record = record(of: party), let last = record.last
    else { return nil }
    return errors.start(of: party, after: time(last, of: record.server))
  }
}

extension Ledger {
  /// Adds the downtime before a start that follows no shutdown, from the first failure to reach the server.
  fileprivate mutating func addKill(of party: Party, before start: Coverage.Mark, _ seen: Observations) {
    guard let record = seen.record(of: party), let last = record.last else { return }
    let unseen = Interval(seen.time(last, of: record.server), start.time)
    let loss = reports.first {
      $0.problem.culprit == party && [.closed, .refused].contains($0.problem.effect)
        && (unseen.begin...unseen.end).contains($0.during.begin)
    }
    let begin = loss?.during.begin ?? start.time
    let line = loss?.problem.lines.first ?? last.position
    let started = observeStart(of: party, at: start.time, line: start.line)
    let down = conclude(
      Proposition(.down, [party]), during: Interval(begin, start.time),
      from: [started] + loss.map(\.observed).asList, assuming: loss == nil ? nil : .lostWithProcess,
      lines: [line, start.line],
      fact: ProcessStop(server: record.server, manner: .killed, isLastLine: loss == nil, lines: [line]))
    conclude(
      Proposition(party, suffers: .killed), during: Interval(at: begin),
      from: [down], assuming: .logIsWhole, lines: down.lines)
  }
}
