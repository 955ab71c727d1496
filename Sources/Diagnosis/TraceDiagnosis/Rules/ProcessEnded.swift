import TraceCore

extension Rule {
  /// A server is down from the end of its process to the next sign of life.
  static let processEnded = Rule(name: "ProcessEnded") { seen, ledger in
    let reports = ledger.reports
    let duplicates = seen.startsOfDuplicates
    for (server, process, next) in seen.detailedProcesses
    where !duplicates.contains(where: { $0.line == process.start?.stamp.position }) {
      let rule = ProcessEnded(party: .server(server), seen: seen, reports: reports)
      if let stop = process.raftStopped, process.manner == nil || process.ended?.stamp != stop.stamp {
        rule.addStopOfRaft(stop, until: process.ended, to: &ledger)
      }
      guard let manner = process.manner, let ended = process.ended ?? process.serving,
        !process.isShownByPeers || manner != .killed, !seen.mayBeTwoServers(server, process, next)
      else { continue }
      if next == nil, rule.affectsOneGroup(process) {
        rule.addStopOfRaft(ended, until: nil, to: &ledger)
      } else {
        rule.add(process, manner, ended, next, to: &ledger)
      }
    }
    for report in reports
    where report.problem.level == .fatal
      && !duplicates.contains(where: { $0.line.file == report.problem.lines[0].file })
      && !seen.isOutlived(report)
    {
      ProcessEnded(party: report.problem.reporter, seen: seen, reports: reports).add(
        fatal: report, to: &ledger)
    }
    for party in seen.coverage.writers {
      guard let exit = seen.exits[party]?.last else { continue }
      ProcessEnded(party: party, seen: seen, reports: reports).add(last: exit, to: &ledger)
    }
  }
}

/// Adds the downtimes of one party.
private struct ProcessEnded {
  let party: Party
  let seen: Observations
  let reports: [Report]

  func add(
    _ process: ServerProcess, _ manner: ClusterHistory.ProcessEnd.Manner, _ ended: Sighting,
    _ next: ServerProcess?,
    to ledger: inout Ledger
  ) {
    guard let server = party.server else { return }
    let restart = next.flatMap { $0.start ?? $0.serving }
    // A peer's line dates the end only if the two clocks can be compared.
    let clocks = [party, .server(ended.server)]
    let isDated = ended.stamp != restart?.stamp && seen.areClocksRelated(clocks)
    let shown = isDated ? ended : process.serving ?? ended
    var stop = ProcessStop(
      server: server, manner: manner, isLastLine: !isDated, isCrash: process.isCrashLogged,
      lines: [shown.stamp.position])
    var premises: [Claim] = []
    if let exit = process.exit, manner != .shutdown || [.stopped, .timedOut].contains(exit.manner) {
      premises.append(observe(exit, since: min(seen.time(ended), seen.end), in: &ledger))
    } else if manner != .killed || process.isCrashLogged {
      stop.isSeal = seen.mayOnlyBeSealed(server, at: seen.time(ended))
      let request = stop.isSeal ? Cause.sealedOnRequest : .shutDown
      let cause = manner == .shutdown ? request : manner == .killed ? .killed : .fatalError
      let own = [process.serving, ended].compactMap { $0 }.filter {
        $0.server == server && $0.stamp != restart?.stamp
      }
      premises.append(
        ledger.observe(
          Proposition(.suffers, [party], others: [party], cause: cause),
          during: Interval(seen.time(own.first ?? ended), seen.time(own.last ?? ended)),
          lines: own.map(\.stamp.position)))
    }
    guard let restart else {
      // Peers may notice the end long after the fatal line.
      let fatal = reports.last {
        $0.problem.level == .fatal && $0.problem.lines.last == process.serving?.stamp.position
      }
      if let line = fatal?.problem.lines.last { stop.lines = [line] }
      return addLast(
        from: min(fatal?.during.end ?? .distantFuture, seen.time(shown), seen.end), ended.stamp.position,
        premises,
        stop,
        to: &ledger)
    }
    // Without routine lines, a whole process may lie between two fatal errors.
    // So may it between two files that are not known to continue each other.
    let isInOneLog =
      process.serving.map { $0.server != server || $0.stamp.position.file == restart.stamp.position.file }
      ?? true
    // An election in its own log shows such a process.
    let wasElected = ledger.all(
      .elected, about: party, during: Interval(seen.time(shown), seen.time(restart)), slack: .nanoseconds(-1)
    )
    .contains { $0.lines.first?.file == restart.stamp.position.file }
    guard isInOneLog, !(isDated && wasElected),
      next?.start != nil || seen.coverage.logs[party]?.hasRoutineLines == true
    else {
      let moment = Interval(at: seen.time(shown))
      ledger.conclude(
        Proposition(.down, [party]), during: moment, from: premises, lines: [shown.stamp.position], fact: stop
      )
      return
    }
    let start = ledger.observe(
      Proposition(.started, [party]), during: Interval(at: seen.time(restart)),
      lines: [restart.stamp.position])
    let begun = min(
      seen.time(restart), seen.errors.start(of: party, after: seen.time(shown))?.time ?? .distantFuture)
    let period = Interval(
      isDated || manner == .fatalError || process.isCrashLogged ? seen.time(shown) : begun, begun)
    ledger.conclude(
      Proposition(.down, [party], duration: isDated && next?.start != nil ? period.length : nil),
      during: period,
      from: premises + [start] + (isDated ? ledger.clocks(of: clocks, seen) : []),
      lines: [shown.stamp.position, restart.stamp.position], fact: stop)
  }

