import TraceCore

extension Rule {
  /// A process that ended without a shutdown message crashed or was killed.
  static let noShutdownMessage = Rule(name: "NoShutdownMessage") { seen, ledger in
    let downs = Dictionary(
      grouping: ledger.all(.down).filter { ($0.fact as? ProcessStop)?.manner == .killed }
    ) {
      $0.lines.last
    }
    for (server, process, next) in seen.detailedProcesses
    where process.manner == .killed && !process.isCrashLogged && process.exit == nil {
      let party = Party.server(server)
      let line = (next.flatMap { $0.start ?? $0.serving } ?? process.ended)?.stamp.position
      guard let down = downs[line]?.first(where: { $0.subject == party }),
        let log = seen.coverage.logs[party],
        log.hasRoutineLines || seen.errors.isEmpty && seen.seesErrors
      else { continue }
      // A log that begins just before the restart may begin in the middle of a shutdown.
      guard
        process.start != nil || next == nil || log.isComplete || !seen.hasTimestamps
          || Interval(log.first.time, down.during.begin).length > Thresholds.shutdown
      else { continue }
      ledger.conclude(
        Proposition(.suffers, [party], others: [party], cause: .killed),
        during: Interval(at: down.during.begin),
        from: [down] + ledger.log(of: party),
        assuming: seen.doubtAboutKill(of: process, server), lines: down.lines)
    }
  }
}

extension Observations {
  /// What must be assumed to call a process killed; nil if its log proves it.
  func doubtAboutKill(of process: ServerProcess, _ server: ServerID) -> Assumption? {
    guard let log = coverage.logs[.server(server)], !process.isShownByPeers else { return .logIsWhole }
    if process.isCrashLogged || process.exit != nil || log.isComplete { return nil }
    // A log that begins just before the end may begin in the middle of a shutdown.
    let isCovered =
      process.start != nil
      || Interval(log.first.time, process.ended?.time ?? log.first.time).length > Thresholds.shutdown
        && process.ended?.server != server
    let last = process.serving?.server == server ? process.serving?.stamp.position.file : nil
    let isInOneFile =
      isCovered
      && (group.history(of: server)?.files.count == 1
        || last != nil && process.start?.stamp.position.file == last)
    return isInOneFile && log.hasRoutineLines && log.habits.logsShutdowns ? nil : .logIsWhole
  }
}
