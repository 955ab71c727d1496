import TraceCore

/// Divides one server's lines into its processes, and finds how each ended and what the next one recovered.
///
/// Raft Figure 2 (persistent state). A term or an entry that a line showed need not have been on disk, so a loss is not a
/// violation.
struct ProcessAnalysis {
  private let record: ServerRecord
  private let clock: CommonClock
  private let peers: PeerReports
  private let panics: [Stamp]
  private let exits: [ProcessExit]
  private(set) var processes: [ServerProcess] = []
  /// The restarts, each after the losses of state that it shows.
  private(set) var restarts: [any Fact] = []

  /// - Parameter lastLine: the server's last line in any group.
  init(
    _ record: ServerRecord, lastLine: Stamp?, exits: [ProcessExit], _ clock: CommonClock, _ peers: PeerReports
  ) {
    (self.record, self.clock, self.peers, self.exits) = (record, clock, peers, exits)
    // A line that is both a panic and a stop ends only Raft.
    let stops = Set(
      record.milestones.lazy.filter { if case .stop = $0.kind { true } else { false } }.map(\.stamp.position))
    let failures = record.panics.map(\.first)
    panics = failures.filter { !stops.contains($0.position) }
    var current = ServerProcess()
    // `twin` is the first of several milestones that report the same start.
    var twin: Int?
    // Whether the last stop was caused by the server's removal from the group.
    var hasLeft = false
    for i in record.milestones.indices {
      let stamp = record.milestones[i].stamp
      switch record.milestones[i].kind {
      case .start where record.memberRestarts.contains(stamp.position):
        current = ServerProcess(start: current.start)
      case .start(let recovered):
        let first = twin ?? i
        twin = record.hasDuplicateStart(i) ? first : nil
        guard twin == nil else { continue }
        let start = record.milestones[first].stamp
        if start != record.first { restart(current, at: start, place: i, recovered) }
        (current, hasLeft) = (ServerProcess(start: sighting(start)), false)
      case .stop
      where current.manner == nil && (failures.contains(stamp) || followsDiskFailure(stamp, of: current)):
        current.raftStopped = current.raftStopped ?? sighting(stamp)
      case .stop where current.manner == nil || hasLeft:
        hasLeft = followsRemoval(stamp)
        (current.manner, current.ended) = (.shutdown, sighting(stamp))
        current.serving = sighting(record.stopRequests[stamp.position] ?? stamp)
      case .crash where current.manner == nil:
        (current.manner, current.serving, current.ended) = (.killed, sighting(stamp), sighting(stamp))
      default: break
      }
    }
    // A removed server may stop Raft and keep running.
    guard !hasLeft else {
      processes.append(ServerProcess(start: current.start, serving: current.serving))
      return
    }
    finish(current, lastRaftLine: record.last, alive: lastLine ?? record.segments.last?.lastAlive, next: nil)
  }

  private func sighting(_ stamp: Stamp) -> Sighting { clock.sighting(stamp, of: record.server) }

  /// Adds a process, with what its panics and its peers show of its end.
  private mutating func finish(_ process: ServerProcess, lastRaftLine: Stamp?, alive: Stamp?, next: Stamp?) {
    var process = process
    let own = panics.filter { !process.starts(after: $0) && $0.precedes(nextStart: next) }
    // A panic long after the end is that of a process that failed before it could start Raft.
    // The last event of a process may be one that preceded its start line.
    let lines: [Stamp?] = [process.start?.stamp, lastRaftLine ?? alive]
    let lastLine = lines.compactMap { $0 }.max { $0.isBeforeInLog($1) }
    let logged = loggedExit(ofProcessAt: lastLine, before: next)
    let end = process.ended?.stamp ?? logged?.stamp
    let failedStarts = own.filter { (end?.duration(to: $0)).isOver(Thresholds.step) }
    let fatal = own.first { panic in
      !failedStarts.contains(panic) && !outlives(panic, process, lastRaftLine: lastRaftLine, next: next)
    }
    if let fatal {
      take(panic: fatal, into: &process, next: next)
    } else if process.manner == nil {
      process.serving = alive.map(sighting)
      inferEnd(of: &process, exit: logged, next: next)
    }
    processes.append(process)
    for panic in failedStarts
    where !(processes.last?.ended?.stamp.duration(to: panic)).isAtMost(Thresholds.step) {
      processes.append(ServerProcess(manner: .fatalError, serving: sighting(panic), ended: sighting(panic)))
    }
  }

  /// Whether a process went on after a panic, which was then that of a second process.
  private func outlives(_ panic: Stamp, _ process: ServerProcess, lastRaftLine: Stamp?, next: Stamp?) -> Bool
  {
    if process.manner == .shutdown, let request = process.serving?.stamp,
      panic.duration(to: request).isOver(Thresholds.shutdown)
    {
      return true
    }
    guard next == nil, let lastRaftLine else { return false }
    return panic.duration(to: lastRaftLine).isOver(Thresholds.step)
  }