  /// Adds the end of a process that only its fatal error shows, as in a log without Raft's lines.
  func add(fatal report: Report, to ledger: inout Ledger) {
    let last = Interval(at: report.during.end)
    guard !ledger.has(.down, about: party, during: last), let line = report.problem.lines.last else {
      return
    }
    let later = reports.filter {
      $0.problem.level == .fatal && $0.problem.reporter == party && $0.during.end > last.end
    }
    // Of several fatal messages of one process, the last stands for its end.
    guard later.allSatisfy({ $0.during.end > last.end + Thresholds.reaction }) else { return }
    guard later.isEmpty, report.problem.status != .ended else {
      ledger.conclude(Proposition(.down, [party]), during: last, from: [report.observed], lines: [line])
      return
    }
    addLast(from: last.end, line, [report.observed], nil, to: &ledger)
  }

  /// Adds the end of a process that only systemd or the kernel shows, as in a log without Raft's lines.
  func add(last exit: ProcessExit, to ledger: inout Ledger) {
    let time = seen.time(exit.position)
    let known = ledger.all(.down, about: party, during: Interval(time - Thresholds.reaction, seen.end))
    guard known.isEmpty, !ledger.holds(.removed, about: party) else { return }
    addLast(from: time, exit.position, [observe(exit, since: time, in: &ledger)], nil, to: &ledger)
  }

  private func observe(_ exit: ProcessExit, since time: WallTime, in ledger: inout Ledger) -> Claim {
    let cause: Cause? =
      switch exit.manner {
      case .stopped: Cause.shutDown
      case .failed: Cause.fatalError
      case .killed: Cause.killed
      case .outOfMemory: Cause.outOfMemory
      case .timedOut: Cause.startTimedOut
      }
    return ledger.observe(
      Proposition(.suffers, [party], others: [party], cause: cause), during: Interval(at: time),
      lines: [exit.position], fact: LoggedExit(exit, of: party))
  }

  /// Adds the downtime after the last process that the server's log shows.
  private func addLast(
    from time: WallTime, _ line: SourcePosition, _ premises: [Claim], _ stop: ProcessStop?,
    to ledger: inout Ledger
  ) {
    let says = Proposition(.down, [party])
    if let sign = seen.signOfLife(of: party, after: time) {
      // It started at some time before that sign, and after the last refusal.
      let refused = reports.refusals(of: party).map(\.during.end).filter { $0 > time && $0 < sign.time }.max()
      let runs = ledger.observe(
        Proposition(.runs, [party]), during: Interval(at: sign.time), lines: [sign.line])
      ledger.conclude(
        says, during: Interval(time, refused ?? time), from: premises + [runs], lines: [line], fact: stop)
      return
    }
    let refusals = reports.refusals(of: party).filter { $0.current != nil }
    // A journal that has the exit would also have the next start.
    let exit = seen.exits[party]?.last.flatMap { $0.restart == nil ? seen.time($0.position) : nil }
    let isAtEnd = seen.coverage.isNearEnd(
      max(time, exit ?? time, seen.coverage.logs[party]?.last.time ?? time))
    let isRefused = !refusals.isEmpty && (exit != nil || isRefusedWithoutBreak(since: time))
    let isCertain = isRefused || isAtEnd || seen.coverage.logs[party]?.isComplete == true
    let support = refusals.isEmpty ? (isAtEnd ? ledger.clocksAtEnd(of: party, seen) : []) : refusals.support
    ledger.conclude(
      says, during: Interval(time, seen.end), .current, from: premises + support,
      assuming: isCertain ? nil : .notRestarted,
      lines: [line], fact: stop)
  }

  /// Whether the refusals that peers report since a time leave no room for another process.
  private func isRefusedWithoutBreak(since time: WallTime) -> Bool {
    let periods = reports.refusals(of: party).map(\.during).filter { $0.end >= time }.sorted {
      $0.begin < $1.begin
    }
    var limit = time + seen.coverage.retry(of: party)
    for (i, period) in periods.enumerated() {
      guard period.begin <= limit else { return false }
      limit = max(i == 0 ? .distantPast : limit, period.end + Thresholds.staleReport)
    }
    return true
  }

