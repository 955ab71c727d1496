import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// A server is down from the end of its process to the next sign of life.
  ///
  /// It takes each server's attempts from `AttemptAnalysis`. For a log without Raft's lines it takes the fatal errors, and then
  /// systemd's exits. It adds claims that a server is `down`, with the cause that the end shows: `Downtime` for one process, and
  /// `LastDowntime` if no start follows. `AttemptTests`, `RuleTests` and `AttemptReportTests` test it.
  static let processEnded = DiagnosisRule(name: "ProcessEnded") { seen, ledger in
    let reports = ledger.reports
    let duplicates = seen.startsOfDuplicates
    for server in seen.group.servers.map(\.server) {
      let rule = ProcessEnded(party: .server(server), seen: seen, reports: reports)
      rule.addAttempts(besides: Set(duplicates.map(\.line)), to: &ledger)
    }
    for report in reports where report.problem.isFatal {
      let isOfDuplicate = duplicates.contains { $0.line.file == report.problem.lines[0].file }
      guard !isOfDuplicate, !seen.endsAttempt(report), !seen.isOutlived(report) else { continue }
      let rule = ProcessEnded(party: report.problem.reporter, seen: seen, reports: reports)
      rule.add(fatal: report, to: &ledger)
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

  private var lastDowntime: LastDowntime { LastDowntime(party: party, seen: seen, reports: reports) }

  // MARK: - Attempts

  /// - Parameter duplicates: the starts that may be those of a second server with the party's ID.
  func addAttempts(besides duplicates: Set<SourcePosition>, to ledger: inout Ledger) {
    guard let server = party.server else { return }
    let attempts = seen.attempts(of: party)
    let loops = CrashLoop.all(in: attempts).filter { $0.next != nil || !affectsOneGroup($0.last) }
    let loopsByPlace = Dictionary(
      uniqueKeysWithValues: loops.flatMap { loop in loop.places.map { ($0, loop) } })
    for place in seen.detailedPlaces(of: server) {
      let process = attempts[place]
      let next = attempts.dropFirst(place + 1).first
      if let start = process.start, duplicates.contains(start.stamp.position) { continue }
      if let stop = process.stopOfRaftAlone { addStopOfRaft(stop, until: process.ended, to: &ledger) }
      if let loop = loopsByPlace[place] {
        if place == loop.places.last { add(loop, to: &ledger) }
        continue
      }
      guard let manner = process.manner, let ended = process.ended ?? process.serving else { continue }
      // Other rules decide about an end that only peers show, and about an ID that two servers may have.
      guard !process.isLostToPeers, !seen.mayBeTwoServers(server, process, next) else { continue }
      if next == nil, affectsOneGroup(process) {
        addStopOfRaft(ended, until: nil, to: &ledger)
        continue
      }
      let downtime = Downtime(
        of: server, after: process, manner, endedBy: ended, next: next, seen: seen, reports: reports)
      downtime.add(to: &ledger)
    }
  }

  /// Adds one downtime for a series of failed starts, from the end of the last process that worked.
  private func add(_ loop: CrashLoop, to ledger: inout Ledger) {
    guard let server = party.server, let first = loop.first.lastLineOfItsOwn(as: server),
      let last = loop.last.lastLineOfItsOwn(as: server), let words = loop.last.failure?.lines
    else { return }
    let begin = min(seen.time(first), seen.end)
    let failed = max(begin, min(seen.time(last), seen.end))
    var stop = ProcessStop(server: server, manner: .fatalError, lines: [words[0]])
    stop.failedStarts = loop.count
    stop.lastWords = words
    let series = seen.attempts(of: party)[..<loop.starts.lowerBound].reversed().prefix(while: \.isFailedStart)
    stop.downSince = series.last?.lastLineOfItsOwn(as: server).map { min(seen.time($0), begin) }
    let failure = ledger.observe(
      Proposition(party, suffers: .fatalError), during: Interval(at: failed), lines: [words[0]])
    let lines = [first.stamp.position, words[0]]
    var says = Proposition(.down, [party])
    let launch = seen.errors.start(of: party, after: failed)
    if let start = loop.startInProgress(launch: launch, of: party, seen) {
      let started = ledger.observeStart(of: party, at: start.time, line: start.line)
      ledger.conclude(
        says, during: Interval(begin, seen.end), .current, from: [failure, started], assuming: .failsAgain,
        lines: lines, fact: stop)
    } else if let restart = loop.next?.firstSighting {
      let firstLine = min(seen.time(restart), launch?.time ?? .distantFuture)
      let period = Interval(begin, max(failed, firstLine))
      let started = ledger.observeStart(of: party, at: seen.time(restart), line: restart.stamp.position)
      says.duration = period.length
      ledger.conclude(
        says, during: period, from: [failure, started], lines: lines + [restart.stamp.position], fact: stop)
    } else {
      lastDowntime.add(from: failed, since: begin, lines, [failure], stop, to: &ledger)
    }
  }

  /// Adds that a process went on without Raft, or without one of its groups.
  private func addStopOfRaft(_ stop: Sighting, until end: Sighting?, to ledger: inout Ledger) {
    let isStatedByError = reports.contains { $0.problem.culprit == party && $0.problem.effect == .stops }
    guard !isStatedByError else { return }
    let period = Interval(seen.time(stop), end.map(seen.time) ?? seen.end)
    ledger.observe(
      Proposition(.failing, [party]), during: period, end == nil ? .open : .ended,
      lines: [stop.stamp.position])
  }

  /// Whether only one of a server's Raft groups ended with an error, and no line shows that its process did.
  private func affectsOneGroup(_ process: Attempt) -> Bool {
    guard process.manner == .fatalError, !seen.group.symbols.isUnnamed(seen.group.group) else { return false }
    guard process.exit == nil, reports.refusals(of: party).isEmpty else { return false }
    return !reports.contains { $0.problem.isFatal(for: party) }
  }

  // MARK: - Logs without Raft's lines

  /// Adds the end of a process that only its fatal error shows.
  func add(fatal report: Report, to ledger: inout Ledger) {
    let last = Interval(at: report.during.end)
    guard !ledger.has(.down, about: party, during: last), let line = report.problem.lines.last else {
      return
    }
    guard !isOfSecondInvocation(report, at: line) else { return }
    let later = reports.filter { $0.problem.isFatal(for: party) && $0.during.end > last.end }
    // Of several fatal messages of one process, the last stands for its end.
    guard later.allSatisfy({ $0.during.end > last.end + Thresholds.reaction }) else { return }
    guard later.isEmpty, !report.problem.hasEnded else {
      ledger.conclude(Proposition(.down, [party]), during: last, from: [report.observed], lines: [line])
      return
    }
    lastDowntime.add(from: last.end, [line], [report.observed], nil, to: &ledger)
  }

  /// Whether a setting is rejected in the middle of an attempt that had become ready and never ends.
  ///
  ///     flag provided but not defined: -versoin
  ///     {"level":"info","ts":"2026-11-03T14:29:35.000Z",…,"msg":"finished scheduled compaction"}
  private func isOfSecondInvocation(_ report: Report, at line: SourcePosition) -> Bool {
    guard report.problem.cause?.name == "InvalidConfiguration" else { return false }
    guard let attempt = seen.attempts(of: party).last, attempt.manner == nil else { return false }
    guard let ready = attempt.ready?.stamp.position else { return false }
    return ready.file == line.file && ready < line
  }

  /// Adds the end of a process that only systemd or the kernel shows.
  func add(last exit: ProcessExit, to ledger: inout Ledger) {
    let time = seen.time(exit.position)
    let isKnown = ledger.has(.down, about: party, during: Interval(time - Thresholds.reaction, seen.end))
    guard !isKnown, !ledger.holds(.removed, about: party) else { return }
    let observed = ledger.observe(exit, of: party, since: time)
    lastDowntime.add(from: time, [exit.position], [observed], nil, to: &ledger)
  }
}

extension Attempt {
  /// The line at which it stopped Raft, unless the process ended at that very line.
  fileprivate var stopOfRaftAlone: Sighting? {
    guard let raftStopped else { return nil }
    let endsProcess = manner != nil && ended?.stamp == raftStopped.stamp
    return endsProcess ? nil : raftStopped
  }

  /// Whether it counts as killed only because its peers lost it.
  var isLostToPeers: Bool { manner == .killed && isShownByPeers }

  /// Whether nothing but its peers' lines suggests that it ended.
  var mayStillRun: Bool { manner == nil || isShownByPeers }

  /// Its start, or else the line that shows it serving.
  var firstSighting: Sighting? { start ?? serving }

  /// The line in which it logged its end, or else the last one that it logged.
  fileprivate func lastLineOfItsOwn(as server: ServerID) -> Sighting? {
    let candidates = manner == .shutdown ? [ended, serving] : [serving, ended]
    return candidates.compactMap { $0 }.first { $0.server == server } ?? serving
  }

  /// The last line that shows it running.
  var lastSightingAlive: Sighting? { serving ?? start }
}

extension CrashLoop {
  /// The first line of a further start that has not become ready, in logs that end before it would have failed again.
  fileprivate func startInProgress(
    launch: Coverage.Mark?, of party: Party, _ seen: Observations
  ) -> Coverage.Mark? {
    // Only the main group has the lines that show a process ready.
    guard seen.seesErrors else { return nil }
    guard isLatest, next?.ready == nil, next?.manner == nil else { return nil }
    // A program with a seal waits for an operator before it becomes ready.
    guard seen.coverage.logs[party]?.startsSealed != true else { return nil }
    let startOfRaft = next?.start.map { Coverage.Mark(time: seen.time($0), line: $0.stamp.position) }
    guard let start = startOfRaft ?? launch else { return nil }
    guard seen.coverage.isNearEnd(start.time, within: timeToFailure + Thresholds.startup) else { return nil }
    let isReachedByPeers = seen.errors.contacts(with: party).contains { $0.time > start.time }
    return isReachedByPeers ? nil : start
  }
}

extension [Report] {
  func fatalErrors(of party: Party, at time: WallTime) -> [Report] {
    filter { $0.problem.isFatal(for: party) && $0.during.contains(time, slack: Thresholds.reaction) }
  }

  func refusals(of party: Party) -> [Report] {
    filter { $0.problem.effect == .refused && $0.problem.culprit == party }
  }
}

extension Observations {
  /// Whether one of the reporter's attempts ended with a fatal error.
  func endsAttempt(_ report: Report) -> Bool {
    attempts(of: report.problem.reporter).suffix(Thresholds.detail).contains {
      report.problem.includes(oneOf: $0.failure?.lines ?? [])
    }
  }

  /// Whether a server was asked to stop long after a fatal error and with no start between, so that a second process failed.
  fileprivate func isOutlived(_ report: Report) -> Bool {
    attempts(of: report.problem.reporter).contains { process in
      guard process.manner == .shutdown, let start = process.start, let request = process.serving else {
        return false
      }
      return time(start) <= report.during.begin && time(request) > report.during.end + Thresholds.shutdown
    }
  }
}