  /// Ends a process at its panic.
  private func take(panic: Stamp, into process: inout ServerProcess, next: Stamp?) {
    let line = sighting(panic)
    (process.manner, process.serving, process.ended) = (.fatalError, line, line)
    // A runtime's message has no timestamp of its own, so the end may have come later.
    if let end = peers.end(of: record.server, after: line, until: next.flatMap { sighting($0).time }) {
      (process.serving, process.ended) = (([line] + end.earliest.asList).latest, end.latest)
    } else if record.undatedPanics.contains(panic.position) {
      process.ended = next.map(sighting)
    }
  }

  /// Finds the end of a process whose own lines show none, from its peers, its exit and the next start.
  private func inferEnd(of process: inout ServerProcess, exit: ProcessExit?, next: Stamp?) {
    let seen = endSeenByPeers(of: process, before: next)
    process.ended = seen?.latest ?? next.map(sighting)
    process.serving = [process.serving, seen?.earliest].compactMap { $0 }.latest ?? process.serving
    if process.ended != nil { process.manner = .killed }
    process.isShownByPeers = next == nil
    if let exit { take(exit, into: &process, isDatedByPeers: seen?.latest != nil) }
    // A process that was asked to stop has shut down, also if it hung or its log lacks the last line.
    if process.manner != nil, let request = requestToStop(of: process, before: next) {
      (process.manner, process.serving, process.isShownByPeers) = (.shutdown, sighting(request), false)
    }
  }

  /// When peers saw a process end; nil if it may only not have been listening.
  private func endSeenByPeers(of process: ServerProcess, before next: Stamp?) -> PeerReports.End? {
    guard process.serving?.time != nil,
      let seen = peers.end(
        of: record.server, after: process.serving, until: next.flatMap { sighting($0).time })
    else { return nil }
    if next == nil, seen.earliest == nil, isOnlyRefusedAtStart(process) || hasNeverListened(process) {
      return nil
    }
    return seen
  }

  /// What systemd or the kernel logged about the end of the process that wrote a line.
  private func loggedExit(ofProcessAt line: Stamp?, before next: Stamp?) -> ProcessExit? {
    guard let line, let exit = exits[exits.partitioningIndex { line.isBeforeInLog($0.stamp) }...].first,
      let first = exit.firstLine, first.file != line.position.file || first.line <= line.position.line,
      exit.stamp.precedes(nextStart: next)
    else { return nil }
    return exit
  }

  /// Ends a process at its exit; peers often date that more exactly than the journal's whole seconds.
  private func take(_ exit: ProcessExit, into process: inout ServerProcess, isDatedByPeers: Bool) {
    process.manner = exit.mannerOfEnd
    (process.exit, process.isShownByPeers) = (exit, false)
    let logged = sighting(exit.stamp)
    let lead = process.ended?.time.flatMap { ended in logged.time.map { $0 - ended } }
    if isDatedByPeers, lead.isAtLeast(.zero), lead.isAtMost(Thresholds.shutdown) { return }
    // The next start may be within the same second.
    var time = exit.latestTime
    if !isDatedByPeers, let lead, lead > .zero { time = time - lead }
    process.ended = sighting(Stamp(position: exit.position, time: .known(time)))
    if process.serving?.time ?? .distantFuture > process.ended?.time ?? .distantFuture {
      process.serving = process.ended
    }
  }

  private func requestToStop(of process: ServerProcess, before next: Stamp?) -> Stamp? {
    let requests = record.requestsToStop
    let count = requests.partitioningIndex { !$0.precedes(nextStart: next) }
    guard let request = requests[..<count].last, !process.starts(after: request) else { return nil }
    return request
  }

  private func isRequested(_ stop: Stamp) -> Bool { record.stopRequests[stop.position] != nil }

  /// Whether a stop closely follows a disk failure and was not requested, so that only Raft stopped.
  ///
  /// An excerpt without the start of the process cannot show that its groups stop apart from it.
  private func followsDiskFailure(_ stop: Stamp, of process: ServerProcess) -> Bool {
    guard record.logsProcessesApart || process.start == nil, !isRequested(stop) else { return false }
    return record.troubles.contains {
      $0.trouble == .diskFailed && !stop.isBeforeInLog($0.first)
        && !$0.last.duration(to: stop).isAtLeast(Thresholds.shutdown)
    }
  }

  /// Whether a stop is the effect of the server's removal, and nothing asked its process to end.
  private func followsRemoval(_ stop: Stamp) -> Bool {
    guard !isRequested(stop) else { return false }
    return record.votelessReports.contains {
      $0.peer == nil && !stop.isBeforeInLog($0.first)
        && $0.first.duration(to: stop).isUnder(Thresholds.step)
    }
  }

