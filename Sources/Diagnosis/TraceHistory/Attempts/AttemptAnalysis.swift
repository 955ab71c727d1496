import LoggedErrors
import TraceEvents

/// Divides one server's lines into its attempts, and finds how each ended and what the next one recovered.
///
/// It takes the server's starts, stops and crashes in order. At each start it finishes the attempt before: `LastWords` ends that at
/// a fatal error, or else `UnloggedEnd` infers an end. `RestartFacts` then compares the states. `GroupEvidence` keeps both lists, and
/// the rule `ProcessEnded` turns the attempts into downtimes. `AttemptTests` and `AttemptReportTests` test it.
struct AttemptAnalysis {
  private let evidence: AttemptEvidence
  private let lastWords: LastWords
  private(set) var attempts: [Attempt] = []
  /// The restarts, each after the losses of state that it shows.
  private(set) var restarts: [any Fact] = []

  /// The attempt whose end has not been decided yet.
  private var current = Attempt()
  /// Whether the last stop was caused by the server's removal from the group.
  private var hasLeft = false

  /// - Parameter lastLine: the server's last line in any group.
  init(
    _ record: ServerRecord, lastLine: Stamp?, exits: [ProcessExit], lines: ProcessLines,
    _ clock: CommonClock, _ peers: PeerReports
  ) {
    evidence = AttemptEvidence(record, exits: exits, lines: lines, clock, peers)
    lastWords = LastWords(evidence)
    // The first of several milestones that report the same start.
    var twin: Int?
    for i in record.milestones.indices {
      let stamp = record.milestones[i].stamp
      switch record.milestones[i].kind {
      case .start where record.memberRestarts.contains(stamp.position):
        current = Attempt(start: current.start)
      case .start(let recovered):
        let first = twin ?? i
        let isReportedAgain = record.hasDuplicateStart(i) && !lastWords.hasFatalError(afterMilestone: i)
        twin = isReportedAgain ? first : nil
        if !isReportedAgain { start(at: record.milestones[first].stamp, place: i, recovered) }
      case .stop: stop(at: stamp)
      case .crash: crash(at: stamp)
      default: break
      }
    }
    // A removed server may stop Raft and keep running.
    guard !hasLeft else {
      attempts.append(Attempt(start: current.start, serving: current.serving))
      return
    }
    finishCurrent(lastRaftLine: record.last, alive: lastLine ?? record.segments.last?.lastAlive, next: nil)
    markFailedRestarts()
  }

  // MARK: - Milestones

  /// - Parameter place: the index of the start's last milestone.
  private mutating func start(at start: Stamp, place: Int, _ recovered: Observation) {
    if start != evidence.record.first {
      let restart = RestartFacts(evidence, start: start, place: place)
      finishCurrent(lastRaftLine: restart.before?.last, alive: restart.lastLineAlive, next: start)
      restarts += restart.facts(recovered: recovered, earlierEnd: attempts.last?.manner)
    }
    current = Attempt(start: evidence.sighting(start))
    hasLeft = false
  }

  private mutating func stop(at stop: Stamp) {
    // A process that fails to start cleans up with the same lines as one that shuts down.
    if !evidence.isRequested(stop), evidence.nextLaunch(after: current, before: stop) != nil { return }
    let isRunning = current.manner == nil
    if isRunning, endsOnlyRaft(stop) {
      if current.raftStopped == nil { current.raftStopped = evidence.sighting(stop) }
      return
    }
    guard isRunning || hasLeft else { return }
    hasLeft = followsRemoval(stop)
    current.manner = .shutdown
    current.ended = evidence.sighting(stop)
    current.serving = evidence.sighting(evidence.record.stopRequests[stop.position] ?? stop)
  }

  private mutating func crash(at crash: Stamp) {
    guard current.manner == nil else { return }
    current.manner = .killed
    current.serving = evidence.sighting(crash)
    current.ended = evidence.sighting(crash)
  }

  /// Whether a stop is also a panic, or closely follows a disk failure and was not requested.
  private func endsOnlyRaft(_ stop: Stamp) -> Bool {
    if evidence.record.panics.contains(where: { $0.first == stop }) { return true }
    // An excerpt without the start of the process cannot show that its groups stop apart from it.
    let mayOutliveRaft = evidence.record.logsProcessesApart || current.start == nil
    guard mayOutliveRaft, !evidence.isRequested(stop) else { return false }
    return evidence.record.signs.contains { report in
      guard report.trouble == .diskFailed, !stop.isBeforeInLog(report.first) else { return false }
      return !report.last.duration(to: stop).isAtLeast(Thresholds.shutdown)
    }
  }

  /// Whether a stop is the effect of the server's removal, and nothing asked its process to end.
  private func followsRemoval(_ stop: Stamp) -> Bool {
    guard !evidence.isRequested(stop) else { return false }
    return evidence.record.votelessReports.contains { report in
      let isAboutItself = report.peer == nil
      guard isAboutItself, !stop.isBeforeInLog(report.first) else { return false }
      return report.first.duration(to: stop).isUnder(Thresholds.step)
    }
  }

