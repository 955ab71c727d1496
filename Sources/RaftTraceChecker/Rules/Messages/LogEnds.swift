import SafetyRules

/// Works out the change of a log from the end that a state shows, and passes it to the rules for logs.
///
/// Raft §5.3 and §7. It compares a line's last index and term with `ownLog`, the log that the earlier steps imply. Whatever may have changed
/// without a line is forgotten first, so it can raise no alarm. Afterwards `ownLog` ends where the line says, even after a finding.
struct LogEnds: StepReader {
  let step: ReplayedStep
  private var logChanges: LogChanges { LogChanges(step: step) }

  func settleLog() {
    guard let shown = state.lastHeldIndex else {
      let changesLog = event.name == .entriesAppended || event.name == .logTruncated
      if !changesLog, !isContinued { loseEnd() }
      return
    }
    let term = state.lastLogTerm.value
    defer { process.lastLines.logEnd = Cited(state.logEnd, by: event) }
    if mayHaveChangedUnseen(toEndAt: shown) { process.ownLog.forget(after: process.commitState.floor) }
    guard let last = process.ownLog.last else { return process.ownLog.setEnd(shown, term: term) }
    recorder.tested()
    if shown == last { return settleSameEnd(shown, term) }
    guard implied.role == .leader else { return settleFollower(shown, last, term) }
    settleLeader(shown, last, term)
  }

  /// Whether the uncommitted entries may have changed since the server's last line.
  @inline(__always)
  private func mayHaveChangedUnseen(toEndAt shown: LogIndex) -> Bool {
    if process.handling.hasUnknownEffect { return true }
    // A state whose snapshot reaches the end of its log is itself the line of that installation.
    let mayInstall = isState && state.snapshotIndex == .known(shown)
    if kinds.showsLogs, !mayInstall { return false }
    // A follower's entries may change unseen if the trace has neither messages nor log events.
    if !dialect.showsMessages, implied.role != .leader { return true }
    // Without lines for roles and logs, the server may have had another role since its last line.
    guard !kinds.showsRoles, shown != process.ownLog.last else { return false }
    return prior.term != implied.term || prior.role != implied.role
  }

  /// A leader's log only grows, by entries of its own term.
  @inline(__always)
  private func settleLeader(_ shown: LogIndex, _ last: LogIndex, _ term: Term?) {
    if mayRollBack(from: last, to: shown) { return process.ownLog.setEnd(shown) }
    if LeadersEntries.judge(leadersEnd: shown, after: last) == .contradicted {
      return refuteEnd([LeaderLog.missOfRemoval(expected: .index(last), found: .index(shown))])
    }
    guard shown > last else { return process.ownLog.setEnd(shown, term: term) }
    if let miss = LeaderLog.missOfNewEntry(term, in: implied.term) { return refuteEnd([miss]) }
    process.ownLog.append(shown.rawValue - last.rawValue, of: implied.term, after: last)
  }

  /// Forgets what a request or an append may have changed before a line that does not show the end of the log.
  func loseEnd() {
    if process.handling.hasUnknownEffect { return process.ownLog.forget(after: process.commitState.floor) }
    if let pending = process.handling.pending {
      let mayChange = pending.conflict != .none || pending.reach > process.ownLog.last ?? .zero
      if pending.isAcceptable != false, mayChange { process.ownLog.forget(after: pending.floor) }
    } else if implied.role == .leader {
      process.ownLog.forget(after: process.ownLog.last ?? .zero)
    } else if implied.role == nil || !dialect.showsMessages || process.handling.pendingSnapshot != nil {
      process.ownLog.forget(after: process.commitState.floor)
    }
  }

