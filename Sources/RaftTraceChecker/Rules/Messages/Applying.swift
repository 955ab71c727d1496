/// A server applies committed entries, each once and in the order of the log.
///
/// Raft §5.3, §7 and Figure 2 (All Servers).
///
/// It judges one process by its own lines. `SkippedCommands` and `DivergentCommands` compare it with its peers, and must see an entry
/// before `appliedEntries` advances to it.
struct Applying: StepReader {
  private typealias Line = AppliedEntries.Line

  let step: ReplayedStep
  private var knownCommits: KnownCommits { KnownCommits(step: step) }

  func apply(_ entry: LogEntry) {
    let line = (index: entry.index, witness: event.witness(.applied(entry)))
    if entry.payload.isKnown, needs.grants(.exactCommands) { compareWithPeers(entry, at: line) }
    checkFollowsCommit(line)
    checkOrder(of: line)
    if followsEachStep { process.appliedEntries.current = entry.index }
  }

  private func compareWithPeers(_ entry: LogEntry, at line: Line) {
    SkippedCommands(step: step).noteSkip(before: line)
    guard lasting.recording.showsEachPromise(dialect) || needs.suggests(.everyChange) else { return }
    SkippedCommands(step: step).checkNoPeerSkipped(line)
    DivergentCommands(step: step).compare(entry, line.witness)
  }

  // MARK: - In order

  private func missOfOrder(_ index: LogIndex, expected: LogIndex) -> Values {
    Values.breaks(.appliedInOrder, expected: .index(expected), found: .index(index))
  }

  private func findingOfOrder(_ line: Line, after last: Line?) -> PendingRefutation {
    let miss = missOfOrder(line.index, expected: (last?.index ?? .zero).next)
    return recorder.finding(line.witness.statement, miss, because: [last?.witness])
  }

  /// An outdated snapshot that no entry follows is a deviation.
  func checkOrder(ofSnapshot index: LogIndex, _ witness: Witness) {
    guard let last = process.appliedEntries.own, index < last.index else {
      return advance(toSnapshot: (index, witness))
    }
    process.appliedEntries.outdatedSnapshot = witness
    guard lasting.recording.hasEveryMessage, !isComplete else { return }
    let miss = missOfOrder(index, expected: last.index)
    recorder.refute(witness.statement, miss, as: .inDoubt, because: last.witness)
  }

  private func advance(toSnapshot line: Line) {
    if process.appliedEntries.overtaken == nil {
      process.appliedEntries.overtaken = (process.appliedEntries.own?.index ?? .zero).next
    }
    let mayBeStray = process.appliedEntries.strays?.contains(line.index) == true
    process.appliedEntries.advance(to: line, isOwn: !mayBeStray)
  }

  private func checkOrder(of line: Line) {
    let earlier = process.appliedEntries
    // A killed process may still apply entries after the next start, as it does with entry 3 in correct-killed-instance-applies:
    //
    //     {"event":"start","server":"n2"}
    //     {"event":"applied","server":"n2","index":3}
    //     {"event":"applied","server":"n2","index":1}
    let isOwn = !process.appliedEntries.takeStray(line.index)
    // A handler may record a snapshot while the state machine is still working on the entries before it (snapshot-overtakes-applier):
    //
    //     {"event":"applied","server":"n3","index":2}
    //     {"event":"snapshotInstalled","server":"n3","index":10}
    //     {"event":"applied","server":"n3","index":3}
    let isOvertaken = line.index == earlier.overtaken && line.index <= earlier.own?.index ?? .zero
    if isOwn { process.appliedEntries.overtaken = isOvertaken ? line.index.next : nil }
    let movesOwn = isOwn && !isOvertaken
    process.appliedEntries.advance(to: line, isOwn: movesOwn)

    guard lasting.recording.showsEachPromise(dialect) else {
      if needs.suggests(.everyChange), movesOwn { doubtStepBack(to: line, after: earlier) }
      return
    }
    noteSuspect(line, after: earlier)
    checkFollowsLastApplied(line, earlier.current)
    if isOwn { checkNoStepBack(to: line, after: earlier, isOvertaken: isOvertaken) }
  }

  /// If lines may be missing, a restart without a line would explain an index that falls.
  private func doubtStepBack(to line: Line, after earlier: AppliedEntries) {
    guard let last = earlier.own, line.index <= last.index, !earlier.hasGoneBack else { return }
    process.appliedEntries.hasGoneBack = line.index < last.index
    recorder.record(findingOfOrder(line, after: last).provided(.inDoubt(.everyRestart)))
  }

  /// Keeps a step to any entry but the next as a suspect, which alone proves nothing.
  private func noteSuspect(_ line: Line, after earlier: AppliedEntries) {
    // A restarted service may begin from its own snapshot.
    let mayHaveRestarted = lasting.recording.restart != nil || lasting.recording.followsGap
    if earlier.last == nil, mayHaveRestarted { return }
    guard line.index != (earlier.last?.index ?? .zero).next else { return }
    recorder.findings.suspects[.appliedInOrder] = findingOfOrder(line, after: earlier.last).refutation
  }

