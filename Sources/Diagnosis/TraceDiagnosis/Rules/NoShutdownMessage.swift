import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A process that ended without a shutdown message crashed or was killed.
  static let noShutdownMessage = DiagnosisRule(name: "NoShutdownMessage") { seen, ledger in
    let kills = ledger.all(.down).filter { ($0.fact as? ProcessStop)?.manner == .killed }
    let downs = Dictionary(grouping: kills, by: \.lines.last)
    for (server, process, next) in seen.detailedAttempts
    where process.endedSilently && process.exit == nil {
      let party = Party.server(server)
      let line = (next?.firstSighting ?? process.ended)?.stamp.position
      guard let down = downs[line]?.first(where: { $0.subject == party }),
        let log = seen.coverage.logs[party],
        seen.wouldShowRoutineEvents(log)
      else { continue }
      if seen.mayOmitLines, !process.isCrashLogged { continue }
      if log.habits.hasUnreadShutdowns, !log.isComplete, next != nil { continue }
      let mayBeginInShutdown = process.start == nil && log.beginsJust(before: down.during.begin)
      if mayBeginInShutdown, next != nil, !log.isComplete, seen.hasTimestamps { continue }
      ledger.conclude(
        Proposition(party, suffers: .killed), during: Interval(at: down.during.begin),
        from: [down] + ledger.log(of: party),
        assuming: seen.doubtAboutKill(of: process, server), lines: down.lines)
    }
  }
}

extension Coverage.Log {
  /// Whether it begins so shortly before the end of a process that it may begin in the middle of a shutdown.
  fileprivate func beginsJust(before end: WallTime) -> Bool {
    Interval(first.time, end).length <= Thresholds.shutdown
  }
}

extension Observations {
  /// Whether a log would show routine events: it has such lines, or has no errors at all, as a trace of events.
  func wouldShowRoutineEvents(_ log: Coverage.Log) -> Bool {
    log.hasRoutineLines || errors.isEmpty && seesErrors
  }

  /// A paste does not show that a line is missing.
  var mayOmitLines: Bool { lineCount > 0 && isPaste(voters: history.finalState.voters?.map(Party.server)) }

  /// Whether a server's log may have a shutdown that no rule reads, and nothing else shows how its processes ended.
  func mayHideShutdown(of server: ServerID) -> Bool {
    guard let log = coverage.logs[.server(server)], !log.isComplete else { return false }
    return (log.habits.hasUnreadShutdowns || mayOmitLines) && exits[.server(server)] == nil
  }

  /// What must be assumed to call a process killed; nil if its log proves it.
  func doubtAboutKill(of process: Attempt, _ server: ServerID) -> Assumption? {
    guard let log = coverage.logs[.server(server)], !process.isShownByPeers else { return .logIsWhole }
    if process.isCrashLogged || process.exit != nil || log.isComplete { return nil }
    guard log.hasRoutineLines, log.habits.logsShutdowns, !log.habits.hasUnreadShutdowns,
      isInOneFile(process, of: server)
    else {
      return .logIsWhole
    }
    if process.start != nil { return nil }
    guard let ended = process.ended, ended.server != server, let time = ended.time else { return .logIsWhole }
    return log.beginsJust(before: time) ? .logIsWhole : nil
  }

  /// Whether all lines of a process are in one file.
  private func isInOneFile(_ process: Attempt, of server: ServerID) -> Bool {
    if group.history(of: server)?.files.count == 1 { return true }
    guard let last = process.serving, last.server == server else { return false }
    return process.start?.stamp.position.file == last.stamp.position.file
  }
}
