/// Notes what a leader's request allows its receiver to store and to commit.
///
/// Raft Figure 2 (AppendEntries RPC).
final class LeaderRequests: EventReader {
  let current: CurrentEvent
  private let knownCommits: KnownCommits
  private let offers: Offers
  private let peers: Peers
  private let promising: Promising
  private let snapshots: Snapshots
  @ReadOnly private var carried: CarriedState
  @ReadOnly private var implied: TrackedState
  @ReadOnly private var commitState: CommitState
  @Writable private var recording: ServerRecording
  @Writable private var promises: Promises
  @Writable @Indirect private var following: Following
  @Writable private var campaigns: RecentCampaigns
  @Writable @Indirect private var commitBounds: CommitBounds
  @Writable private var logHistory: LogHistory
  @Writable private var lastLines: LastLines
  @Writable private var handling: Handling
  @Writable @Indirect private var ownLog: ShownLog
  @Writable @Indirect private var appliedEntries: AppliedEntries
  @Writable private var group: GroupTerms

  init(_ wiring: Wiring) {
    current = wiring.state.current
    knownCommits = wiring.knownCommits
    offers = wiring.offers
    peers = wiring.peers
    promising = wiring.promising
    snapshots = wiring.snapshots
    _carried = ReadOnly(wiring.state.carried)
    _implied = ReadOnly(wiring.state.implied)
    _commitState = ReadOnly(wiring.state.process.commitState)
    _recording = Writable(wiring.state.server.recording)
    _promises = Writable(wiring.state.server.promises)
    _following = Writable(wiring.state.server.following)
    _campaigns = Writable(wiring.state.server.campaigns)
    _commitBounds = Writable(wiring.state.server.commitBounds)
    _logHistory = Writable(wiring.state.server.logHistory)
    _lastLines = Writable(wiring.state.process.lastLines)
    _handling = Writable(wiring.state.process.handling)
    _ownLog = Writable(wiring.state.process.ownLog)
    _appliedEntries = Writable(wiring.state.process.appliedEntries)
    _group = Writable(wiring.state.group.record)
  }

  /// Takes in a leader's request.
  func follow(_ message: Message, correctedTo corrected: Message) {
    if followsEachStep { expectEffect(of: corrected) }
    guard let term = message.term.value else {
      promises.forgetEntries()
      following.acceptable = .init(reach: LogIndex(.max), leaderCommit: LogIndex(.max))
      lastLines.start = nil
      return recording.firstFollowedTerm = nil
    }
    let request = message.body.append
    let commit = message.body.commit ?? LogIndex(.max)
    let reach = request.map { $0.reach ?? LogIndex(.max) } ?? commit
    if recording.hasEveryMessage { widenBounds(by: message, in: term, reach: reach, commit: commit) }
    promising.releasePromise(to: request, in: term)
    if term > following.term { beginFollowing(term) }
    guard term == following.term else {
      // The request of a former leader may be handled before the one that deposes it.
      return commitBounds.settled = max(commitBounds.settled, min(commit, reach))
    }
    // A heartbeat that names no entry is usually handled without a look at the log.
    let namesEntry = reach > .zero || following.leaderCommit == .zero
    if namesEntry, reach < following.reach {
      following.shortRequest = (reach, event.witness(.received(message)))
    }
    if reach > following.reach { following.farthest = Cited(reach, by: event) }
    following.reach = max(following.reach, reach)
    if commit >= following.leaderCommit { following.commitRequest = Cited(message, by: event) }
    following.leaderCommit = max(following.leaderCommit, commit)
    if followsEachStep { noteAcceptable(request, reach: reach, commit: commit) }
    let unrefused = followsEachStep ? following.acceptable.reach : reach
    following.unrefusedReach = max(following.unrefusedReach, unrefused)
  }

  func beginFollowing(_ term: Term) {
    commitBounds.settled = knownCommits.asFollower
    following = Following(term: term)
  }

  private func widenBounds(by message: Message, in term: Term, reach: LogIndex, commit: LogIndex) {
    if case .installSnapshotRequest(let request) = message.body {
      let witness = event.witness(.received(message))
      commitBounds.settled = max(commitBounds.settled, commit)
      if reach < appliedEntries.own?.index ?? .zero { appliedEntries.outdatedRequest = (reach, witness) }
      logHistory.sentSnapshot = request.snapshot.lastIncludedTerm.value.map {
        (LogPosition(term: $0, index: reach), witness)
      }
    }
    if let request = message.body.append { offers.noteNewEntries(of: request) }
    if !dialect.isOrdered, reach > group[term].sentIndex { group.hasEarlyReceipt = true }
    offers.offerOpenRequests()
    // Another leader of the term may change the log of a candidate that wins later.
    if let k = campaigns.find(term), campaigns[k].leads == nil {
      campaigns[k].lastLog = nil
    }
    commitBounds.learn(commit: commit, at: event.position)
  }

  private func noteAcceptable(_ request: AppendEntriesRequest?, reach: LogIndex, commit: LogIndex) {
    if let refusal = request.flatMap({ refusal(of: $0, reach: reach) }) {
      let kept = following.acceptable.refusals.suffix(Following.refusalMaximum - 1)
      return following.acceptable.refusals = kept + [refusal]
    }
    if reach == .zero, has(.heartbeatsShowMatch) {
      following.acceptable.heartbeatCommit = max(following.acceptable.heartbeatCommit, commit)
    }
    following.acceptable.reach = max(following.acceptable.reach, reach)
    following.acceptable.leaderCommit = max(following.acceptable.leaderCommit, commit)
  }

  /// Why the log cannot accept a request; nil if it may.
  private func refusal(of request: AppendEntriesRequest, reach: LogIndex) -> Following.Refusal? {
    if let pending = handling.pending, let isAcceptable = pending.isAcceptable {
      guard !isAcceptable else { return nil }
      return Following.Refusal(
        reach: reach, previous: Cited(pending.previousEntry, by: event),
        ownTerm: ownLog.knownTerm(at: pending.previous), last: ownLog.last)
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
    let leader = peers.log(ofLeaderOf: message.term.value)
    if case .installSnapshotRequest(let request) = message.body {
      snapshots.expect(request.snapshot, from: leader)
      if isPlaced { return }
    }
    guard isPlaced, let request = message.body.append, let previous = request.prevLogIndex.value,
      let count = request.entries.count.value
    else { return handling.loseEffect(on: &ownLog, after: commitState.floor) }
    handling.pending = PendingAppend(
      previous: previous, previousTerm: request.prevLogTerm.value ?? leader?.knownTerm(at: previous),
      count: UInt64(clamping: count), log: ownLog,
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
