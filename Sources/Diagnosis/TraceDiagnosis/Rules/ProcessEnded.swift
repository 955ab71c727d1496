import TraceCore

extension Rule {
  /// A server is down from the end of its process to the next sign of life.
  static let processEnded = Rule(name: "ProcessEnded") { seen, ledger in
    let reports = ledger.reports
    let duplicates = seen.startsOfDuplicates
    for server in seen.group.servers.map(\.server) {
      let rule = ProcessEnded(party: .server(server), seen: seen, reports: reports)
      rule.addAttempts(besides: Set(duplicates.map(\.line)), to: &ledger)
    }
    for report in reports where report.problem.isFatal {
      let isOfDuplicate = duplicates.contains { $0.line.file == report.problem.lines[0].file }
      guard !isOfDuplicate, !seen.endsAttempt(report), !seen.isOutlived(report) else { continue }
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
      if let stop = process.raftStopped, process.manner == nil || process.ended?.stamp != stop.stamp {
        addStopOfRaft(stop, until: process.ended, to: &ledger)
      }
      if let loop = loopsByPlace[place] {
        if place == loop.places.last { add(loop, to: &ledger) }
        continue
      }
      guard let manner = process.manner, let ended = process.ended ?? process.serving,
        !process.isLostToPeers, !seen.mayBeTwoServers(server, process, next)
      else { continue }
      if next == nil, affectsOneGroup(process) {
        addStopOfRaft(ended, until: nil, to: &ledger)
      } else {
        add(process, manner, ended, next, to: &ledger)
      }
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
      let period = Interval(begin, max(failed, min(seen.time(restart), launch?.time ?? .distantFuture)))
      let started = ledger.observeStart(of: party, at: seen.time(restart), line: restart.stamp.position)
      says.duration = period.length
      ledger.conclude(
        says, during: period, from: [failure, started], lines: lines + [restart.stamp.position], fact: stop)
    } else {
      addLast(from: failed, since: begin, lines, [failure], stop, to: &ledger)
    }
  }

  private func add(
    _ process: Attempt, _ manner: ClusterHistory.ProcessEnd.Manner, _ ended: Sighting,
    _ next: Attempt?,
    to ledger: inout Ledger
  ) {
    guard let server = party.server else { return }
    let restart = next?.firstSighting
    // A peer's line dates the end only if the two clocks can be compared.
    let clocks = [party, .server(ended.server)]
    // Peers are also refused by a new process that has yet to start Raft.
    let begin = process.start?.time ?? seen.record(of: party)?.first.map { seen.time($0, of: server) }
    let newProcess = begin.flatMap { seen.errors.start(of: party, after: $0) }?.time
    let isSeenLate = process.endedSilently && restart != nil && newProcess.isBefore(seen.time(ended))
    let isDated = ended.stamp != restart?.stamp && seen.areClocksRelated(clocks) && !isSeenLate
    let shown = isDated ? ended : process.serving ?? ended
    let shownAt = seen.time(shown)
    var stop = ProcessStop(
      server: server, manner: manner, isLastLine: !isDated, isCrash: process.isCrashLogged,
      lines: [shown.stamp.position])
    stop.lastWords = process.failure?.lines ?? []
    var premises: [Claim] = []
    if let exit = process.exit, manner != .shutdown || [.stopped, .timedOut].contains(exit.manner) {
      premises.append(observe(exit, since: min(seen.time(ended), seen.end), in: &ledger))
    } else if !process.endedSilently {
      stop.isSeal = seen.mayOnlyBeSealed(server, at: seen.time(ended))
      let own = [process.serving, ended].compactMap { $0 }.filter {
        $0.server == server && $0.stamp != restart?.stamp
      }
      let period = Interval(spanning: own.map(seen.time)) ?? Interval(at: seen.time(ended))
      let says = Proposition(party, suffers: stop.loggedCause)
      premises.append(ledger.observe(says, during: period, lines: own.map(\.stamp.position)))
    }
    guard let restart else {
      // Peers may notice the end long after the fatal line.
      let fatal = reports.last {
        $0.problem.isFatal && $0.problem.lines.last == process.serving?.stamp.position
      }
      if let line = fatal?.problem.lines.last { stop.lines = [line] }
      let since = min(fatal?.during.end ?? .distantFuture, shownAt, seen.end)
      return addLast(from: since, [ended.stamp.position], premises, stop, to: &ledger)
    }
    var says = Proposition(.down, [party])
    let gap = Interval(shownAt, seen.time(restart))
    // An election in its own log shows a process between the two.
    let wasElected = ledger.all(.elected, about: party, during: gap, slack: .nanoseconds(-1))
      .contains { $0.lines.first?.file == restart.stamp.position.file }
    guard wouldShowProcess(between: process, and: next, at: restart), !(isDated && wasElected) else {
      ledger.conclude(says, during: Interval(at: shownAt), from: premises, lines: stop.lines, fact: stop)
      return
    }
    let start = ledger.observeStart(of: party, at: seen.time(restart), line: restart.stamp.position)
    let launch = isSeenLate ? newProcess : seen.errors.start(of: party, after: shownAt)?.time
    let begun = min(seen.time(restart), launch ?? .distantFuture)
    let isEndTimed = isDated || process.endsAtItsLastLine
    let period = Interval(isEndTimed ? shownAt : begun, begun)
    premises.append(start)
    if isDated {
      premises += ledger.clocks(of: clocks, seen)
      if next?.start != nil { says.duration = period.length }
    }
    ledger.conclude(
      says, during: period, from: premises, lines: [shown.stamp.position, restart.stamp.position], fact: stop)
  }