  // MARK: - The end of an attempt

  /// Adds the current process with its end, and then those that failed before they could start Raft.
  ///
  /// - Parameters:
  ///   - alive: the last line that shows the process running.
  ///   - next: the next start of Raft.
  private mutating func finishCurrent(lastRaftLine: Stamp?, alive: Stamp?, next: Stamp?) {
    var process = current
    process.ready = readyLine(of: process, before: next).map(evidence.sighting)
    var failures = lastWords.failures(since: process, lastRaftLine: lastRaftLine, next: next)
    // The last event of a process may be one that preceded its start line.
    let lines: [Stamp?] = [process.start?.stamp, lastRaftLine ?? alive]
    let lastLine = lines.compactMap { $0 }.max { $0.isBeforeInLog($1) }
    let exit = lastLine.flatMap { evidence.loggedExit(ofProcessAt: $0, before: next) }

    if let own = failures.firstIndex(where: \.isFatal), lastWords.ends(process, failures[own...], exit: exit)
    {
      lastWords.end(&process, at: failures[own], isFirst: attempts.isEmpty, next: next)
      failures.removeFirst(own + 1)
    } else if process.manner == nil {
      let end = UnloggedEnd(evidence: evidence, exit: exit, next: next, isFirst: attempts.isEmpty)
      end.infer(of: &process, alive: alive, before: failures.first)
    }
    // A running server survives the rejection of a setting that it reloads.
    let later = failures.drop { !$0.isFatal && !process.hasEnded(before: $0.main.stamp) }
    if isFirstOfLoop(process, before: later.first) { process.isFailedStart = true }
    attempts.append(process)
    for failure in later {
      attempts.append(lastWords.failedStart(failure, after: attempts[attempts.count - 1]))
    }
  }

  /// The first process of a log may have done nothing but fail as the later ones do.
  private func isFirstOfLoop(_ process: Attempt, before next: Attempt.Failure?) -> Bool {
    guard process.start == nil, process.ready == nil, evidence.lines.hasRoutineLines else { return false }
    guard let own = process.failure, let next else { return false }
    return next.hasSameWords(as: own)
  }

  /// The first line that shows a process ready to serve, with a leader, or campaigning.
  private func readyLine(of process: Attempt, before next: Stamp?) -> Stamp? {
    let marks = evidence.lines.readiness
    let announced = marks[marks.partitioningIndex { !process.starts(after: $0) }...].first
    let first = process.start.flatMap { evidence.record.firstSegment(at: $0.stamp.position) } ?? 0
    let segments = evidence.record.segments[first...].lazy.prefix { $0.begin.precedes(nextStart: next) }
    let working = segments.first { segment in
      guard segment.isUp, !process.starts(after: segment.begin) else { return false }
      return segment.leader != nil || segment.isCampaigning
    }
    let candidates = [announced, working?.begin].compactMap { $0 }
    return candidates.filter { $0.precedes(nextStart: next) }.min { $0.isBeforeInLog($1) }
  }

  private mutating func markFailedRestarts() {
    let failed = Set(attempts.filter(\.isFailedStart).compactMap(\.start?.stamp.position))
    for i in restarts.indices where !failed.isEmpty {
      guard var restart = restarts[i] as? ServerRestart, failed.contains(restart.lines[0]) else { continue }
      restart.hasFailed = true
      restarts[i] = restart
    }
  }
}

extension Attempt {
  /// Whether it had ended when a line was logged.
  fileprivate func hasEnded(before line: Stamp) -> Bool {
    guard manner != nil, let ended else { return false }
    guard endedSilently else { return failure != nil || ended.stamp.isBeforeInLog(line) }
    // Nothing orders a line without a time and the end that only peers or the next start show.
    guard line.position.time != nil else { return true }
    return !line.time.value.isBefore(ended.time ?? .distantFuture)
  }
}

extension ServerRecord {
  /// Whether the server's next line, within a second, reports the same start once more.
  ///
  /// One start can yield two events: one for a new process ID, and one for the startup message.
  fileprivate func hasDuplicateStart(_ place: Int) -> Bool {
    guard place + 1 < milestones.count, case .start(let state) = milestones[place + 1].kind else {
      return false
    }
    let start = milestones[place].stamp
    let next = milestones[place + 1].stamp
    let statesRecovery = state.currentTerm.isKnown || state.lastLogIndex.isKnown
    guard !statesRecovery, !memberRestarts.contains(next.position) else { return false }

    guard let first = firstSegment(at: start.position) else { return false }
    let candidates = segments[first...].prefix { $0.firstMilestone <= place }
    guard let segment = candidates.first(where: { $0.firstMilestone == place && $0.begin == start }) else {
      return false
    }
    let hasNoLineBetween = segment.last == start && segment.end == next
    return hasNoLineBetween && start.duration(to: next).isUnder(Thresholds.step)
  }
}