  /// A log of unchanged length is unchanged, unless a request or a snapshot replaced its end.
  private func settleSameEnd(_ index: LogIndex, _ term: Term?) {
    let replacement = requestedLog(endingAt: index)
    let own = process.ownLog.knownTerm(at: index)
    if let own, let term, own != term {
      let matching = replacement.flatMap { $0.knownTerm(at: index).mayEqual(term) ? $0 : nil }
      let isRequested = process.handling.pending != nil || process.handling.pendingSnapshot != nil
      let mayBeRolledBack = rollsBack && isRequested
      guard implied.role != .leader, matching != nil || mayBeRolledBack else {
        return refuteEnd([LogChanges.missOfUnsent(.term(term), expected: .term(own))])
      }
      process.ownLog = matching ?? ShownLog()
      if process.handling.pending?.reach == index { process.handling.pending?.advance(to: index) }
    } else if let replacement, (process.handling.pending?.reach).mayEqual(index) {
      // Unless the line's term tells the two logs apart, only what they share is known.
      let showsOwnTerm = own != nil && term != nil
      let isStillOwn = showsOwnTerm && replacement.knownTerm(at: index).isKnownToDiffer(from: own)
      if !isStillOwn { process.ownLog.keepEntries(sharedWith: replacement) }
    }
    process.ownLog.setEnd(index, term: term)
  }

  /// The other log of this length that the pending snapshot or request would give the server.
  @inline(__always)
  private func requestedLog(endingAt index: LogIndex) -> ShownLog? {
    if let snapshot = process.handling.pendingSnapshot, snapshot.lastIncludedIndex == index,
      process.ownLog.contains(snapshot.lastIncludedTerm.value, at: index) != true
    {
      return ShownLog(last: index, term: snapshot.lastIncludedTerm.value)
    }
    guard process.handling.pending?.conflict != PendingAppend.Conflict.none else { return nil }
    guard process.handling.pending?.mayEnd(at: index) == true else { return nil }
    return process.handling.pending?.log(endingAt: index)
  }

  /// A follower's log changes as the pending request or snapshot says.
  private func settleFollower(_ shown: LogIndex, _ last: LogIndex, _ term: Term?) {
    if let pending = process.handling.pending, pending.mayEnd(at: shown) {
      if let miss = logChanges.missOfAccepted(LogEntry(index: shown, term: Observed(term)), pending) {
        return refuteEnd([miss])
      }
      process.ownLog = pending.accepted
      process.handling.pending?.advance(to: shown)
    } else if let snapshot = process.handling.pendingSnapshot, snapshot.lastIncludedIndex == shown {
      if let miss = Snapshots(step: step).missOfDiscarding(through: last, for: snapshot) {
        return refuteEnd([miss])
      }
      process.ownLog = ShownLog(last: shown, term: term ?? snapshot.lastIncludedTerm.value)
    } else if !mayRollBack(from: last, to: shown) {
      if refutesFollower(shown, last, term) { return }
      process.ownLog.forget(after: min(process.commitState.floor, shown))
    }
    process.ownLog.setEnd(shown, term: term)
  }

  private func mayRollBack(from last: LogIndex, to shown: LogIndex) -> Bool {
    rollsBack && shown < last && shown >= process.commitState.floor
  }

  private func refutesFollower(_ shown: LogIndex, _ last: LogIndex, _ term: Term?) -> Bool {
    guard implied.role != nil, implied.term != nil, dialect.showsMessages else { return false }
    let removes = shown < last
    // It has removed entries that the request shows to be wrong, although the request itself is not accepted.
    let keepsPrefix = process.ownLog.contains(term, at: shown) != false && shown >= process.commitState.floor
    if removes, keepsPrefix,
      process.handling.pending?.refutesEntries(from: shown.next, in: process.ownLog) == true
    {
      refuteEnd([LogChanges.missOfConflict(.index(last), shown)], as: .harmless)
    } else {
      refuteEnd(logChanges.missesOfUnrequested(shown, after: last, removes: removes))
    }
    return true
  }

  /// Rejects the end of the log that a line shows, and continues from that end.
  private func refuteEnd(_ misses: [Values], as gravity: Gravity = .ofRule) {
    logChanges.refuteChange(.logEnd(state.logEnd), misses, as: gravity, because: process.lastLines.role)
    process.handling.pending = nil
    process.ownLog =
      state.lastHeldIndex.map { ShownLog(last: $0, term: state.lastLogTerm.value) } ?? ShownLog()
  }
}
