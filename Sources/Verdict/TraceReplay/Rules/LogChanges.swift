import SafetyRules
import TraceCore

/// Changes of a log: a follower stores what its leader sends, and removes entries only if they conflict.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, receiver implementation 3 and 4).
extension Step {
  func append(_ batch: EntryBatch) {
    server.hasOwnLogLines = true
    if batch.entries.last?.index ?? LogIndex(.max) >= server.promises.held?.index ?? .zero {
      process.truncation = nil
    }
    guard process.isExact else { return }
    guard let first = batch.entries.first, batch.isWhole else {
      if implied.role == .leader, let count = batch.count.value, let last = process.log.last {
        process.log.append(UInt64(clamping: count), of: implied.term, after: last)
      } else if implied.role == .leader || !isAfter || state.lastHeldIndex == nil {
        process.log.forget(after: process.log.last ?? process.commitFloor)
      }
      return
    }
    let end = first.index.adding(UInt64(batch.entries.count - 1))
    refuteChange(.appended(first), misses(of: batch, from: first.index, to: end), because: process.lines.role)
    for entry in batch.entries { process.log.append(1, of: entry.term.value, after: entry.index.previous) }
    if process.pending?.mayEnd(at: end) == true { process.pending?.advance(to: end) }
  }

  private func misses(of batch: EntryBatch, from first: LogIndex, to end: LogIndex) -> [NearMiss] {
    guard let role = implied.role, implied.term != nil, let last = process.log.last else { return [] }
    tested()
    var expected = min(first, last.next)
    for entry in batch.entries {
      guard entry.index == expected else {
        return [NearMiss(of: .entriesContiguous, expected: .index(expected), found: .index(entry.index))]
      }
      expected = expected.next
    }
    let miss: NearMiss?
    if role == .leader {
      if first <= last, LeadersEntries.removalByLeader == .contradicted {
        return [missOfRemoval(expected: .index(last.next), found: .index(first))]
      }
      miss = batch.entries.lazy.compactMap { [self] in missOfNewEntry($0.term.value, in: implied.term) }.first
    } else if process.hasUnknownEffect || !dialect.showsMessages {
      miss = nil
    } else if let pending = process.pending, pending.mayEnd(at: end) {
      if first <= last, !pending.mayTruncate(from: first) {
        return [missOfConflict(.index(last.next), first)]
      }
      miss = batch.entries.lazy.compactMap { [self] in missOfAccepted($0, pending) }.first
    } else {
      return missesOfUnrequested(end, after: last, removes: false)
    }
    return miss.map { [$0] } ?? []
  }

  /// A stored entry is the one that the request brought.
  func missOfAccepted(_ entry: LogEntry, _ pending: PendingAppend) -> NearMiss? {
    if let sent = pending.accepted.knownTerm(at: entry.index), let term = entry.term.value, sent != term {
      return missOfStored(.term(term), sent: .term(sent))
    }
    let sent = process.cause?.value.body.append?.entry(at: entry.index)
    return sent?.payload.agrees(with: entry.payload) == false
      ? missOfStored(.index(entry.index), sent: nil) : nil
  }

  func missOfStored(_ stored: ReplayValue?, sent: ReplayValue?) -> NearMiss {
    NearMiss(of: .logAfterAccept, expected: sent, found: stored)
  }

  func missOfUnsent(_ stored: ReplayValue, expected: ReplayValue? = nil) -> NearMiss {
    NearMiss(of: .entriesWereSent, expected: expected, found: stored)
  }

  func missOfConflict(_ expected: ReplayValue?, _ found: LogIndex) -> NearMiss {
    NearMiss(of: .truncateOnlyOnConflict, expected: expected, found: .index(found))
  }

  /// The requirements that a follower fails whose log ends where the last message cannot have brought it.
  func missesOfUnrequested(_ end: LogIndex, after last: LogIndex, removes: Bool) -> [NearMiss] {
    let removal = missOfConflict(.index(last), end)
    guard let pending = process.pending else {
      return [removes ? removal : missOfUnsent(.index(end), expected: .index(last)), missOfNonLeader]
    }
    if pending.isAcceptable == false {
      let own: ReplayValue = process.log.position(at: pending.previous).map { .position($0) } ?? .index(last)
      return [NearMiss(lacking: pending.previousEntry, found: own)]
    }
    return [removes ? removal : missOfStored(.index(end), sent: .index(max(pending.reach, last)))]
  }

  func truncate(from index: LogIndex) {
    process.truncation = Cited(index, by: event)
    let isRollback = rollsBack && index > process.commitFloor
    if process.isExact || roleBeforeEffects != nil { tested() }
    let isLeaders = roleBeforeEffects == .leader
    if !isRollback, isLeaders, LeadersEntries.removalByLeader == .contradicted {
      let miss = missOfRemoval(
        expected: process.log.last.map { .index($0) }, found: process.isExact ? .index(index.previous) : nil)
      reject(
        .truncated(from: index), miss, lacking: MissingStep(.becomeFollower),
        because: [process.lines.role, causeWitness])
    } else if !isRollback, !isLeaders, process.isExact, let miss = missOfTruncation(from: index) {
      refuteChange(.truncated(from: index), [miss], because: commitLine)
    }
    guard process.isExact else { return }
    if process.pending?.mayTruncate(from: index) == true {
      process.pending?.advance(to: index.previous)
    } else if has(.rollsBackAtStepDown) {
      process.pending?.rollBack(to: index.previous)
    }
    process.log.setEnd(index.previous)
  }

  private func missOfTruncation(from index: LogIndex) -> NearMiss? {
    if index <= process.commitFloor {
      return NearMiss(of: .committedNotTruncated, expected: .index(process.commitFloor), found: .index(index))
    }
    guard implied.role != nil, implied.term != nil, !process.hasUnknownEffect else { return nil }
    guard dialect.showsMessages else { return nil }
    guard let pending = process.pending else { return missOfConflict(nil, index) }
    if pending.mayTruncate(from: index) || has(.handlesInSteps) && pending.mayTruncateTail(from: index) {
      return nil
    }
    let conflict: ReplayValue? = if case .at(let first) = pending.conflict { .index(first) } else { nil }
    return missOfConflict(conflict, index).harmless(if: pending.refutesEntries(from: index, in: process.log))
  }

  /// Rejects a change of the log, which then keeps to no bound.
  func refuteChange(_ shown: Statement, _ misses: [NearMiss], because cause: @autoclosure () -> Witness?) {
    guard let first = misses.first else { return }
    refute(shown, misses, because: [causeWitness, process.lines.log, cause()])
    guard !first.isHarmless else { return }
    server.hasWrongLog = true
    server.promises.forgetEntries()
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
