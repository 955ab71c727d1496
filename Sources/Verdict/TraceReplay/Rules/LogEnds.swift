import SafetyRules
import TraceCore

/// Works out the change of a log from the end that a state shows, and passes it to the rules for logs.
///
/// Raft §5.3 and §7.
extension Step {
  func settleLog() {
    guard let shown = state.lastHeldIndex else {
      let showsEnd = isContinued || event.kind.name == .entriesAppended || event.kind.name == .logTruncated
      return showsEnd ? () : loseEnd()
    }
    let term = state.lastLogTerm.value
    defer { process.lines.logEnd = Cited(state.logEnd, by: event) }
    // A follower's uncommitted entries may change unseen if the trace has neither messages nor log events.
    let isFollowed = dialect.showsMessages || kinds.showsLogs || implied.role == .leader
    // Without lines for roles and logs, the server may have had another role since its last line.
    let keepsRole = prior.term == implied.term && prior.role == implied.role
    let mayHaveHadOtherRole = !kinds.showsLogs && !kinds.showsRoles && !keepsRole && shown != process.log.last
    if process.hasUnknownEffect || !isFollowed || mayHaveHadOtherRole {
      process.log.forget(after: process.commitFloor)
    }
    guard let last = process.log.last else { return process.log.setEnd(shown, term: term) }
    tested()
    if shown == last { return settleSameEnd(shown, term) }
    guard implied.role == .leader else { return settleFollower(shown, last, term) }
    if mayRollBack(from: last, to: shown) { return process.log.setEnd(shown) }
    if LeadersEntries.judge(leadersEnd: shown, after: last) == .contradicted {
      return refuteEnd([missOfRemoval(expected: .index(last), found: .index(shown))])
    }
    guard shown > last else { return process.log.setEnd(shown, term: term) }
    if let miss = missOfNewEntry(term, in: implied.term) { return refuteEnd([miss]) }
    process.log.append(shown.rawValue - last.rawValue, of: implied.term, after: last)
  }

  /// Forgets what a request or an append may have changed before a line that does not show the end of the log.
  func loseEnd() {
    if process.hasUnknownEffect { return process.log.forget(after: process.commitFloor) }
    if let pending = process.pending {
      let mayChange = pending.conflict != .none || pending.reach > process.log.last ?? .zero
      if pending.isAcceptable != false, mayChange { process.log.forget(after: pending.floor) }
    } else if implied.role == .leader {
      process.log.forget(after: process.log.last ?? .zero)
    } else if implied.role == nil || !dialect.showsMessages || process.pendingSnapshot != nil {
      process.log.forget(after: process.commitFloor)
    }
  }

  /// A log of unchanged length is unchanged, unless a request or a snapshot replaced its end.
  private func settleSameEnd(_ index: LogIndex, _ term: Term?) {
    var replacement: ShownLog?
    if let snapshot = process.pendingSnapshot, snapshot.lastIncludedIndex == index,
      process.log.contains(snapshot.lastIncludedTerm.value, at: index) != true
    {
      replacement = ShownLog(last: index, term: snapshot.lastIncludedTerm.value)
    } else if process.pending?.conflict != PendingAppend.Conflict.none,
      process.pending?.mayEnd(at: index) == true
    {
      replacement = process.pending?.log(endingAt: index)
    }
    let own = process.log.knownTerm(at: index)
    if let own, let term, own != term {
      let isRequested = process.pending != nil || process.pendingSnapshot != nil
      let isReplaced = replacement.map { $0.knownTerm(at: index).mayEqual(term) } ?? false
      guard implied.role != .leader, isReplaced || rollsBack && isRequested else {
        return refuteEnd([missOfUnsent(.term(term), expected: .term(own))])
      }
      process.log = (isReplaced ? replacement : nil) ?? ShownLog()
      if process.pending?.reach == index { process.pending?.advance(to: index) }
    } else if let replacement, (process.pending?.reach).mayEqual(index) {
      let isStillOwn =
        own != nil && term != nil && replacement.knownTerm(at: index).isKnownToDiffer(from: own)
      if !isStillOwn { process.log.keepEntries(sharedWith: replacement) }
    }
    process.log.setEnd(index, term: term)
  }

