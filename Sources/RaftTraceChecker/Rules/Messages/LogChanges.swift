import SafetyRules

/// Changes of a log: a follower stores what its leader sends, and removes entries only if they conflict.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, receiver implementation 3 and 4).
struct LogChanges: StepReader {
  let step: ReplayedStep

  func append(_ batch: EntryBatch) {
    lasting.logHistory.hasOwnLines = true
    if batch.entries.last?.index ?? LogIndex(.max) >= lasting.promises.held?.index ?? .zero {
      process.truncation = nil
    }
    guard followsEachStep else { return }
    guard let first = batch.entries.first, batch.isWhole else {
      if implied.role == .leader, let count = batch.count.value, let last = process.ownLog.last {
        process.ownLog.append(UInt64(clamping: count), of: implied.term, after: last)
      } else if implied.role == .leader || !isAfter || state.lastHeldIndex == nil {
        process.ownLog.forget(after: process.ownLog.last ?? process.commitState.floor)
      }
      return
    }
    let end = first.index.adding(UInt64(batch.entries.count - 1))
    refuteChange(
      .appended(first), misses(of: batch, from: first.index, to: end), because: process.lastLines.role)
    for entry in batch.entries { process.ownLog.append(1, of: entry.term.value, after: entry.index.previous) }
    if process.handling.pending?.mayEnd(at: end) == true { process.handling.pending?.advance(to: end) }
  }

  private func misses(of batch: EntryBatch, from first: LogIndex, to end: LogIndex) -> [Values] {
    guard let role = implied.role, implied.term != nil, let last = process.ownLog.last else { return [] }
    recorder.tested()
    var expected = min(first, last.next)
    for entry in batch.entries {
      guard entry.index == expected else {
        return [Values.breaks(.entriesContiguous, expected: .index(expected), found: .index(entry.index))]
      }
      expected = expected.next
    }
    let miss: Values?
    if role == .leader {
      if first <= last, LeadersEntries.removalByLeader == .contradicted {
        return [LeaderLog.missOfRemoval(expected: .index(last.next), found: .index(first))]
      }
      miss =
        batch.entries.lazy.compactMap { [self] in LeaderLog.missOfNewEntry($0.term.value, in: implied.term) }
        .first
    } else if process.handling.hasUnknownEffect || !dialect.showsMessages {
      miss = nil
    } else if let pending = process.handling.pending, pending.mayEnd(at: end) {
      if first <= last, !pending.mayTruncate(from: first) {
        return [Self.missOfConflict(.index(last.next), first)]
      }
      miss = batch.entries.lazy.compactMap { [self] in missOfAccepted($0, pending) }.first
    } else {
      return missesOfUnrequested(end, after: last, removes: false)
    }
    return miss.map { [$0] } ?? []
  }

  /// A stored entry is the one that the request brought.
  func missOfAccepted(_ entry: LogEntry, _ pending: PendingAppend) -> Values? {
    if let sent = pending.accepted.knownTerm(at: entry.index), let term = entry.term.value, sent != term {
      return Self.missOfStored(.term(term), sent: .term(sent))
    }
    let sent = process.handling.cause?.value.body.append?.entry(at: entry.index)
    return sent?.payload.agrees(with: entry.payload) == false
      ? Self.missOfStored(.index(entry.index), sent: nil) : nil
  }

  static func missOfStored(_ stored: ReplayValue?, sent: ReplayValue?) -> Values {
    Values.breaks(.logAfterAccept, expected: sent, found: stored)
  }

  static func missOfUnsent(_ stored: ReplayValue, expected: ReplayValue? = nil) -> Values {
    Values.breaks(.entriesWereSent, expected: expected, found: stored)
  }

  static func missOfConflict(_ expected: ReplayValue?, _ found: LogIndex) -> Values {
    Values.breaks(.truncateOnlyOnConflict, expected: expected, found: .index(found))
  }

