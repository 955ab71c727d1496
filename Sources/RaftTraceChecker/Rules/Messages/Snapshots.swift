/// Snapshots: they cover only committed entries, and are installed only from a leader.
///
/// Raft §7 and Figure 13.
struct Snapshots: StepReader {
  private static let receivedSnapshotMaximum = 16

  let step: ReplayedStep
  private var knownCommits: KnownCommits { KnownCommits(step: step) }

  /// Takes in a snapshot that a leader has sent; the leader's log supplies a term that the message lacks.
  func expect(_ sent: Snapshot, from leader: ShownLog?) {
    var snapshot = sent
    snapshot.lastIncludedTerm = sent.lastIncludedTerm.or(
      Observed(leader?.knownTerm(at: sent.lastIncludedIndex)))
    process.handling.pendingSnapshot = snapshot
    process.ownSnapshots.restore(through: sent.lastIncludedIndex)
    process.ownSnapshots.received.removeAll { $0.lastIncludedIndex == sent.lastIncludedIndex }
    process.ownSnapshots.received =
      process.ownSnapshots.received.suffix(Self.receivedSnapshotMaximum - 1) + [snapshot]
  }

  /// Lets an earlier snapshot explain a line that shows it to be installed.
  func resumeSnapshot() {
    var index = kinds.showsLogs ? nil : state.snapshotIndex.value ?? state.commitIndex.value
    if case .snapshotInstalled(let snapshot) = event.kind { index = snapshot.lastIncludedIndex }
    guard let k = process.ownSnapshots.received.firstIndex(where: { $0.lastIncludedIndex == index }) else {
      return
    }
    let snapshot = process.ownSnapshots.received.remove(at: k)
    guard process.handling.pendingSnapshot != snapshot else { return }
    process.handling.pendingSnapshot = snapshot
    process.ownSnapshots.lateIndex = max(process.ownSnapshots.lateIndex, snapshot.lastIncludedIndex)
    // If no event marks the installation, it may have preceded the last request.
    guard !kinds.showsLogs else { return }
    process.handling.hasUnknownEffect = true
    lasting.following.acceptable.reach = lasting.following.reach
    lasting.following.acceptable.leaderCommit = lasting.following.leaderCommit
  }

  func take(_ snapshot: Snapshot) {
    if knownCommits.atEvent == nil, let commit = knownCommits.written, snapshot.lastIncludedIndex > commit {
      let miss = missOfUncommitted(snapshot.lastIncludedIndex, commit)
      recorder.recordAsWritten(recorder.finding(.tookSnapshot(snapshot), miss, because: [knownCommits.line]))
    }
    guard followsEachStep else { return }
    process.ownSnapshots.floor = max(process.ownSnapshots.floor, snapshot.lastIncludedIndex)
    recorder.tested()
    checkOwn(snapshot, .tookSnapshot(snapshot))
  }

  /// A snapshot that a server takes or sends ends with a committed entry of its log.
  func checkOwn(_ snapshot: Snapshot, _ shown: Statement) {
    let index = snapshot.lastIncludedIndex
    if let commit = knownCommits.atEvent, index > max(commit, process.ownSnapshots.restoredIndex) {
      return recorder.refute(shown, missOfUncommitted(index, commit), because: knownCommits.line)
    }
    guard kinds.showsLogs || event.message != nil, let term = snapshot.lastIncludedTerm.value,
      process.ownLog.contains(term, at: index) == false
    else { return }
    let miss = Values.breaks(
      .snapshotIsOwn, expected: process.ownLog.knownTerm(at: index).map { .term($0) }, found: .term(term))
    recorder.refute(shown, miss, because: process.lastLines.log)
  }

  private func missOfUncommitted(_ index: LogIndex, _ commit: LogIndex) -> Values {
    Values.breaks(.snapshotIsCommitted, expected: .index(commit), found: .index(index))
  }