  private func settleFollower(_ shown: LogIndex, _ last: LogIndex, _ term: Term?) {
    if let pending = process.pending, pending.mayEnd(at: shown) {
      if let miss = missOfAccepted(LogEntry(index: shown, term: Observed(term)), pending) {
        return refuteEnd([miss])
      }
      process.log = pending.accepted
      process.pending?.advance(to: shown)
    } else if let snapshot = process.pendingSnapshot, snapshot.lastIncludedIndex == shown {
      if let miss = missOfDiscarding(through: last, for: snapshot) { return refuteEnd([miss]) }
      process.log = ShownLog(last: shown, term: term ?? snapshot.lastIncludedTerm.value)
    } else if !mayRollBack(from: last, to: shown) {
      let misses = missesOfFollower(shown, last, term)
      guard misses.isEmpty else { return refuteEnd(misses) }
      process.log.forget(after: min(process.commitFloor, shown))
    }
    process.log.setEnd(shown, term: term)
  }

  private func mayRollBack(from last: LogIndex, to shown: LogIndex) -> Bool {
    rollsBack && shown < last && shown >= process.commitFloor
  }

  private func missesOfFollower(_ shown: LogIndex, _ last: LogIndex, _ term: Term?) -> [NearMiss] {
    guard implied.role != nil, implied.term != nil else { return [] }
    let removes = shown < last
    guard dialect.showsMessages else { return [] }
    let keepsPrefix = process.log.contains(term, at: shown) != false && shown >= process.commitFloor
    if removes, keepsPrefix, process.pending?.refutesEntries(from: shown.next, in: process.log) == true {
      return [missOfConflict(.index(last), shown).harmless()]
    }
    return missesOfUnrequested(shown, after: last, removes: removes)
  }

  /// Rejects the end of the log that a line shows, and continues from that end.
  private func refuteEnd(_ misses: [NearMiss]) {
    refuteChange(.logEnd(state.logEnd), misses, because: process.lines.role)
    process.pending = nil
    process.log = state.lastHeldIndex.map { ShownLog(last: $0, term: state.lastLogTerm.value) } ?? ShownLog()
  }

  /// A log ends with an entry that a message brought, and with none older than what the server has accepted.
  func checkShownLog(_ term: Term) {
    guard let last = state.lastLog.value else { return }
    let shown = Statement.logEnd(state.logEnd)
    let commit = state.commitIndex.value ?? .zero
    checkAdopted(term, storing: last)
    if contradictedSnapshot(by: last, isCommitted: commit >= last.index) != nil {
      refuseSnapshotTerm(last, shown)
    }
    guard !server.hasWrongLog else { return }

    let isLeader = event.shownRole == .leader
    var previous: Witness? { process.shown.map { $0.witness(.logEnd($0.value.logEnd)) } }
    var trigger: Witness? { isLeader ? nil : process.inputs.last?.receipt }
    if isLeader, let miss = missSincePreviousState(last, term) {
      record(finding(shown, miss, because: [previous]))
    } else if let own = server.promises.held?.position, last.index >= own.index, last.term < own.term,
      let held = server.promises.held, held.kind != .sent, held.restart == nil
    {
      record(
        finding(shown, missOfStored(.position(last), sent: .position(own)), because: [held.witness])
          .triggered(by: trigger))
    } else if let sent = server.sentSnapshot?.last, last.index > sent.index, commit >= sent.index,
      last.term < sent.term
    {
      let causes = [previous, server.sentSnapshot?.witness]
      record(finding(shown, missOfUnsent(.position(last)), because: causes).triggered(by: trigger))
    } else {
      // A server that claims to lead without votes is reported for that.
      let wasTested =
        process.shown?.value.lastLog == state.lastLog && process.shown?.position != server.restart?.position
      guard !isLeader, !wasTested, !mayHold(last) else { return }
      recordUnlessAlone(finding(shown, missOfUnsent(.position(last))).triggered(by: trigger), in: term)
    }
    server.hasWrongLog = true
  }
}
