import TraceCore

/// The requests of the latest term in which a server has heard from a leader.
///
/// Raft Figure 2 (AppendEntries RPC). A value that a request does not show may be arbitrarily high.
struct Following {
  /// A request that had to be rejected.
  struct Refusal {
    var reach: LogIndex
    var previous: Cited<LogPosition>
    /// The term of the follower's own entry there; nil if it is missing or unknown.
    var ownTerm: Term?
    /// Where the follower's log ended.
    var last: LogIndex?
  }

  /// The requests that the running process may have accepted, judging by its log when they arrived.
  struct Acceptable {
    var reach = LogIndex.zero
    var leaderCommit = LogIndex.zero
    /// The highest leaderCommit in heartbeats that need no consistency check.
    var heartbeatCommit = LogIndex.zero
    var refusals: [Refusal] = []
  }

  fileprivate static let refusalMaximum = 64

  var term = Term.zero
  /// The highest index that the requests cover, with its line, and their highest commit index.
  var reach = LogIndex.zero
  var farthest: Cited<LogIndex>?
  var leaderCommit = LogIndex.zero
  /// The highest index in the requests that no process of the server had to reject.
  var unrefusedReach = LogIndex.zero
  /// The latest request with that commit index.
  var commitRequest: Cited<Message>?
  var acceptable = Acceptable()
  /// The index up to which its responses say that its log matches the leader's.
  var matched = LogIndex.zero
  var unfounded: UnfoundedMatch?
  /// The latest request that covers less than an earlier one, after which a faulty follower truncates its log.
  var shortRequest: (reach: LogIndex, witness: Witness)?
  /// Whether the server has rejected a request although it had acknowledged the preceding entry.
  var hasRejected = false
  /// Whether the server was already reported for staying in an earlier term.
  var hasKeptTerm = false
}

extension Step {
  /// What the requests of a term allow; nil if one of them may have no line.
  func acceptable(in term: Term) -> Following.Acceptable? {
    let beganInTerm =
      process.lines.start != nil && server.firstFollowedTerm != nil && server.following.term <= term
    guard beganInTerm || term >= server.firstFollowedTerm ?? Term(.max), server.following.term <= term else {
      return nil
    }
    return server.following.term == term ? server.following.acceptable : Following.Acceptable()
  }

  /// Takes in a leader's request.
  func follow(_ message: Message, correctedTo corrected: Message) {
    if process.isExact { expectEffect(of: corrected) }
    guard let term = message.term.value else {
      server.promises.forgetEntries()
      server.following.acceptable = .init(reach: LogIndex(.max), leaderCommit: LogIndex(.max))
      process.lines.start = nil
      return server.firstFollowedTerm = nil
    }
    let request = message.body.append
    let commit = message.body.commit ?? LogIndex(.max)
    let reach = request.map { $0.reach ?? LogIndex(.max) } ?? commit
    if server.hasEveryMessage { widenBounds(by: message, in: term, reach: reach, commit: commit) }
    releasePromise(to: request, in: term)
    if term > server.following.term { beginFollowing(term) }
    guard term == server.following.term else {
      // The request of a former leader may be handled before the one that deposes it.
      return server.settledCommit = max(server.settledCommit, min(commit, reach))
    }
    // A heartbeat that names no entry is usually handled without a look at the log.
    let namesEntry = reach > .zero || server.following.leaderCommit == .zero
    if namesEntry, reach < server.following.reach {
      server.following.shortRequest = (reach, event.witness(.received(message)))
    }
    if reach > server.following.reach { server.following.farthest = Cited(reach, by: event) }
    server.following.reach = max(server.following.reach, reach)
    if commit >= server.following.leaderCommit { server.following.commitRequest = Cited(message, by: event) }
    server.following.leaderCommit = max(server.following.leaderCommit, commit)
    if process.isExact { noteAcceptable(request, reach: reach, commit: commit) }
    let unrefused = process.isExact ? server.following.acceptable.reach : reach
    server.following.unrefusedReach = max(server.following.unrefusedReach, unrefused)
  }

  func beginFollowing(_ term: Term) {
    server.settledCommit = answeredCommitBound
    server.following = Following(term: term)
  }

  private func widenBounds(by message: Message, in term: Term, reach: LogIndex, commit: LogIndex) {
    if case .installSnapshotRequest(let request) = message.body {
      let witness = event.witness(.received(message))
      server.settledCommit = max(server.settledCommit, commit)
      if reach < process.applied.own?.index ?? .zero { process.applied.outdatedRequest = (reach, witness) }
      server.sentSnapshot = request.snapshot.lastIncludedTerm.value.map {
        (LogPosition(term: $0, index: reach), witness)
      }
    }
    if let request = message.body.append { noteNewEntries(of: request) }
    if !dialect.isOrdered, reach > group[term].sentIndex { group.hasEarlyReceipt = true }
    offerOpenRequests()
    // Another leader of the term may change the log of a candidate that wins later.
    if let k = server.knownCampaign(term), server.campaigns[k].leads == nil {
      server.campaigns[k].lastLog = nil
    }
    server.learn(commit: commit, at: event.position)
  }

  private func noteAcceptable(_ request: AppendEntriesRequest?, reach: LogIndex, commit: LogIndex) {
    if let refusal = request.flatMap({ refusal(of: $0, reach: reach) }) {
      let kept = server.following.acceptable.refusals.suffix(Following.refusalMaximum - 1)
      return server.following.acceptable.refusals = kept + [refusal]
    }
    if reach == .zero, has(.heartbeatsShowMatch) {
      server.following.acceptable.heartbeatCommit = max(server.following.acceptable.heartbeatCommit, commit)
    }
    server.following.acceptable.reach = max(server.following.acceptable.reach, reach)
    server.following.acceptable.leaderCommit = max(server.following.acceptable.leaderCommit, commit)
  }

  /// Why the log cannot accept a request; nil if it may.
  private func refusal(of request: AppendEntriesRequest, reach: LogIndex) -> Following.Refusal? {
    if let pending = process.pending, let isAcceptable = pending.isAcceptable {
      guard !isAcceptable else { return nil }
      return Following.Refusal(
        reach: reach, previous: Cited(pending.previousEntry, by: event),
        ownTerm: process.log.knownTerm(at: pending.previous), last: process.log.last)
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
    let leader = log(ofLeaderOf: message.term.value)
    if case .installSnapshotRequest(let request) = message.body {
      expect(request.snapshot, from: leader)
      if isPlaced { return }
    }
    guard isPlaced, let request = message.body.append, let previous = request.prevLogIndex.value,
      let count = request.entries.count.value
    else { return process.loseEffect() }
    process.pending = PendingAppend(
      previous: previous, previousTerm: request.prevLogTerm.value ?? leader?.knownTerm(at: previous),
      count: UInt64(clamping: count), log: process.log,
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
