import LoggedErrors
import TraceEvents

/// Decides which process wrote each error: the one that had started Raft, a later one that failed before it could, or neither.
///
///     {"level":"info",…,"msg":"closed etcd server",…}
///     flag provided but not defined: -quota-backend-byte
///
/// Here the error belongs to a failed start after a shutdown. It takes the panics that a mapping reads and the `FailureLine`s that the
/// table of causes finds, and gives `AttemptAnalysis` the failures between two starts. `AttemptTests` and `AttemptReportTests` test it.
struct LastWords {
  private let evidence: AttemptEvidence
  /// The panics and the other lines with which a process may have ended, in order.
  private let lines: [FailureLine]

  init(_ evidence: AttemptEvidence) {
    self.evidence = evidence
    // A line that is both a panic and a stop ends only Raft.
    let stops = evidence.record.milestones.lazy.filter { if case .stop = $0.kind { true } else { false } }
    let stopLines = Set(stops.map(\.stamp.position))
    let all = Self.joined(evidence.record.panics.map(\.first), evidence.lines.failures)
    lines = Self.placedAfterStarts(all.filter { !stopLines.contains($0.stamp.position) }, of: evidence.record)
  }

  // MARK: - The lines

  /// One list for the panics that a mapping reads and the lines that the table of causes finds, which are often the same.
  private static func joined(_ panics: [Stamp], _ errors: [FailureLine]) -> [FailureLine] {
    guard !errors.isEmpty else { return panics.map { FailureLine(stamp: $0, isPanic: true) } }
    var all = Dictionary(errors.map { (LineKey($0.stamp.position), $0) }) { first, _ in first }
    let counted = errors.filter { $0.omitted != nil }
    for panic in panics {
      let key = LineKey(panic.position)
      let known = all[key] ?? counted.first { $0.omits(panic.position) }?.alone
      var line = known ?? FailureLine(stamp: panic)
      line.stamp = panic
      line.isFatal = true
      line.isPanic = true
      all[key] = line
    }
    // The first sort makes the order of a dictionary's values deterministic.
    let byPosition = all.values.sorted { $0.stamp.position < $1.stamp.position }
    return byPosition.sorted { $0.stamp.isBeforeInLog($1.stamp) }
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
        let isRepeatedInLog = next.hasOwnTime && start.duration(to: next.stamp).isAtMost(Thresholds.step)
        if isRepeatedInLog { return nil }
      }
      guard line.precedes(buffered: start.position) else { return line }
      line.earlierPosition = line.position
      line.stamp = start
      return line
    }
  }

  /// Whether a fatal error lies between a milestone and the next one, which must exist.
  func hasFatalError(afterMilestone place: Int) -> Bool {
    let milestone = evidence.record.milestones[place].stamp
    let next = evidence.record.milestones[place + 1].stamp
    let later = lines[lines.partitioningIndex { !$0.stamp.isBeforeInLog(milestone) }...]
    return later.prefix { $0.stamp.isBeforeInLog(next) }.contains(where: \.isFatal)
  }

  // MARK: - The failures between two starts

  /// The last words that were logged between the start of a process and the next start of Raft.
  func failures(since process: Attempt, lastRaftLine: Stamp?, next: Stamp?) -> [Attempt.Failure] {
    let first = lines.partitioningIndex { !process.starts(after: $0.stamp) }
    let own = lines[first...].prefix { $0.stamp.precedes(nextStart: next) }
    guard let latest = own.last else { return [] }
    let isLastProcess = next == nil
    // A failed start may cause an event too, such as a stop, so only an event after all errors shows work.
    var lastWork = lastStep(of: process, before: next)
    if isLastProcess, let lastRaftLine, latest.stamp.isBeforeInLog(lastRaftLine) { lastWork = lastRaftLine }
    let unanswered = own.filter { line in
      if isLastProcess, isOfSecondInvocation(line, beside: process) { return false }
      let isPanicBeforeRestart = line.isPanic && !isLastProcess
      return !outlives(line.stamp, process, workingAt: isPanicBeforeRestart ? nil : lastWork)
    }
    let all = Attempt.Failure.all(in: unanswered) { evidence.launch(after: $0, before: $1) != nil }
    // An unknown message shows a failure only if it is printed again, or if nothing follows it.
    let counts = Dictionary(all.map { ($0.main.wording, 1) }, uniquingKeysWith: +)
    return all.filter { failure in
      guard failure.mayBeHarmless else { return true }
      if counts[failure.main.wording, default: 0] > 1 { return true }
      return isLastProcess && evidence.lines.isAtEnd(failure.main.stamp.position)
    }
  }

  /// Whether a rejected setting is printed into the log of a ready process, which then goes on logging.
  ///
  ///     flag provided but not defined: -versoin
  ///     {"level":"info","ts":"2026-11-03T14:29:35.000Z",…,"msg":"finished scheduled compaction"}
  private func isOfSecondInvocation(_ line: FailureLine, beside process: Attempt) -> Bool {
    let isRunning = process.ready != nil && process.manner == nil
    let isPrintedWithoutLogger = !line.hasOwnTime && !line.precedesBufferedLines
    guard isRunning, isPrintedWithoutLogger, line.isBeforeAnyWork else { return false }
    let isRelaunched = evidence.lines.launches.last.map(line.stamp.isBeforeInLog) == true
    return !isRelaunched && !evidence.lines.isAtEnd(line.stamp.position)
  }

  /// The last line at which a process took a step of Raft, other than those with which the next one may begin.
  private func lastStep(of process: Attempt, before next: Stamp?) -> Stamp? {
    let count = evidence.record.milestones.partitioningIndex { !$0.stamp.precedes(nextStart: next) }
    let newestFirst = evidence.record.milestones[..<count].reversed().lazy.prefix {
      !process.starts(after: $0.stamp)
    }
    let step = newestFirst.first { milestone in
      switch milestone.kind {
      case .start, .stop, .crash: false
      default: !next.flatMap(milestone.stamp.duration).isUnder(Thresholds.startup)
      }
    }
    return step?.stamp
  }

  /// Whether a process went on after an error, which was then not fatal, or that of a second process.
  private func outlives(_ error: Stamp, _ process: Attempt, workingAt line: Stamp?) -> Bool {
    let request = process.manner == .shutdown ? process.serving?.stamp : nil
    if request.flatMap(error.duration).isOver(Thresholds.shutdown) { return true }
    return line.flatMap(error.duration).isOver(Thresholds.step)
  }

  // MARK: - The process that failed

  /// Whether the first of some failures is that of a process, and not that of a later one.
  func ends(_ process: Attempt, _ failures: ArraySlice<Attempt.Failure>, exit: ProcessExit?) -> Bool {
    guard let failure = failures.first else { return false }
    let line = failure.main
    if evidence.nextLaunch(after: process, before: line.stamp) != nil { return false }
    if line.isBeforeAnyWork, process.ready != nil { return false }
    guard let end = process.ended?.stamp ?? exit?.stamp else { return true }
    if end.duration(to: line.stamp).isOver(Thresholds.step) { return false }
    guard evidence.isRequested(end), end.isBeforeInLog(line.stamp) else { return true }
    // A supervisor restarts a process within milliseconds, but a shutdown may also end in a panic.
    if failure.namesCause || line.isBeforeAnyWork { return false }
    let isRepeated = failures.dropFirst().first?.hasSameWords(as: failure) == true
    return !isRepeated
  }

  /// Ends a process at its last words, and decides whether it was a failed start.
  ///
  /// - Parameter isFirst: whether it is the first process of the log.
  func end(_ process: inout Attempt, at failure: Attempt.Failure, isFirst: Bool, next: Stamp?) {
    let panic = failure.main.stamp
    end(&process, atPanic: panic, next: next)
    process.failure = failure
    guard !evidence.record.isComplete else { return }

    var begin = process.start
    if begin == nil, isFirst, let launch = evidence.lines.launches.first, launch.isBeforeInLog(panic) {
      begin = evidence.sighting(launch)
    }
    // The time of an undated panic is that of an earlier line, so only a later sighting bounds the lifetime.
    let wasReady = process.ready != nil
    let needsLaterSighting = wasReady && !failure.main.hasOwnTime
    let end = needsLaterSighting ? process.ended : evidence.sighting(panic)
    guard let begin = begin?.time, let end = end?.time, end >= begin else { return }
    // Some programs join Raft before they open their other ports, or check their settings.
    let limit = wasReady ? Thresholds.falseStart : Thresholds.slowStart
    process.isFailedStart = end - begin <= limit
    if process.isFailedStart { process.timeToFailure = end - begin }
  }

  private func end(_ process: inout Attempt, atPanic panic: Stamp, next: Stamp?) {
    let line = evidence.sighting(panic)
    process.manner = .fatalError
    process.serving = line
    process.ended = line
    // A runtime's message has no timestamp of its own, so the end may have come later.
    if let end = evidence.endSeenByPeers(after: line, before: next) {
      process.serving = ([line] + end.earliest.asList).latest
      process.ended = end.latest
    } else if evidence.record.undatedPanics.contains(panic.position) {
      process.ended = next.map(evidence.sighting)
    }
  }

  /// A process that failed before it could start Raft.
  func failedStart(_ failure: Attempt.Failure, after previous: Attempt) -> Attempt {
    let stamp = failure.main.stamp
    var line = evidence.sighting(stamp)
    // A line without a timestamp was logged after the end of the previous process.
    if !failure.main.hasOwnTime, let end = previous.ended?.time, line.time.isBefore(end) { line.time = end }
    var attempt = Attempt(manner: .fatalError, serving: line, ended: line)
    attempt.failure = failure
    let lineOfPrevious = previous.failure?.main.stamp ?? previous.start?.stamp
    if let begin = lineOfPrevious ?? evidence.record.first {
      attempt.timeToFailure = evidence.launch(after: begin, before: stamp)?.duration(to: stamp)
    }
    // A log that was reduced to its errors does not show how long the process had worked.
    attempt.isFailedStart = evidence.lines.hasRoutineLines || failure.main.isBeforeAnyWork
    return attempt
  }
}