  /// Adds that a process went on without Raft, or without one of its groups.
  func addStopOfRaft(_ stop: Sighting, until end: Sighting?, to ledger: inout Ledger) {
    guard reports.allSatisfy({ $0.problem.culprit != party || $0.problem.effect != .stops }) else { return }
    let period = Interval(seen.time(stop), end.map(seen.time) ?? seen.end)
    ledger.observe(
      Proposition(.failing, [party]), during: period, end == nil ? .open : .ended,
      lines: [stop.stamp.position])
  }

  /// Whether only one of a server's Raft groups ended with an error, and no line shows that its process did.
  func affectsOneGroup(_ process: ServerProcess) -> Bool {
    process.manner == .fatalError && process.exit == nil && !seen.group.symbols.isUnnamed(seen.group.group)
      && reports.refusals(of: party).isEmpty
      && !reports.contains { $0.problem.level == .fatal && $0.problem.reporter == party }
  }
}

extension ServerProcess {
  /// Whether the trace has an event for the crash itself, as the trace of a test does.
  var isCrashLogged: Bool {
    manner == .killed && !isShownByPeers && ended != nil && ended?.stamp == serving?.stamp
  }
}

extension [Report] {
  func refusals(of party: Party) -> [Report] {
    filter { $0.problem.effect == .refused && $0.problem.culprit == party }
  }
}

extension Observations {
  /// A program with a seal logs the same last lines whether or not it also ends, which only an exit or a start shows.
  func mayOnlyBeSealed(_ server: ServerID, at time: WallTime) -> Bool {
    guard coverage.logs[.server(server)]?.startsSealed == true else { return false }
    return evidence.processes[server]?.last?.start?.time ?? .distantPast <= time
      && errors.start(of: .server(server), after: time) == nil
      && exits[.server(server)]?.last.map { $0.restart != nil } != false
  }

  /// A server's processes as the claims leave them, without those that may belong to another server with its ID.
  func diagnosedProcesses(of server: ServerID, _ ledger: Ledger) -> [ClusterHistory.Process] {
    let logged = evidence.processes[server] ?? []
    var all: [ClusterHistory.Process] = []
    for (i, process) in logged.enumerated() {
      all.append(process.process)
      all[i].end?.isGuess = process.manner == .killed && doubtAboutKill(of: process, server) != nil
      if mayBeTwoServers(server, process, logged.dropFirst(i + 1).first) {
        all[i].end = nil
        return all
      }
    }
    guard let last = logged.last, let line = last.ended?.stamp.position, !isReplaced else { return all }
    let down = ledger.all(.down).last { $0.subject == .server(server) && $0.lines.contains(line) }
    if down == nil, last.isShownByPeers { all[all.count - 1].end = nil }
    all[all.count - 1].end?.isSeal = (down?.fact as? ProcessStop)?.isSeal == true
    let sign = down.flatMap { ledger.premises(of: $0).first { $0.kind == .runs } }
    return all + sign.map { ClusterHistory.Process(start: $0.lines.first, end: nil) }.asList
  }

  /// Whether a server was asked to stop long after a fatal error and with no start between, so that a second process failed.
  fileprivate func isOutlived(_ report: Report) -> Bool {
    processes(of: report.problem.reporter).contains { process in
      guard process.manner == .shutdown, let start = process.start, let request = process.serving else {
        return false
      }
      return time(start) <= report.during.begin && time(request) > report.during.end + Thresholds.shutdown
    }
  }

  /// The first line that shows a server running after its process had ended at a time.
  func signOfLife(of party: Party, after time: WallTime) -> Coverage.Mark? {
    let contact = errors.contacts(with: party).first { $0.time > time + Thresholds.reaction }
    // A process logs for a while after its stop, but takes no steps of Raft, which are all that a side group sees.
    let lastWords = seesErrors ? Thresholds.shutdown : Thresholds.step
    let own = coverage.logs[party].flatMap { $0.last.time > time + lastWords ? $0.last : nil }
    let elected = history.leaderships.last.flatMap { last in
      last.leader == party.server && self.time(last.start) > time + Thresholds.reaction
        ? Coverage.Mark(time: self.time(last.start), line: last.start) : nil
    }
    // systemd's start counts only if no later end is known.
    let started = exits[party]?.last?.restart.flatMap { line in
      evidence.clock.time(of: line).flatMap {
        $0 > time ? Coverage.Mark(time: min($0, end), line: line) : nil
      }
    }
    return [contact, own, elected, started, errors.start(of: party, after: time)].compactMap { $0 }.min {
      $0.time < $1.time
    }
  }
}
