import TraceCore

/// Divides one server's lines into its attempts, and finds how each ended and what the next one recovered.
///
/// Raft Figure 2 (persistent state). A term or an entry that a line showed need not have been on disk, so a loss is not a
/// violation.
struct AttemptAnalysis {
  private let record: ServerRecord
  private let clock: CommonClock
  private let peers: PeerReports
  private let lines: ProcessLines
  /// The panics and the other lines with which a process may have ended, in order.
  private let failureLines: [FailureLine]
  private let exits: [ProcessExit]
  private(set) var attempts: [Attempt] = []
  /// The restarts, each after the losses of state that it shows.
  private(set) var restarts: [any Fact] = []

  /// - Parameter lastLine: the server's last line in any group.
  init(
    _ record: ServerRecord, lastLine: Stamp?, exits: [ProcessExit], lines: ProcessLines,
    _ clock: CommonClock, _ peers: PeerReports
  ) {
    self.lines = lines
    self.record = record
    self.clock = clock
    self.peers = peers
    self.exits = exits
    // A line that is both a panic and a stop ends only Raft.
    let stops = Set(
      record.milestones.lazy.filter { if case .stop = $0.kind { true } else { false } }.map(\.stamp.position))
    let failures = record.panics.map(\.first)
    let all = Self.joined(failures, lines.failures).filter { !stops.contains($0.stamp.position) }
    failureLines = Self.placedAfterStarts(all, of: record)
    var current = Attempt()
    // `twin` is the first of several milestones that report the same start.
    var twin: Int?
    // Whether the last stop was caused by the server's removal from the group.
    var hasLeft = false
    for i in record.milestones.indices {
      let stamp = record.milestones[i].stamp
      switch record.milestones[i].kind {
      case .start where record.memberRestarts.contains(stamp.position):
        current = Attempt(start: current.start)
      case .start(let recovered):
        let first = twin ?? i
        twin = record.hasDuplicateStart(i) && !fails(afterMilestone: i) ? first : nil
        guard twin == nil else { continue }
        let start = record.milestones[first].stamp
        if start != record.first { restart(current, at: start, place: i, recovered) }
        current = Attempt(start: sighting(start))
        hasLeft = false
      // A process that fails to start cleans up with the same lines as one that shuts down.
      case .stop where !isRequested(stamp) && nextLaunch(after: current, before: stamp) != nil: break
      case .stop
      where current.manner == nil && (failures.contains(stamp) || followsDiskFailure(stamp, of: current)):
        current.raftStopped = current.raftStopped ?? sighting(stamp)
      case .stop where current.manner == nil || hasLeft:
        hasLeft = followsRemoval(stamp)
        current.manner = .shutdown
        current.ended = sighting(stamp)
        current.serving = sighting(record.stopRequests[stamp.position] ?? stamp)
      case .crash where current.manner == nil:
        current.manner = .killed
        current.serving = sighting(stamp)
        current.ended = sighting(stamp)
      default: break
      }
    }
    // A removed server may stop Raft and keep running.
    guard !hasLeft else {
      attempts.append(Attempt(start: current.start, serving: current.serving))
      return
    }
    finish(current, lastRaftLine: record.last, alive: lastLine ?? record.segments.last?.lastAlive, next: nil)
    markFailedRestarts()
  }

  private mutating func markFailedRestarts() {
    let failed = Set(attempts.filter(\.isFailedStart).compactMap(\.start?.stamp.position))
    for i in restarts.indices where !failed.isEmpty {
      guard var restart = restarts[i] as? ServerRestart, failed.contains(restart.lines[0]) else { continue }
      restart.hasFailed = true
      restarts[i] = restart
    }
  }

  private func sighting(_ stamp: Stamp) -> Sighting { clock.sighting(stamp, of: record.server) }