  /// Whether the log would show a further process between one and the restart that it shows next.
  private func wouldShowProcess(
    between process: Attempt, and next: Attempt?, at restart: Sighting
  ) -> Bool {
    // A whole process may lie between two files that are not known to continue each other.
    if let last = process.serving, last.server == party.server,
      last.stamp.position.file != restart.stamp.position.file
    {
      return false
    }
    // Without routine lines, it may also lie between two fatal errors.
    return next?.start != nil || seen.coverage.logs[party]?.hasRoutineLines == true
  }

  /// Adds the end of a process that only its fatal error shows, as in a log without Raft's lines.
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
    addLast(from: last.end, [line], [report.observed], nil, to: &ledger)
  }

  /// Whether a setting is rejected in the middle of an attempt that had become ready and never ends.
  private func isOfSecondInvocation(_ report: Report, at line: SourcePosition) -> Bool {
    guard let attempt = seen.attempts(of: party).last, let ready = attempt.ready?.stamp.position else {
      return false
    }
    let followsReadiness = ready.file == line.file && ready < line
    return report.problem.cause?.name == "InvalidConfiguration" && attempt.manner == nil && followsReadiness
  }

  /// Adds the end of a process that only systemd or the kernel shows, as in a log without Raft's lines.
  func add(last exit: ProcessExit, to ledger: inout Ledger) {
    let time = seen.time(exit.position)
    let isKnown = ledger.has(.down, about: party, during: Interval(time - Thresholds.reaction, seen.end))
    guard !isKnown, !ledger.holds(.removed, about: party) else { return }
    addLast(from: time, [exit.position], [observe(exit, since: time, in: &ledger)], nil, to: &ledger)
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
      Proposition(party, suffers: cause), during: Interval(at: time),
      lines: [exit.position], fact: LoggedExit(exit, of: party))
  }

  /// Adds the downtime after the last process that the server's log shows.
  ///
  /// - Parameter begin: when the downtime began, if that was before the end of that process.
  private func addLast(
    from time: WallTime, since begin: WallTime? = nil, _ lines: [SourcePosition], _ premises: [Claim],
    _ stop: ProcessStop?, to ledger: inout Ledger
  ) {
    let says = Proposition(.down, [party])
    if let sign = seen.signOfLife(of: party, after: time) {
      // It started at some time before that sign, and after the last refusal.
      let refused = reports.refusals(of: party).map(\.during.end).filter { $0 > time && $0 < sign.time }.max()
      let runs = ledger.observe(
        Proposition(.runs, [party]), during: Interval(at: sign.time), lines: [sign.line])
      ledger.conclude(
        says, during: Interval(begin ?? time, refused ?? time), from: premises + [runs], lines: lines,
        fact: stop)
      return
    }
    let refusals = reports.refusals(of: party).filter { $0.current != nil }
    // A journal that has the exit would also have the next start.
    let exit = seen.exits[party]?.last.flatMap { $0.restart == nil ? seen.time($0.position) : nil }
    let lastLines = [exit, seen.coverage.logs[party]?.last.time].compactMap { $0 }
    let isAtEnd = seen.coverage.isNearEnd(lastLines.reduce(time, max))
    let isRefused = !refusals.isEmpty && (exit != nil || isRefusedWithoutBreak(since: time))
    let isCertain = isRefused || isAtEnd || seen.coverage.logs[party]?.isComplete == true
    // A start that fails as the logs end needs no peer to confirm it.
    let needsNoPeer = refusals.isEmpty || begin != nil && refusals.support.contains(where: \.isGuess)
    let support = needsNoPeer && isAtEnd ? ledger.clocksAtEnd(of: party, seen) : refusals.support
    ledger.conclude(
      says, during: Interval(begin ?? time, seen.end), .current, from: premises + support,
      assuming: mayBeSecondInstance(failingAt: time) ? .noEarlierInstance : isCertain ? nil : .notRestarted,
      lines: lines, fact: stop)
  }

  /// Whether a start found its port or its data in use or was mistyped, and nothing shows that the process before it had ended.
  private func mayBeSecondInstance(failingAt time: WallTime) -> Bool {
    let failsBesideOther = reports.fatalErrors(of: party, at: time).contains {
      ["AddressInUse", "DataDirectoryLocked", "InvalidConfiguration"].contains($0.problem.cause?.name)
    }
    guard failsBesideOther, seen.exits[party] == nil, seen.errors.hadLeader(party, in: ..<time) else {
      return false
    }
    let isMissed = reports.contains { $0.problem.stillMisses(party) }
    return !isMissed && seen.attempts(of: party).last { !$0.isFailedStart }?.manner != .shutdown
  }

  /// Whether the refusals that peers report since a time leave no room for another process.
  private func isRefusedWithoutBreak(since time: WallTime) -> Bool {
    let periods = reports.refusals(of: party).map(\.during).filter { $0.end >= time }.sorted(byTime: \.begin)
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
  func affectsOneGroup(_ process: Attempt) -> Bool {
    guard process.manner == .fatalError, !seen.group.symbols.isUnnamed(seen.group.group) else { return false }
    let isEndShown =
      process.exit != nil || !reports.refusals(of: party).isEmpty
      || reports.contains { $0.problem.isFatal(for: party) }
    return !isEndShown
  }
}