  /// The snapshot in a state covers only entries that the server can know to be committed.
  func checkShownSnapshot(_ term: Term) {
    guard let index = state.snapshotIndex.value, let commit = state.commitIndex.value, index > commit,
      index > knownCommits.asLeader, !knownCommits.mayHaveLearned(index),
      index != process.previousState?.value.snapshotIndex.value
    else { return }
    recorder.recordUnlessAlone(
      recorder.finding(.commitIs(commit), missOfUncommitted(index, commit)), in: term)
  }

  func install(_ snapshot: Snapshot) {
    let index = snapshot.lastIncludedIndex
    let shown = Statement.installedSnapshot(snapshot)
    lasting.logHistory.hasOwnLines = true
    process.ownSnapshots.restore(through: index)
    Applying(step: step).checkOrder(ofSnapshot: index, event.witness(shown))
    guard followsEachStep else { return }
    recorder.tested()
    let sent = process.handling.pendingSnapshot?.lastIncludedIndex
    let floor = max(process.commitState.floor, process.ownSnapshots.floor)
    let showsRequest =
      dialect.showsMessages && !process.handling.mayFollowUnseenCause
      && !lasting.recording.mayHaveUnseenRequest
    if showsRequest, implied.term != nil, sent != index {
      recorder.refute(
        shown, Values.breaks(.installIsExplained, expected: sent.map { .index($0) }, found: .index(index)),
        because: process.handling.receipt)
    } else if index < floor {
      recorder.refute(
        shown, CommitIndex.missOfFall(from: floor, to: index), because: knownCommits.line,
        process.handling.receipt)
    }
    process.ownSnapshots.floor = max(process.ownSnapshots.floor, index)
    replaceLog(by: index, snapshot.lastIncludedTerm.value)
    guard !isAfter else { return }
    process.commitState.index = nil
    process.appliedEntries.current = nil
  }

  /// Keeps the entries after a snapshot if the log agrees with it, and discards them otherwise.
  private func replaceLog(by index: LogIndex, _ term: Term?) {
    switch process.ownLog.contains(term, at: index) {
    case true?: break
    case false?: process.ownLog = ShownLog(last: index, term: term)
    case nil:
      let end = isAfter ? state.lastHeldIndex : nil
      process.ownLog = end.map { ShownLog(last: $0, term: state.lastLogTerm.value) } ?? ShownLog()
      process.ownLog.learn(term, at: index)
    }
  }

  /// The failed requirement if a log that agrees with a snapshot loses the entries after it.
  func missOfDiscarding(through last: LogIndex, for snapshot: Snapshot) -> Values? {
    let index = snapshot.lastIncludedIndex
    guard index < last, process.ownLog.contains(snapshot.lastIncludedTerm.value, at: index) == true else {
      return nil
    }
    return Values.breaks(.installKeepsWhatFollows, expected: .index(last), found: .index(index))
  }

  /// The leader's snapshot, if a log ends with it but shows another term.
  ///
  /// - Parameter isCommitted: whether the line shows that the last entry is committed, and so cannot be an older one.
  func contradictedSnapshot(by last: LogPosition, isCommitted: Bool) -> (last: LogPosition, witness: Witness)?
  {
    guard let sent = lasting.logHistory.sentSnapshot?.last, last.index == sent.index else { return nil }
    recorder.tested()
    guard last.term != sent.term else { return nil }
    return isCommitted || last.term == .zero || !PossibleEntries(step: step).mayHaveHeld(last)
      ? lasting.logHistory.sentSnapshot : nil
  }

  func refuseSnapshotTerm(_ last: LogPosition, _ shown: Statement) {
    guard let snapshot = lasting.logHistory.sentSnapshot.take() else { return }
    let miss = Values.breaks(.installKeepsTerm, expected: .position(snapshot.last), found: .position(last))
    recorder.record(recorder.finding(shown, miss).triggered(by: snapshot.witness))
  }
}