  /// One list for the panics that a mapping reads and the lines that the table of causes finds, which are often the same.
  private static func joined(_ panics: [Stamp], _ errors: [FailureLine]) -> [FailureLine] {
    guard !errors.isEmpty else { return panics.map { FailureLine(stamp: $0, isPanic: true) } }
    var all = Dictionary(errors.map { (LineKey($0.stamp.position), $0) }) { first, _ in first }
    let counted = errors.filter { $0.omitted != nil }
    for panic in panics {
      var line =
        all[LineKey(panic.position)] ?? counted.first { $0.omits(panic.position) }?.alone
        ?? FailureLine(stamp: panic)
      line.stamp = panic
      line.isFatal = true
      line.isPanic = true
      all[LineKey(panic.position)] = line
    }
    return all.values.sorted { $0.stamp.position < $1.stamp.position }.sorted {
      $0.stamp.isBeforeInLog($1.stamp)
    }
  }

  /// Gives each error that overtook the buffered log of its process to that process, unless the log repeats it.
  ///
  ///     ==> Error starting agent: Failed to start serf
  ///     2026-12-28T01:32:36.788Z [INFO]  nomad.raft: initial configuration: index=1
  private static func placedAfterStarts(_ lines: [FailureLine], of record: ServerRecord) -> [FailureLine] {
    guard lines.contains(where: \.precedesBufferedLines) else { return lines }
    let starts = record.milestones.filter(\.isStart).map(\.stamp)
    return lines.indices.compactMap { i in
      var line = lines[i]
      guard line.precedesBufferedLines,
        let start = starts[starts.partitioningIndex { line.stamp.isBeforeInLog($0) }...].first
      else { return line }
      if let next = lines.dropFirst(i + 1).first {
        guard start.isBeforeInLog(next.stamp) else { return line }
        if next.hasOwnTime, start.duration(to: next.stamp).isAtMost(Thresholds.step) { return nil }
      }
      guard line.precedes(buffered: start.position) else { return line }
      line.earlierPosition = line.position
      line.stamp = start
      return line
    }
  }

  /// Adds a process with its end, and then those that failed before they could start Raft.
  private mutating func finish(_ process: Attempt, lastRaftLine: Stamp?, alive: Stamp?, next: Stamp?) {
    var process = process
    process.ready = readyLine(of: process, before: next).map(sighting)
    var failures = failures(since: process, lastRaftLine: lastRaftLine, next: next)
    // The last event of a process may be one that preceded its start line.
    let lines: [Stamp?] = [process.start?.stamp, lastRaftLine ?? alive]
    let lastLine = lines.compactMap { $0 }.max { $0.isBeforeInLog($1) }
    let logged = loggedExit(ofProcessAt: lastLine, before: next)
    let own = failures.firstIndex(where: \.isFatal).flatMap { place in
      isEnd(failures[place...], of: process, exit: logged) ? place : nil
    }
    if let own {
      take(failures[own], into: &process, next: next)
      failures.removeFirst(own + 1)
    } else if process.manner == nil {
      inferEnd(of: &process, alive: alive, exit: logged, before: failures.first, next: next)
    }
    // A running server survives the rejection of a setting that it reloads.
    failures = Array(failures.drop { !$0.isFatal && !hasEnded(process, before: $0.main.stamp) })
    // The first process of a log may have done nothing but fail as the later ones do.
    if process.start == nil, process.ready == nil, let first = process.failure,
      failures.first?.hasSameWords(as: first) == true, self.lines.hasRoutineLines
    {
      process.isFailedStart = true
    }
    attempts.append(process)
    for failure in failures { add(failure) }
  }

  // MARK: - Readiness and failures

  /// The first line that shows a process ready to serve, with a leader, or campaigning.
  private func readyLine(of process: Attempt, before next: Stamp?) -> Stamp? {
    let marks = lines.readiness
    let announced = marks[marks.partitioningIndex { !process.starts(after: $0) }...].first
    let first = process.start.flatMap { record.firstSegment(at: $0.stamp.position) } ?? 0
    let working = record.segments[first...].lazy.prefix { $0.begin.precedes(nextStart: next) }.first {
      $0.isUp && ($0.leader != nil || $0.isCampaigning) && !process.starts(after: $0.begin)
    }
    return [announced, working?.begin].compactMap { $0 }.filter { $0.precedes(nextStart: next) }
      .min { $0.isBeforeInLog($1) }
  }