extension ProcessStop {
  /// The cause that the server's own last lines state.
  fileprivate var loggedCause: Cause? {
    switch manner {
    case .shutdown: isSeal ? Cause.sealedOnRequest : Cause.shutDown
    case .killed: Cause.killed
    default: Cause.fatalError
    }
  }
}

extension Attempt {
  /// Whether its last line is a fatal error or the crash itself.
  fileprivate var endsAtItsLastLine: Bool { manner == .fatalError || isCrashLogged }

  /// Whether it counts as killed only because its peers lost it.
  var isLostToPeers: Bool { manner == .killed && isShownByPeers }

  /// Whether nothing but its peers' lines suggests that it ended.
  var mayStillRun: Bool { manner == nil || isShownByPeers }

  /// Its start, or else the line that shows it serving.
  var firstSighting: Sighting? { start ?? serving }

  /// The line in which it logged its end, or else the last one that it logged.
  fileprivate func lastLineOfItsOwn(as server: ServerID) -> Sighting? {
    (manner == .shutdown ? [ended, serving] : [serving, ended]).compactMap { $0 }.first {
      $0.server == server
    }
      ?? serving
  }

  /// The last line that shows it running.
  var lastSightingAlive: Sighting? { serving ?? start }
}

extension CrashLoop {
  /// The first line of a further start that has not become ready, in logs that end before it would have failed again.
  fileprivate func startInProgress(launch: Coverage.Mark?, of party: Party, _ seen: Observations) -> Coverage
    .Mark?
  {
    // Only the main group has the lines that show a process ready.
    guard seen.seesErrors else { return nil }
    // A program with a seal waits for an operator before it becomes ready.
    guard isLatest, next?.ready == nil, next?.manner == nil, seen.coverage.logs[party]?.startsSealed != true
    else {
      return nil
    }
    let start = next?.start.map { Coverage.Mark(time: seen.time($0), line: $0.stamp.position) } ?? launch
    guard let start, seen.coverage.isNearEnd(start.time, within: timeToFailure + Thresholds.startup),
      !seen.errors.contacts(with: party).contains(where: { $0.time > start.time })
    else { return nil }
    return start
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
  /// A program with a seal logs the same last lines whether or not it also ends, which only an exit or a start shows.
  func mayOnlyBeSealed(_ server: ServerID, at time: WallTime) -> Bool {
    guard coverage.logs[.server(server)]?.startsSealed == true else { return false }
    let party = Party.server(server)
    let starts = attempts(of: party)
    let unsealing = starts[starts.partitioningIndex { ($0.start?.time).isAfter(time) }...].first?.start?.time
    let pause = Interval(time, unsealing ?? .distantFuture)
    if let launch = errors.start(of: party, after: time), pause.contains(launch.time) { return false }
    if unsealing != nil { return !exits[party, default: []].contains { pause.contains($0.latestTime) } }
    guard let exit = exits[.server(server)]?.last else { return true }
    return exit.restart != nil
  }

  /// A server's processes as the claims leave them, without those that may belong to another server with its ID.
  func diagnosedProcesses(of server: ServerID, _ ledger: Ledger) -> [ClusterHistory.Process] {
    let logged = attempts(of: .server(server))
    var all: [ClusterHistory.Process] = []
    for (i, process) in logged.enumerated() {
      all.append(process.process)
      all[i].end?.isGuess = process.manner == .killed && doubtAboutKill(of: process, server) != nil
      all[i].end?.mayBeShutdown = process.endedSilently && mayHideShutdown(of: server)
      all[i].end?.isSeal =
        process.manner == .shutdown && mayOnlyBeSealed(server, at: process.ended?.time ?? end)
      if mayBeTwoServers(server, process, logged.dropFirst(i + 1).first) {
        all[i].end = nil
        return all
      }
    }
    guard let last = logged.last, let line = last.ended?.stamp.position, !isReplaced else { return all }
    let lines = [line] + (last.failure?.lines ?? [])
    let down = ledger.all(.down, about: .server(server)).last { $0.lines.contains(where: lines.contains) }
    if down == nil, last.isShownByPeers { all[all.count - 1].end = nil }
    all[all.count - 1].end?.isSeal = (down?.fact as? ProcessStop)?.isSeal == true
    let sign = down.flatMap { ledger.premises(of: $0).first { $0.kind == .runs } }
    return all + sign.map { ClusterHistory.Process(start: $0.lines.first, end: nil) }.asList
  }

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

  /// The first line that shows a server running after its process had ended at a time.
  func signOfLife(of party: Party, after time: WallTime) -> Coverage.Mark? {
    let contact = errors.contacts(with: party).first { $0.time > time + Thresholds.reaction }
    // A process logs for a while after its stop, but takes no steps of Raft, which are all that a side group sees.
    let lastWords = seesErrors ? Thresholds.shutdown : Thresholds.step
    let own = (coverage.logs[party]?.last).asList.filter { $0.time > time + lastWords }
    let elected = history.leaderships.suffix(1).filter { $0.leader == party.server }
      .map { Coverage.Mark(time: self.time($0.start), line: $0.start) }
      .filter { $0.time > time + Thresholds.reaction }
    let starts = startBySystemd(of: party, after: time).asList + errors.start(of: party, after: time).asList
    return (contact.asList + own + elected + starts).min { $0.time < $1.time }
  }

  /// The start that systemd logged after a time; it counts only if no later end is known.
  private func startBySystemd(of party: Party, after time: WallTime) -> Coverage.Mark? {
    guard let line = exits[party]?.last?.restart, let start = evidence.clock.time(of: line), start > time
    else { return nil }
    return Coverage.Mark(time: min(start, end), line: line)
  }
}