  /// Whether peers have been refused since the start of a process that went on working, so that refusals do not show its end.
  private func hasNeverListened(_ process: ServerProcess) -> Bool {
    guard let begin = process.start?.time else { return false }
    let follows = !processes.isEmpty && record.segments.last?.leader != nil
    let outlivesStartup = (process.serving?.time ?? begin) - begin > Thresholds.startup * 2
    guard follows || outlivesStartup && record.segments.last?.isCampaigning == true else { return false }
    let reports = peers.about(record.server, from: begin, until: nil)
    let refusals = reports.filter { $0.failure.symptom == .refused }
    let started = begin + Thresholds.startup * 2
    return refusals.contains { $0.begin <= started && (follows || $0.last.time.isAfter(started)) }
      && !reports.contains { $0.failure.symptom == .closed && $0.begin > begin }
  }

  /// Whether peers failed to reach a process only while it may not have been listening yet.
  private func isOnlyRefusedAtStart(_ process: ServerProcess) -> Bool {
    guard let begin = (process.start ?? record.first.map(sighting))?.time else { return false }
    return peers.about(record.server, from: begin + Thresholds.startup, until: nil).isEmpty
  }

  private mutating func restart(
    _ earlier: ServerProcess, at start: Stamp, place: Int, _ recovered: Observation
  ) {
    let segments = record.segments
    let first = record.firstSegment(at: start.position) ?? 0
    let sameLine = (first..<segments.count).prefix { segments[$0].begin == start }.count
    // The last segment of the previous process.
    let before = (0..<(sameLine > 0 ? first + sameLine : segments.count)).last { segments[$0].end == start }
      .map { segments[$0] }
    // A diagnostic just before the start may already come from the new process.
    let alive = before.map {
      $0.lastAlive.duration(to: start).isUnder(Thresholds.step) ? $0.last : $0.lastAlive
    }
    finish(earlier, lastRaftLine: before?.last, alive: alive, next: start)

    var restart = ServerRestart(
      server: record.server, earlierTerm: before?.term, term: recovered.currentTerm.value,
      lastIndex: recovered.lastLogIndex.value,
      earlierEnd: before == nil ? nil : processes.last?.manner,
      lines: [start.position, before?.last.position].compactMap { $0 }.uniqued)
    if let back = rejoining(after: start, place: place, from: first) {
      restart.timeToRejoin = DurationBounds(
        exactly: start.duration(to: back.begin), clock: record.server)
      restart.lines.append(back.begin.position)
    }
    if let had = before?.term, let has = restart.term, has < had {
      restarts.append(TermLoss(server: record.server, before: had, after: has, lines: restart.lines))
    }
    if let had = before?.lastIndex, let has = recovered.lastHeldIndex, has < had {
      let lines = [before?.lastIndexAt?.position, start.position].compactMap { $0 }
      restarts.append(LogLoss(server: record.server, before: had, after: has, lines: lines))
    }
    restarts.append(restart)
  }

  /// The first segment in which a restarted process knows a leader.
  ///
  /// - Parameter place: the index of the start's milestone.
  /// - Parameter first: the index of the first segment to consider.
  private func rejoining(after start: Stamp, place: Int, from first: Int) -> Segment? {
    let next = record.milestones[(place + 1)...].first { $0.isStart }?.stamp
    for segment in record.segments[first...] {
      guard segment.begin.precedes(nextStart: next) else { break }
      guard segment.firstMilestone >= place, segment.begin.position != start.position else { continue }
      if segment.isUp, segment.leader != nil { return segment }
    }
    return nil
  }
}

extension ProcessExit {
  /// The process had ended by the time of this stamp.
  fileprivate var stamp: Stamp { Stamp(position: position, time: .known(latestTime)) }

  fileprivate var mannerOfEnd: ClusterHistory.ProcessEnd.Manner {
    if isKill { return .killed }
    return manner == .stopped ? .shutdown : .fatalError
  }
}

extension Stamp {
  /// Whether this line precedes another one of the same server: by its place in the same file, or else by its timestamp.
  package func isBeforeInLog(_ other: Stamp) -> Bool {
    position.file == other.position.file ? position < other.position : isBefore(other)
  }

  /// Whether this line precedes the start of its server's next process; true if there is none.
  fileprivate func precedes(nextStart: Stamp?) -> Bool { nextStart.map(isBeforeInLog) ?? true }
}

extension ServerRecord {
  /// Whether the server's next line, within a second, reports the same start once more.
  ///
  /// One start can yield two events: one for a new process ID, and one for the startup message.
  fileprivate func hasDuplicateStart(_ place: Int) -> Bool {
    guard place + 1 < milestones.count, case .start(let state) = milestones[place + 1].kind,
      !memberRestarts.contains(milestones[place + 1].stamp.position), !state.currentTerm.isKnown,
      !state.lastLogIndex.isKnown,
      let first = firstSegment(at: milestones[place].stamp.position),
      let segment = segments[first...].prefix(while: { $0.firstMilestone <= place }).first(where: {
        $0.firstMilestone == place && $0.begin == milestones[place].stamp
      }),
      segment.last == segment.begin, segment.end == milestones[place + 1].stamp
    else { return false }
    return segment.begin.duration(to: milestones[place + 1].stamp).isUnder(Thresholds.step)
  }
}