  /// Whether a fatal error lies between a milestone and the next one.
  private func fails(afterMilestone place: Int) -> Bool {
    let line = record.milestones[place].stamp
    let later = failureLines[failureLines.partitioningIndex { !$0.stamp.isBeforeInLog(line) }...]
    return later.prefix { $0.stamp.isBeforeInLog(record.milestones[place + 1].stamp) }.contains(
      where: \.isFatal)
  }

  private func launch(after line: Stamp, before limit: Stamp) -> Stamp? {
    let launches = lines.launches
    let first = launches[launches.partitioningIndex { line.isBeforeInLog($0) }...].first
    return first.flatMap { $0.isBeforeInLog(limit) ? $0 : nil }
  }

  /// The first line of the process that came after one, if it precedes a limit.
  private func nextLaunch(after process: Attempt, before limit: Stamp) -> Stamp? {
    guard !lines.launches.isEmpty, let begin = process.start?.stamp ?? record.first else { return nil }
    // The lines of a failed start may name the server, which is then the first event of the log.
    guard process.start != nil || !lines.launches[0].isBeforeInLog(begin) else { return nil }
    return launch(after: begin, before: limit)
  }

  /// The last words that were logged between the start of a process and the next start of Raft.
  private func failures(since process: Attempt, lastRaftLine: Stamp?, next: Stamp?) -> [Attempt.Failure] {
    let first = failureLines.partitioningIndex { !process.starts(after: $0.stamp) }
    let own = failureLines[first...].prefix { $0.stamp.precedes(nextStart: next) }
    guard let latest = own.last else { return [] }
    // A failed start may cause an event too, such as a stop.
    let laterLine = next == nil && lastRaftLine.map(latest.stamp.isBeforeInLog) == true ? lastRaftLine : nil
    let lastStep = lastStep(of: process, before: next)
    let unanswered = own.filter { line in
      guard next != nil || !isOfSecondInvocation(line, beside: process) else { return false }
      let step = line.isPanic && next != nil ? nil : lastStep
      return !outlives(line.stamp, process, workingAt: laterLine ?? step)
    }
    let all = Attempt.Failure.all(in: unanswered) { launch(after: $0, before: $1) != nil }
    // An unknown message shows a failure only if nothing follows it, or if it is printed again.
    let counts = Dictionary(all.map { ($0.main.wording, 1) }, uniquingKeysWith: +)
    return all.filter { failure in
      let isRepeated = counts[failure.main.wording, default: 0] > 1
      return !failure.mayBeHarmless || isRepeated || next == nil && lines.isAtEnd(failure.main.stamp.position)
    }
  }

  /// Whether a rejected setting is printed into the log of a ready process, which then goes on logging.
  private func isOfSecondInvocation(_ line: FailureLine, beside process: Attempt) -> Bool {
    let isRunning = process.ready != nil && process.manner == nil
    let isPrinted = line.isBeforeAnyWork && !line.hasOwnTime && !line.precedesBufferedLines
    let isRelaunched = lines.launches.last.map(line.stamp.isBeforeInLog) == true
    return isRunning && isPrinted && !isRelaunched && !lines.isAtEnd(line.stamp.position)
  }

  /// The last line at which a process took a step of Raft, other than those with which the next one may begin.
  private func lastStep(of process: Attempt, before next: Stamp?) -> Stamp? {
    let count = record.milestones.partitioningIndex { !$0.stamp.precedes(nextStart: next) }
    return record.milestones[..<count].reversed().lazy.prefix { !process.starts(after: $0.stamp) }.first {
      milestone in
      switch milestone.kind {
      case .start, .stop, .crash: false
      default: !next.flatMap(milestone.stamp.duration).isUnder(Thresholds.startup)
      }
    }?.stamp
  }

  /// Whether a process went on after an error, which was then not fatal, or that of a second process.
  private func outlives(_ error: Stamp, _ process: Attempt, workingAt line: Stamp?) -> Bool {
    if process.manner == .shutdown, let request = process.serving?.stamp,
      error.duration(to: request).isOver(Thresholds.shutdown)
    {
      return true
    }
    return line.flatMap(error.duration).isOver(Thresholds.step)
  }

