import SafetyRules
import TraceCore

/// Works out the change of a log from the end that a state shows, and passes it to the rules for logs.
///
/// Raft §5.3 and §7.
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
      let showsEnd = isContinued || event.kind.name == .entriesAppended || event.kind.name == .logTruncated
      return showsEnd ? () : loseEnd()
    }
    let term = state.lastLogTerm.value
    defer { lastLines.logEnd = Cited(state.logEnd, by: event) }
    // A follower's uncommitted entries may change unseen if the trace has neither messages nor log events.
    let isFollowed = dialect.showsMessages || kinds.showsLogs || implied.role == .leader
    // Without lines for roles and logs, the server may have had another role since its last line.
    let keepsRole = prior.term == implied.term && prior.role == implied.role
    let mayHaveHadOtherRole = !kinds.showsLogs && !kinds.showsRoles && !keepsRole && shown != ownLog.last
    if handling.hasUnknownEffect || !isFollowed || mayHaveHadOtherRole {
      ownLog.forget(after: commitState.floor)
    }
    guard let last = ownLog.last else { return ownLog.setEnd(shown, term: term) }
    recorder.tested()
    if shown == last { return settleSameEnd(shown, term) }
    guard implied.role == .leader else { return settleFollower(shown, last, term) }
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
    var replacement: ShownLog?
    if let snapshot = handling.pendingSnapshot, snapshot.lastIncludedIndex == index,
      ownLog.contains(snapshot.lastIncludedTerm.value, at: index) != true
    {
      replacement = ShownLog(last: index, term: snapshot.lastIncludedTerm.value)
    } else if handling.pending?.conflict != PendingAppend.Conflict.none,
      handling.pending?.mayEnd(at: index) == true
    {
      replacement = handling.pending?.log(endingAt: index)
    }
    let own = ownLog.knownTerm(at: index)
    if let own, let term, own != term {
      let isRequested = handling.pending != nil || handling.pendingSnapshot != nil
      let isReplaced = replacement.map { $0.knownTerm(at: index).mayEqual(term) } ?? false
      guard implied.role != .leader, isReplaced || rollsBack && isRequested else {
        return refuteEnd([LogChanges.missOfUnsent(.term(term), expected: .term(own))])
      }
      ownLog = (isReplaced ? replacement : nil) ?? ShownLog()
      if handling.pending?.reach == index { handling.pending?.advance(to: index) }
    } else if let replacement, (handling.pending?.reach).mayEqual(index) {
      let isStillOwn =
        own != nil && term != nil && replacement.knownTerm(at: index).isKnownToDiffer(from: own)
      if !isStillOwn { ownLog.keepEntries(sharedWith: replacement) }
    }
    ownLog.setEnd(index, term: term)
  }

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
    guard implied.role != nil, implied.term != nil else { return [] }
    let removes = shown < last
    guard dialect.showsMessages else { return [] }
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
