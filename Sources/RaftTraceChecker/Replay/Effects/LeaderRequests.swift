/// Notes what a leader's request allows its receiver to store and to commit.
///
/// Raft Figure 2 (AppendEntries RPC).
struct LeaderRequests: StepReader {
  let step: ReplayedStep

  /// Takes in a leader's request.
  func follow(_ message: Message, correctedTo corrected: Message) {
    if followsEachStep { expectEffect(of: corrected) }
    guard let term = message.term.value else {
      lasting.promises.forgetEntries()
      lasting.following.acceptable = .init(reach: LogIndex(.max), leaderCommit: LogIndex(.max))
      process.lastLines.start = nil
      return lasting.recording.firstFollowedTerm = nil
    }
    let request = message.body.append
    let commit = message.body.commit ?? LogIndex(.max)
    let reach = request.map { $0.reach ?? LogIndex(.max) } ?? commit
    if lasting.recording.hasEveryMessage { widenBounds(by: message, in: term, reach: reach, commit: commit) }
    Promising(step: step).releasePromise(to: request, in: term)
    if term > lasting.following.term { beginFollowing(term) }
    guard term == lasting.following.term else {
      // The request of a former leader may be handled before the one that deposes it.
      return lasting.commitBounds.settled = max(lasting.commitBounds.settled, min(commit, reach))
    }
    // A heartbeat that names no entry is usually handled without a look at the log.
    let namesEntry = reach > .zero || lasting.following.leaderCommit == .zero
    if namesEntry, reach < lasting.following.reach {
      lasting.following.shortRequest = (reach, event.witness(.received(message)))
    }
    if reach > lasting.following.reach { lasting.following.farthest = Cited(reach, by: event) }
    lasting.following.reach = max(lasting.following.reach, reach)
    if commit >= lasting.following.leaderCommit {
      lasting.following.commitRequest = Cited(message, by: event)
    }
    lasting.following.leaderCommit = max(lasting.following.leaderCommit, commit)
    if followsEachStep { noteAcceptable(request, reach: reach, commit: commit) }
    let unrefused = followsEachStep ? lasting.following.acceptable.reach : reach
    lasting.following.unrefusedReach = max(lasting.following.unrefusedReach, unrefused)
  }

  func beginFollowing(_ term: Term) {
    lasting.commitBounds.settled = KnownCommits(step: step).asFollower
    lasting.following = Following(term: term)
  }

  private func widenBounds(by message: Message, in term: Term, reach: LogIndex, commit: LogIndex) {
    if case .installSnapshotRequest(let request) = message.body {
      let witness = event.witness(.received(message))
      lasting.commitBounds.settled = max(lasting.commitBounds.settled, commit)
      if reach < process.appliedEntries.own?.index ?? .zero {
        process.appliedEntries.outdatedRequest = (reach, witness)
      }
      lasting.logHistory.sentSnapshot = request.snapshot.lastIncludedTerm.value.map {
        (LogPosition(term: $0, index: reach), witness)
      }
    }
    if let request = message.body.append { Offers(step: step).noteNewEntries(of: request) }
    if !dialect.isOrdered, reach > group[term].sentIndex { group.hasEarlyReceipt = true }
    Offers(step: step).offerOpenRequests()
    // Another leader of the term may change the log of a candidate that wins later.
    if let k = lasting.campaigns.find(term), lasting.campaigns[k].leads == nil {
      lasting.campaigns[k].lastLog = nil
    }
    lasting.commitBounds.learn(commit: commit, at: event.position)
  }

  private func noteAcceptable(_ request: AppendEntriesRequest?, reach: LogIndex, commit: LogIndex) {
    if let refusal = request.flatMap({ refusal(of: $0, reach: reach) }) {
      let kept = lasting.following.acceptable.refusals.suffix(Following.refusalMaximum - 1)
      return lasting.following.acceptable.refusals = kept + [refusal]
    }
    if reach == .zero, has(.heartbeatsShowMatch) {
      lasting.following.acceptable.heartbeatCommit = max(lasting.following.acceptable.heartbeatCommit, commit)
    }
    lasting.following.acceptable.reach = max(lasting.following.acceptable.reach, reach)
    lasting.following.acceptable.leaderCommit = max(lasting.following.acceptable.leaderCommit, commit)
  }

  /// Why the log cannot accept a request; nil if it may.
  private func refusal(of request: AppendEntriesRequest, reach: LogIndex) -> Following.Refusal? {
    if let pending = process.handling.pending, let isAcceptable = pending.isAcceptable {
      guard !isAcceptable else { return nil }
      return Following.Refusal(
        reach: reach, previous: Cited(pending.previousEntry, by: event),
        ownTerm: process.ownLog.knownTerm(at: pending.previous), last: process.ownLog.last)
    }
    guard let previous = request.prevLog.value, previous.index > .zero else { return nil }
    let shownLast = isAfter ? nil : state.lastHeldIndex
    let isCarried = isAfter || !state.lastLogIndex.isKnown
    let ownTerm =
      isCarried
      ? carried.log.term(at: previous.index) : event.statedEntry(at: previous.index)?.entry.term.value
    let differs = ownTerm.isKnownAbove(.zero) && ownTerm != previous.term
    guard differs || shownLast.isKnownBelow(previous.index) else { return nil }
    return Following.Refusal(
      reach: reach, previous: Cited(previous, by: event), ownTerm: ownTerm,
      last: shownLast ?? carried.log.last?.entry.index)
  }

  /// Works out what a request does to the log, in a trace of every step.
  private func expectEffect(of message: Message) {
    let isPlaced = implied.term != nil && message.term.isKnown
    if isPlaced, message.term.value != implied.term || implied.role == .leader { return }
    let leader = Peers(step: step).log(ofLeaderOf: message.term.value)
    if case .installSnapshotRequest(let request) = message.body {
      Snapshots(step: step).expect(request.snapshot, from: leader)
      if isPlaced { return }
    }
    guard isPlaced, let request = message.body.append, let previous = request.prevLogIndex.value,
      let count = request.entries.count.value
    else { return process.handling.loseEffect(on: &process.ownLog, after: process.commitState.floor) }
    process.handling.pending = PendingAppend(
      previous: previous, previousTerm: request.prevLogTerm.value ?? leader?.knownTerm(at: previous),
      count: UInt64(clamping: count), log: process.ownLog,
      terms: { request.entries.run(at: $0, after: previous, leader) })
  }
}

extension EntryBatch {
  /// The run of entries that begins at an index; the leader's log supplies the terms that the batch does not list.
  fileprivate func run(at index: LogIndex, after previous: LogIndex, _ leader: ShownLog?) -> PendingAppend.Run
  {
    // If the batch lists every entry, the wanted one is at offset `k` and no search is needed.
    let k = Int(clamping: index.rawValue - previous.rawValue) - 1
    let next =
      k < entries.count && entries[k].index == index ? entries[k] : entries.first { $0.index >= index }
    if let next, next.index == index { return (next.term.value ?? leader?.knownTerm(at: index), index) }
    let end = LogIndex(.max)
    return (
      leader?.knownTerm(at: index), min(next?.index.previous ?? end, leader?.endOfRun(at: index) ?? end)
    )
  }
}