  /// A service may skip no-op entries, so a gap is wrong only against a shown `lastApplied`.
  private func checkFollowsLastApplied(_ line: Line, _ lastApplied: LogIndex?) {
    guard let lastApplied else { return }
    recorder.tested()
    let leavesGap = line.index > lastApplied.next && kinds.showsLogs
    guard line.index < lastApplied || leavesGap else { return }
    recorder.refute(line.witness.statement, missOfOrder(line.index, expected: lastApplied.next))
  }

  private func checkNoStepBack(to line: Line, after earlier: AppliedEntries, isOvertaken: Bool) {
    guard let last = earlier.own else { return }
    recorder.tested(.appliedInOrder)
    let index = line.index
    guard index <= last.index, !earlier.hasGoneBack else { return }
    // Outside a trace of every step, the service may have ignored an index that is repeated at once (applied-twice):
    //
    //     {"event":"applied","server":"n2","index":2}
    //     {"event":"applied","server":"n2","index":2}
    let isRepetition = index == last.index && earlier.outdatedSnapshot == nil && !isComplete
    if isOvertaken || isRepetition {
      let miss = missOfOrder(index, expected: last.index.next)
      return recorder.refute(line.witness.statement, miss, as: .inDoubt, because: last.witness)
    }
    process.appliedEntries.hasGoneBack = !isComplete
    let request = earlier.outdatedRequest.flatMap { $0.index.next == index ? $0.witness : nil }
    let found = findingOfOrder(line, after: last).triggered(by: earlier.outdatedSnapshot ?? request)
    recorder.record(found.violating(.appliedOutOfOrder(event.server, index, after: last.index)))
  }

  /// Checks that `lastApplied` never decreases, and rises only with an `applied` event if the trace has those.
  func settleApplied() {
    if isContinued, !state.lastApplied.isKnown { return }
    let before = process.appliedEntries.current
    process.appliedEntries.current = state.lastApplied.value
    guard let before, let applied = state.lastApplied.value else { return }
    let recordsEachApply = kinds.showsApplied && kinds.showsLogs
    let risesUnrecorded = applied > before && recordsEachApply && event.name != .snapshotInstalled
    let falls = applied < before && !isState
    guard falls || risesUnrecorded else { return }
    recorder.refute(.appliedThrough(applied), missOfOrder(applied, expected: before))
  }

  // MARK: - Within the commit index

  private func missOfEarly(_ applied: LogIndex, _ commit: LogIndex) -> Values {
    Values.breaks(.appliedWithinCommit, expected: .index(commit), found: .index(applied))
  }

  /// Compares an entry with the last line of a commit, if the process has written these lines in that order so far.
  private func checkFollowsCommit(_ line: Line) {
    if let commit = knownCommits.written, line.index > commit, process.appliedEntries.followsCommit {
      let values = Values.appliedBeyondCommit(event.server, lastApplied: line.index, commitIndex: commit)
      let miss = missOfEarly(line.index, commit)
      let found = recorder.finding(line.witness.statement, miss, because: [knownCommits.line])
      recorder.recordAsWritten(found.violating(values))
    }
    process.appliedEntries.followsCommit = line.index <= knownCommits.written ?? .zero
  }

  /// Compares what the process has applied with a commit index that it shows then or later.
  ///
  /// A persistent state machine or a snapshot may be ahead of a commit index that restarts at 0 (dissertation §3.8).
  func checkAppliedWithinCommit() {
    if case .messageReceived(let message) = event.kind,
      case .installSnapshotRequest(let request) = message.body
    {
      process.ownSnapshots.restore(through: request.snapshot.lastIncludedIndex)
    }
    if let applied = state.lastApplied.value { note(lastApplied: applied) }
    if let commit = event.shownCommit, let highest = process.appliedEntries.highest {
      check(highest, within: commit)
    }
    // The entry of an `applied` event is compared only with the commit indices of later lines.
    if case .applied(let entry) = event.kind, entry.index > highestApplied {
      process.appliedEntries.highest = process.appliedEntries.last
    }
  }

  private var highestApplied: LogIndex { process.appliedEntries.highest?.index ?? .zero }

  private func note(lastApplied applied: LogIndex) {
    let mayBeRecovered = !process.appliedEntries.isShown && process.appliedEntries.last == nil
    if mayBeRecovered { process.ownSnapshots.restore(through: applied) }
    process.appliedEntries.isShown = true
    guard applied > max(process.ownSnapshots.restoredIndex, highestApplied) else { return }
    process.appliedEntries.highest = (applied, event.witness(.appliedThrough(applied)))
  }

  private func check(_ applied: Line, within commit: LogIndex) {
    recorder.credit(.appliedWithinCommit)
    guard applied.index > commit else { return }
    let wasCommitted = applied.index <= carried.after.highestCommit?.value ?? .zero
    let shown = state.lastApplied.value ?? .zero
    // After a commit index has fallen, only a line that still shows the applied index contradicts it.
    guard !wasCommitted || shown > commit else { return }
    recorder.violate(
      .appliedBeyondCommit(event.server, lastApplied: applied.index, commitIndex: commit),
      by: applied.witness,
      event.witness(ofCommit: commit), blaming: wasCommitted ? nil : applied.witness.position)
    guard followsEachStep, shown > commit else { return }
    recorder.refute(.appliedThrough(shown), missOfEarly(shown, commit), because: knownCommits.line)
  }
}
