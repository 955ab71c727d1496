import TraceCore

/// Snapshots: they cover only committed entries, and are installed only from a leader.
///
/// Raft §7 and Figure 13.
extension Step {
  private static let receivedSnapshotMaximum = 16

  /// Takes in a snapshot that a leader has sent; the leader's log supplies a term that the message lacks.
  func expect(_ sent: Snapshot, from leader: ShownLog?) {
    var snapshot = sent
    snapshot.lastIncludedTerm = sent.lastIncludedTerm.or(
      Observed(leader?.knownTerm(at: sent.lastIncludedIndex)))
    process.pendingSnapshot = snapshot
    process.restore(through: sent.lastIncludedIndex)
    process.receivedSnapshots.removeAll { $0.lastIncludedIndex == sent.lastIncludedIndex }
    process.receivedSnapshots =
      process.receivedSnapshots.suffix(Self.receivedSnapshotMaximum - 1) + [snapshot]
  }

  /// Lets an earlier snapshot explain a line that shows it to be installed.
  func resumeSnapshot() {
    var index = kinds.showsLogs ? nil : state.snapshotIndex.value ?? state.commitIndex.value
    if case .snapshotInstalled(let snapshot) = event.kind { index = snapshot.lastIncludedIndex }
    guard let k = process.receivedSnapshots.firstIndex(where: { $0.lastIncludedIndex == index }) else {
      return
    }
    let snapshot = process.receivedSnapshots.remove(at: k)
    guard process.pendingSnapshot != snapshot else { return }
    process.pendingSnapshot = snapshot
    process.lateSnapshotIndex = max(process.lateSnapshotIndex, snapshot.lastIncludedIndex)
    // If no event marks the installation, it may have preceded the last request.
    guard !kinds.showsLogs else { return }
    process.hasUnknownEffect = true
    server.following.acceptable.reach = server.following.reach
    server.following.acceptable.leaderCommit = server.following.leaderCommit
  }

  func take(_ snapshot: Snapshot) {
    if currentCommit == nil, let commit = writtenCommit, snapshot.lastIncludedIndex > commit {
      let miss = missOfUncommitted(snapshot.lastIncludedIndex, commit)
      recordAsWritten(finding(.tookSnapshot(snapshot), miss, because: [commitLine]))
    }
    guard process.isExact else { return }
    process.snapshotFloor = max(process.snapshotFloor, snapshot.lastIncludedIndex)
    tested()
    checkOwn(snapshot, .tookSnapshot(snapshot))
  }

  /// A snapshot that a server takes or sends ends with a committed entry of its log.
  func checkOwn(_ snapshot: Snapshot, _ shown: Statement) {
    let index = snapshot.lastIncludedIndex
    if let commit = currentCommit, index > max(commit, process.restoredIndex) {
      return refute(shown, missOfUncommitted(index, commit), because: commitLine)
    }
    guard kinds.showsLogs || event.message != nil, let term = snapshot.lastIncludedTerm.value,
      process.log.contains(term, at: index) == false
    else { return }
    let miss = NearMiss(
      of: .snapshotIsOwn, expected: process.log.knownTerm(at: index).map { .term($0) }, found: .term(term))
    refute(shown, miss, because: process.lines.log)
  }

  private func missOfUncommitted(_ index: LogIndex, _ commit: LogIndex) -> NearMiss {
    NearMiss(of: .snapshotIsCommitted, expected: .index(commit), found: .index(index))
  }

  /// The snapshot in a state covers only entries that the server can know to be committed.
  func checkShownSnapshot(_ term: Term) {
    guard let index = state.snapshotIndex.value, let commit = state.commitIndex.value, index > commit,
      index > ownCommit, !mayHaveLearned(index), index != process.shown?.value.snapshotIndex.value
    else { return }
    recordUnlessAlone(finding(.commitIs(commit), missOfUncommitted(index, commit)), in: term)
  }

  func install(_ snapshot: Snapshot) {
    let index = snapshot.lastIncludedIndex
    let shown = Statement.installedSnapshot(snapshot)
    server.hasOwnLogLines = true
    process.restore(through: index)
    checkOrder(ofSnapshot: index, event.witness(shown))
    guard process.isExact else { return }
    tested()
    let sent = process.pendingSnapshot?.lastIncludedIndex
    let floor = max(process.commitFloor, process.snapshotFloor)
    let showsRequest = dialect.showsMessages && !process.mayFollowUnseenCause && !server.mayHaveUnseenRequest
    if showsRequest, implied.term != nil, sent != index {
      refute(
        shown, NearMiss(of: .installIsExplained, expected: sent.map { .index($0) }, found: .index(index)),
        because: causeWitness)
    } else if index < floor {
      refute(shown, missOfFall(from: floor, to: index), because: commitLine, causeWitness)
    }
    process.snapshotFloor = max(process.snapshotFloor, index)
    replaceLog(by: index, snapshot.lastIncludedTerm.value)
    guard !isAfter else { return }
    process.commitIndex = nil
    process.applied.current = nil
  }

  /// Keeps the entries after a snapshot if the log agrees with it, and discards them otherwise.
  private func replaceLog(by index: LogIndex, _ term: Term?) {
    switch process.log.contains(term, at: index) {
    case true?: break
    case false?: process.log = ShownLog(last: index, term: term)
    case nil:
      let end = isAfter ? state.lastHeldIndex : nil
      process.log = end.map { ShownLog(last: $0, term: state.lastLogTerm.value) } ?? ShownLog()
      process.log.learn(term, at: index)
    }
  }

  /// The failed requirement if a log that agrees with a snapshot loses the entries after it.
  func missOfDiscarding(through last: LogIndex, for snapshot: Snapshot) -> NearMiss? {
    let index = snapshot.lastIncludedIndex
    guard index < last, process.log.contains(snapshot.lastIncludedTerm.value, at: index) == true else {
      return nil
    }
    return NearMiss(of: .installKeepsWhatFollows, expected: .index(last), found: .index(index))
  }

  /// The leader's snapshot, if a log ends with it but shows another term.
  ///
  /// - Parameter isCommitted: whether the line shows that the last entry is committed, and so cannot be an older one.
  func contradictedSnapshot(by last: LogPosition, isCommitted: Bool) -> (last: LogPosition, witness: Witness)?
  {
    guard let sent = server.sentSnapshot?.last, last.index == sent.index else { return nil }
    tested()
    guard last.term != sent.term else { return nil }
    return isCommitted || last.term == .zero || !mayHaveHeld(last) ? server.sentSnapshot : nil
  }

  func refuseSnapshotTerm(_ last: LogPosition, _ shown: Statement) {
    guard let snapshot = server.sentSnapshot.take() else { return }
    let miss = NearMiss(of: .installKeepsTerm, expected: .position(snapshot.last), found: .position(last))
    record(finding(shown, miss).triggered(by: snapshot.witness))
  }
}