  /// Whether the first of some failures is that of a process, and not that of a later one.
  private func isEnd(_ failures: ArraySlice<Attempt.Failure>, of process: Attempt, exit: ProcessExit?) -> Bool
  {
    guard let failure = failures.first else { return false }
    let line = failure.main
    if nextLaunch(after: process, before: line.stamp) != nil { return false }
    if line.isBeforeAnyWork, process.ready != nil { return false }
    guard let end = process.ended?.stamp ?? exit?.stamp else { return true }
    if end.duration(to: line.stamp).isOver(Thresholds.step) { return false }
    // A supervisor restarts a process within milliseconds, but a shutdown may also end in a panic.
    guard isRequested(end), end.isBeforeInLog(line.stamp) else { return true }
    let isRepeated = failures.dropFirst().first?.hasSameWords(as: failure) == true
    return !failure.namesCause && !isRepeated && !line.isBeforeAnyWork
  }

  /// Whether a process had ended when a line was logged.
  private func hasEnded(_ process: Attempt, before line: Stamp) -> Bool {
    guard process.manner != nil, let ended = process.ended else { return false }
    guard process.endedSilently else { return process.failure != nil || ended.stamp.isBeforeInLog(line) }
    // Nothing orders a line without a time and the end that only peers or the next start show.
    return line.position.time == nil || !line.time.value.isBefore(ended.time ?? .distantFuture)
  }

  /// Adds a process that failed before it could start Raft.
  private mutating func add(_ failure: Attempt.Failure) {
    guard let previous = attempts.last else { return }
    let stamp = failure.main.stamp
    var line = sighting(stamp)
    // A line without a timestamp was logged after the end of the previous process.
    if !failure.main.hasOwnTime, let end = previous.ended?.time, line.time.isBefore(end) { line.time = end }
    var attempt = Attempt(manner: .fatalError, serving: line, ended: line)
    attempt.failure = failure
    let begin = previous.failure?.main.stamp ?? previous.start?.stamp ?? record.first
    attempt.timeToFailure = begin.flatMap { launch(after: $0, before: stamp) }?.duration(to: stamp)
    // A log that was reduced to its errors does not show how long the process had worked.
    attempt.isFailedStart = lines.hasRoutineLines || failure.main.isBeforeAnyWork
    attempts.append(attempt)
  }

  /// Ends a process at its last words.
  private func take(_ failure: Attempt.Failure, into process: inout Attempt, next: Stamp?) {
    let panic = failure.main.stamp
    take(panic: panic, into: &process, next: next)
    process.failure = failure
    guard !record.isComplete else { return }
    let launch = lines.launches.first.flatMap { $0.isBeforeInLog(panic) && attempts.isEmpty ? $0 : nil }
    // The time of an undated panic is that of an earlier line, so only a later sighting bounds the lifetime.
    let end = failure.main.hasOwnTime || process.ready == nil ? sighting(panic) : process.ended
    guard let begin = (process.start ?? launch.map(sighting))?.time, let end = end?.time, end >= begin else {
      return
    }
    // Some programs join Raft before they open their other ports, or check their settings.
    process.isFailedStart =
      end - begin <= (process.ready == nil ? Thresholds.slowStart : Thresholds.falseStart)
    if process.isFailedStart { process.timeToFailure = end - begin }
  }

  /// Ends a process at its panic.
  private func take(panic: Stamp, into process: inout Attempt, next: Stamp?) {
    let line = sighting(panic)
    process.manner = .fatalError
    process.serving = line
    process.ended = line
    // A runtime's message has no timestamp of its own, so the end may have come later.
    if let end = peers.end(of: record.server, after: line, until: next.flatMap { sighting($0).time }) {
      process.serving = ([line] + end.earliest.asList).latest
      process.ended = end.latest
    } else if record.undatedPanics.contains(panic.position) {
      process.ended = next.map(sighting)
    }
  }

  // MARK: - Ends that the process did not log