  /// The requirements that a follower fails whose log ends where the last message cannot have brought it.
  func missesOfUnrequested(_ end: LogIndex, after last: LogIndex, removes: Bool) -> [Values] {
    let removal = Self.missOfConflict(.index(last), end)
    guard let pending = process.handling.pending else {
      return [
        removes ? removal : Self.missOfUnsent(.index(end), expected: .index(last)),
        LeaderLog.missOfNonLeader(implied.role),
      ]
    }
    if pending.isAcceptable == false {
      let own: ReplayValue =
        process.ownLog.position(at: pending.previous).map { .position($0) } ?? .index(last)
      return [Values.lacksPrevious(pending.previousEntry, found: own)]
    }
    return [removes ? removal : Self.missOfStored(.index(end), sent: .index(max(pending.reach, last)))]
  }

  func truncate(from index: LogIndex) {
    process.truncation = Cited(index, by: event)
    let isRollback = rollsBack && index > process.commitState.floor
    if followsEachStep || Roles(step: step).roleBeforeEffects != nil { recorder.tested() }
    let isLeaders = Roles(step: step).roleBeforeEffects == .leader
    if !isRollback, isLeaders, LeadersEntries.removalByLeader == .contradicted {
      rejectTruncationByLeader(from: index)
    } else if !isRollback, !isLeaders, followsEachStep, let miss = missOfTruncation(from: index) {
      let isRefuted = process.handling.pending?.refutesEntries(from: index, in: process.ownLog) == true
      let gravity = Gravity(isHarmless: isRefuted && miss.rule == .truncateOnlyOnConflict)
      refuteChange(.truncated(from: index), [miss], as: gravity, because: KnownCommits(step: step).line)
    }
    guard followsEachStep else { return }
    if process.handling.pending?.mayTruncate(from: index) == true {
      process.handling.pending?.advance(to: index.previous)
    } else if has(.rollsBackAtStepDown) {
      process.handling.pending?.rollBack(to: index.previous)
    }
    process.ownLog.setEnd(index.previous)
  }

  private func rejectTruncationByLeader(from index: LogIndex) {
    let office = process.lastLines.role
    var found = recorder.directFinding(
      .truncated(from: index), .removesAsLeader(index), because: [office, process.handling.receipt])
    if let last = process.ownLog.last, last >= index { found.refutation.circumstances.indices = index...last }
    MissingSteps(step: step).reject(
      found.taken(in: office?.statement.ownTerm), lacking: MissingStep(.becomeFollower))
  }

  private func missOfTruncation(from index: LogIndex) -> Values? {
    if index <= process.commitState.floor {
      return Values.breaks(
        .committedNotTruncated, expected: .index(process.commitState.floor), found: .index(index))
    }
    guard implied.role != nil, implied.term != nil, !process.handling.hasUnknownEffect else { return nil }
    guard dialect.showsMessages else { return nil }
    guard let pending = process.handling.pending else { return Self.missOfConflict(nil, index) }
    if pending.mayTruncate(from: index) || has(.handlesInSteps) && pending.mayTruncateTail(from: index) {
      return nil
    }
    let conflict: ReplayValue? = if case .at(let first) = pending.conflict { .index(first) } else { nil }
    return Self.missOfConflict(conflict, index)
  }

  /// Rejects a change of the log, which then keeps to no bound.
  func refuteChange(
    _ shown: Statement, _ misses: [Values], as gravity: Gravity = .ofRule,
    because cause: @autoclosure () -> Witness?
  ) {
    guard !misses.isEmpty else { return }
    recorder.refute(
      shown, misses, as: gravity, because: [process.handling.receipt, process.lastLines.log, cause()])
    guard gravity == .ofRule else { return }
    lasting.logHistory.isWrong = true
    lasting.promises.forgetEntries()
  }
}

extension AppendEntriesRequest {
  /// The entry that the request brings at an index, where it is shown.
  func entry(at index: LogIndex) -> LogEntry? {
    let place = entries.entries.partitioningIndex { $0.index >= index }
    return place < entries.entries.count && entries.entries[place].index == index
      ? entries.entries[place] : nil
  }
}
