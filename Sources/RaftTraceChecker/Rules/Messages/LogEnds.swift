import SafetyRules

/// Works out the change of a log from the end that a state shows, and passes it to the rules for logs.
///
/// Raft §5.3 and §7. It compares a line's last index and term with `ownLog`, the log that the earlier steps imply. Whatever may have changed
/// without a line is forgotten first, so it can raise no alarm. Afterwards `ownLog` ends where the line says, even after a finding.
final class LogEnds: EventReader {
  let current: CurrentEvent
  private let recorder: Recorder
  private let logChanges: LogChanges
  private let snapshots: Snapshots
  @ReadOnly private var implied: TrackedState
  @ReadOnly private var commitState: CommitState
  @Writable private var lastLines: LastLines
  @Writable private var handling: Handling
  @Writable @Indirect private var ownLog: ShownLog

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    logChanges = wiring.logChanges
    snapshots = wiring.snapshots
    _implied = ReadOnly(wiring.state.implied)
    _commitState = ReadOnly(wiring.state.process.commitState)
    _lastLines = Writable(wiring.state.process.lastLines)
    _handling = Writable(wiring.state.process.handling)
    _ownLog = Writable(wiring.state.process.ownLog)
  }

  func settleLog() {
    guard let shown = state.lastHeldIndex else {
      let changesLog = event.name == .entriesAppended || event.name == .logTruncated
      if !changesLog, !isContinued { loseEnd() }
      return
    }
    let term = state.lastLogTerm.value
    defer { lastLines.logEnd = Cited(state.logEnd, by: event) }
    if mayHaveChangedUnseen(toEndAt: shown) { ownLog.forget(after: commitState.floor) }
    guard let last = ownLog.last else { return ownLog.setEnd(shown, term: term) }
    recorder.tested()
    if shown == last { return settleSameEnd(shown, term) }
    guard implied.role == .leader else { return settleFollower(shown, last, term) }
    settleLeader(shown, last, term)
  }

  /// Whether the uncommitted entries may have changed since the server's last line.
  @inline(__always)
  private func mayHaveChangedUnseen(toEndAt shown: LogIndex) -> Bool {
    if handling.hasUnknownEffect { return true }
    if kinds.showsLogs { return false }
    // A follower's entries may change unseen if the trace has neither messages nor log events.
    if !dialect.showsMessages, implied.role != .leader { return true }
    // Without lines for roles and logs, the server may have had another role since its last line.
    guard !kinds.showsRoles, shown != ownLog.last else { return false }
    return prior.term != implied.term || prior.role != implied.role
  }

  /// A leader's log only grows, by entries of its own term.
  @inline(__always)
  private func settleLeader(_ shown: LogIndex, _ last: LogIndex, _ term: Term?) {
    if mayRollBack(from: last, to: shown) { return ownLog.setEnd(shown) }
    if LeadersEntries.judge(leadersEnd: shown, after: last) == .contradicted {
      return refuteEnd([LeaderLog.missOfRemoval(expected: .index(last), found: .index(shown))])
    }
    guard shown > last else { return ownLog.setEnd(shown, term: term) }
    if let miss = LeaderLog.missOfNewEntry(term, in: implied.term) { return refuteEnd([miss]) }
    ownLog.append(shown.rawValue - last.rawValue, of: implied.term, after: last)
  }

  /// Forgets what a request or an append may have changed before a line that does not show the end of the log.
  func loseEnd() {
    if handling.hasUnknownEffect { return ownLog.forget(after: commitState.floor) }
    if let pending = handling.pending {
      let mayChange = pending.conflict != .none || pending.reach > ownLog.last ?? .zero
      if pending.isAcceptable != false, mayChange { ownLog.forget(after: pending.floor) }
    } else if implied.role == .leader {
      ownLog.forget(after: ownLog.last ?? .zero)
    } else if implied.role == nil || !dialect.showsMessages || handling.pendingSnapshot != nil {
      ownLog.forget(after: commitState.floor)
    }
  }

  /// A log of unchanged length is unchanged, unless a request or a snapshot replaced its end.
  private func settleSameEnd(_ index: LogIndex, _ term: Term?) {
    let replacement = requestedLog(endingAt: index)
    let own = ownLog.knownTerm(at: index)
    if let own, let term, own != term {
      let matching = replacement.flatMap { $0.knownTerm(at: index).mayEqual(term) ? $0 : nil }
      let isRequested = handling.pending != nil || handling.pendingSnapshot != nil
      let mayBeRolledBack = rollsBack && isRequested
      guard implied.role != .leader, matching != nil || mayBeRolledBack else {
        return refuteEnd([LogChanges.missOfUnsent(.term(term), expected: .term(own))])
      }
      ownLog = matching ?? ShownLog()
      if handling.pending?.reach == index { handling.pending?.advance(to: index) }
    } else if let replacement, (handling.pending?.reach).mayEqual(index) {
      // Unless the line's term tells the two logs apart, only what they share is known.
      let showsOwnTerm = own != nil && term != nil
      let isStillOwn = showsOwnTerm && replacement.knownTerm(at: index).isKnownToDiffer(from: own)
      if !isStillOwn { ownLog.keepEntries(sharedWith: replacement) }
    }
    ownLog.setEnd(index, term: term)
  }

  /// The other log of this length that the pending snapshot or request would give the server.
  @inline(__always)
  private func requestedLog(endingAt index: LogIndex) -> ShownLog? {
    if let snapshot = handling.pendingSnapshot, snapshot.lastIncludedIndex == index,
      ownLog.contains(snapshot.lastIncludedTerm.value, at: index) != true
    {
      return ShownLog(last: index, term: snapshot.lastIncludedTerm.value)
    }
    guard handling.pending?.conflict != PendingAppend.Conflict.none else { return nil }
    guard handling.pending?.mayEnd(at: index) == true else { return nil }
    return handling.pending?.log(endingAt: index)
  }

  /// A follower's log changes as the pending request or snapshot says.
  private func settleFollower(_ shown: LogIndex, _ last: LogIndex, _ term: Term?) {
    if let pending = handling.pending, pending.mayEnd(at: shown) {
      if let miss = logChanges.missOfAccepted(LogEntry(index: shown, term: Observed(term)), pending) {
        return refuteEnd([miss])
      }
      ownLog = pending.accepted
      handling.pending?.advance(to: shown)
    } else if let snapshot = handling.pendingSnapshot, snapshot.lastIncludedIndex == shown {
      if let miss = snapshots.missOfDiscarding(through: last, for: snapshot) { return refuteEnd([miss]) }
      ownLog = ShownLog(last: shown, term: term ?? snapshot.lastIncludedTerm.value)
    } else if !mayRollBack(from: last, to: shown) {
      let misses = missesOfFollower(shown, last, term)
      guard misses.isEmpty else { return refuteEnd(misses) }
      ownLog.forget(after: min(commitState.floor, shown))
    }
    ownLog.setEnd(shown, term: term)
  }

  private func mayRollBack(from last: LogIndex, to shown: LogIndex) -> Bool {
    rollsBack && shown < last && shown >= commitState.floor
  }

  private func missesOfFollower(_ shown: LogIndex, _ last: LogIndex, _ term: Term?) -> [NearMiss] {
    guard implied.role != nil, implied.term != nil, dialect.showsMessages else { return [] }
    let removes = shown < last
    // It has removed entries that the request shows to be wrong, although the request itself is not accepted.
    let keepsPrefix = ownLog.contains(term, at: shown) != false && shown >= commitState.floor
    if removes, keepsPrefix, handling.pending?.refutesEntries(from: shown.next, in: ownLog) == true {
      return [LogChanges.missOfConflict(.index(last), shown).harmless()]
    }
    return logChanges.missesOfUnrequested(shown, after: last, removes: removes)
  }

  /// Rejects the end of the log that a line shows, and continues from that end.
  private func refuteEnd(_ misses: [NearMiss]) {
    logChanges.refuteChange(.logEnd(state.logEnd), misses, because: lastLines.role)
    handling.pending = nil
    ownLog = state.lastHeldIndex.map { ShownLog(last: $0, term: state.lastLogTerm.value) } ?? ShownLog()
  }
}