  /// Finds the end of a process whose own lines show none, which came before the failure of a later one.
  private func inferEnd(
    of process: inout Attempt, alive: Stamp?, exit: ProcessExit?, before failure: Attempt.Failure?,
    next: Stamp?
  ) {
    guard let failure, failure.isFatal || !failure.main.hasOwnTime else {
      process.serving = alive.map(sighting)
      return inferEnd(of: &process, exit: exit, next: next)
    }
    let line = failure.main.stamp
    let limit = nextLaunch(after: process, before: line) ?? line
    let last = record.segments.last { $0.isUp && $0.begin.isBeforeInLog(limit) }
    let sightings = last.map { [$0.begin, $0.last, $0.lastAlive] } ?? []
    process.serving = sightings.last { $0.isBeforeInLog(limit) }.map(sighting)
    inferEnd(of: &process, exit: exit, next: next)
    guard process.endedSilently, failure.isFatal || process.isShownByPeers else { return }
    process.isShownByPeers = false
    let isLate =
      failure.main.hasOwnTime && (process.ended?.time).isAfter(sighting(line).time ?? .distantFuture)
    if isLate || process.ended?.stamp == next { process.ended = sighting(line) }
  }

  /// Finds the end of a process whose own lines show none, from its peers, its exit and the next start.
  private func inferEnd(of process: inout Attempt, exit: ProcessExit?, next: Stamp?) {
    let seen = endSeenByPeers(of: process, before: next)
    process.ended = seen?.latest ?? next.map(sighting)
    process.serving = [process.serving, seen?.earliest].compactMap { $0 }.latest ?? process.serving
    if process.ended != nil { process.manner = .killed }
    process.isShownByPeers = next == nil
    if let exit { take(exit, into: &process, isDatedByPeers: seen?.latest != nil) }
    // A process that was asked to stop has shut down, also if it hung or its log lacks the last line.
    if process.manner != nil, let request = requestToStop(of: process, before: next) {
      process.manner = .shutdown
      process.serving = sighting(request)
      process.isShownByPeers = false
    }
  }

  /// When peers saw a process end; nil if it may only not have been listening.
  private func endSeenByPeers(of process: Attempt, before next: Stamp?) -> PeerReports.End? {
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
  private func take(_ exit: ProcessExit, into process: inout Attempt, isDatedByPeers: Bool) {
    process.manner = exit.mannerOfEnd
    process.exit = exit
    process.isShownByPeers = false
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

  private func requestToStop(of process: Attempt, before next: Stamp?) -> Stamp? {
    let requests = record.requestsToStop
    let count = requests.partitioningIndex { !$0.precedes(nextStart: next) }
    guard let request = requests[..<count].last, !process.starts(after: request) else { return nil }
    return request
  }

  private func isRequested(_ stop: Stamp) -> Bool { record.stopRequests[stop.position] != nil }

  /// Whether a stop closely follows a disk failure and was not requested, so that only Raft stopped.
  ///
  /// An excerpt without the start of the process cannot show that its groups stop apart from it.
  private func followsDiskFailure(_ stop: Stamp, of process: Attempt) -> Bool {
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
  private func hasNeverListened(_ process: Attempt) -> Bool {
    guard let begin = process.start?.time else { return false }
    let follows = !attempts.isEmpty && record.segments.last?.leader != nil
    let outlivesStartup = (process.serving?.time ?? begin) - begin > Thresholds.startup * 2
    guard follows || outlivesStartup && record.segments.last?.isCampaigning == true else { return false }
    let reports = peers.about(record.server, from: begin, until: nil)
    let refusals = reports.filter { $0.failure.symptom == .refused }
    let started = begin + Thresholds.startup * 2
    return refusals.contains { $0.begin <= started && (follows || $0.last.time.isAfter(started)) }
      && !reports.contains { $0.failure.symptom == .closed && $0.begin > begin }
  }

  /// Whether peers failed to reach a process only while it may not have been listening yet.
  private func isOnlyRefusedAtStart(_ process: Attempt) -> Bool {
    guard let begin = (process.start ?? record.first.map(sighting))?.time else { return false }
    return peers.about(record.server, from: begin + Thresholds.startup, until: nil).isEmpty
  }

  private mutating func restart(
    _ earlier: Attempt, at start: Stamp, place: Int, _ recovered: Observation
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
      earlierEnd: before == nil ? nil : attempts.last?.manner,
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
