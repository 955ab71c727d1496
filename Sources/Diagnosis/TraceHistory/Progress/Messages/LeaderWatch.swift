import TraceEvents

/// Finds a leader that stops sending, does not bring a follower up to date, does not commit, or ignores a later term.
///
/// Raft §5.1 to §5.4.2 and Figure 2 (Leaders). Replies may be late, so only the reply to a request that was sent after the leader
/// knew better counts against it.
///
/// - `LeaderSilent`: A leader that waits for no reply is idle. Or it sends a follower nothing for 200 ms and twice its
///   heartbeat interval, until that follower starts an election.
/// - `StaleLeader`: After a reply with a later term, a leader repeatedly sends requests of its old term. The same holds
///   after a later leader's request, unless a line shows the old leader in a later term. A request with fewer entries or a
///   lower leaderCommit than an earlier one was queued, and does not count.
/// - `FollowerStuck`: Repeatedly, a leader does not lower prevLogIndex after a rejection, sends an installed snapshot again,
///   or withholds entries; or a follower rejects a request that follows its last entry. In a failed test, so does lowering
///   prevLogIndex by one entry at a time. Those rejections add up over all leaderships since the follower last accepted a
///   request.
/// - `CommitStalled`: A majority repeatedly acknowledges an entry of the leader's term that leaderCommit does not reach, or
///   a follower repeatedly accepts a leaderCommit that its own commit index does not reach.
///
/// Rejections and overdue commits that went on for 5 s are reported even if they ended.
struct LeaderWatch {
  private struct Call {
    var previous: LogIndex?
    var reach: LogIndex?
    var isSnapshot: Bool
    /// Its place among the leader's requests.
    var number: Int
  }

  /// Replies that should have changed what the leader sends.
  private struct Run {
    var index: LogIndex
    /// The number of requests that had been sent when the first of them arrived.
    var since: Int
    var repetition: Repetition

    /// Counts a reply, unless its request was sent before the leader knew better.
    mutating func addReply(to call: Call, _ stamp: Stamp) {
      if call.number > since { repetition.add(stamp) }
    }
  }

  private struct Follower {
    var calls: [UInt64?: Call] = [:]
    var lastSent: Stamp
    var lastNumber = 0
    var isAnswered = false
    var isLastEmpty = false
    /// The time between the latest two consecutive heartbeats.
    var interval: Duration?
    var highestSent = LogIndex.zero
    /// The last indices of the requests that were taken for queued ones.
    var queuedReaches: Set<LogIndex> = []
    var match = LogIndex.zero
    /// The rejections that have not led to a lower prevLogIndex, and those that led to the next lower one.
    var rejections: Run?
    var steps: Repetition?
    /// The values of prevLogIndex that the run of `rejections` has met, and the highest of them.
    var rejected: Set<LogIndex> = []
    var highestRejected = LogIndex.zero
    /// The rejections since prevLogIndex last fell, each of which may lower it by one.
    var recentRejections: UInt64 = 0
    var answer: (answer: LatestEntry.Answer, line: SourcePosition)?
    /// The reply that raised `match`.
    var matchLine: SourcePosition?
    var snapshots: Run?
    var withheld: Run?
    /// How often it has acknowledged the entry that is due to be committed.
    var confirmations = 0

    /// Takes in a request that the leader sends to it.
    mutating func note(_ call: Call, rpc: UInt64?, _ stamp: Stamp) {
      let isEmpty = !call.isSnapshot && call.reach == call.previous
      if isEmpty, isLastEmpty { interval = lastSent.duration(to: stamp) }
      lastSent = stamp
      lastNumber = call.number
      isAnswered = false
      isLastEmpty = isEmpty
      let reach = call.reach ?? LogIndex(.max)
      if reach > highestSent {
        highestSent = reach
        withheld = nil
      }
      if let previous = call.previous { noteBackoff(to: previous, stamp) }
      if calls.count == callMaximum { calls = [:] }
      calls[rpc] = call
    }

    /// Forgets the rejections that a request's prevLogIndex responds to.
    private mutating func noteBackoff(to previous: LogIndex, _ stamp: Stamp) {
      if let rejectedIndex = rejections?.index, previous < rejectedIndex {
        // The leader has gone back, even if that request is never answered.
        rejections?.repetition = Repetition(stamp)
      } else if previous < highestRejected, !rejected.contains(previous) {
        // It has gone back from a later rejection, as a leader does whose heartbeats name its last entry.
        rejections = nil
        highestRejected = .zero
      }
    }

    /// What the leader has heard from it about an entry, and the line that shows this.
    func answer(about index: LogIndex) -> (answer: LatestEntry.Answer, line: SourcePosition) {
      if match >= index, let matchLine { return (.acknowledged, matchLine) }
      return answer ?? (.none, lastSent.position)
    }
  }

  private static let callMaximum = 4096
  /// A leader may discard a reply as outdated, so each server of the majority must have acknowledged this often.
  private static let confirmationMinimum = 3

  let term: Term
  private(set) var isInOffice = true
  let server: ServerID
  private var followers: [ServerID: Follower] = [:]
  private var sentCount = 0
  private var firstOwnEntry: LogIndex?
  private var sentCommit: LogIndex?
  private var state = Observation()
  private var stall: Run?
  private var pause: ProgressFailure?
  /// The first long standstill of each kind that has ended.
  private var ended: [ProgressFailure] = []
  private var hasShownRequest = false
  /// The requests since a reply with a later term.
  private var overdue: (peer: ServerID, repetition: Repetition)?
  /// The same since another leader's request, as long as no line shows the server in a later term.
  private var ignored: (peer: ServerID, request: MessageType, repetition: Repetition)?
  private var hasLeftTerm = false
  private var latest: LatestEntry?

  init(_ server: ServerID, term: Term) {
    self.server = server
    self.term = term
  }

  /// Whether the server has sent a request so recently that it may still refuse votes.
  func isRecent(at stamp: Stamp) -> Bool {
    followers.values.contains { !$0.lastSent.duration(to: stamp).isAtLeast(Thresholds.idle) }
  }

  mutating func depose() { isInOffice = false }

  /// Takes in the server's own term, as one of its lines shows it.
  mutating func noteOwnTerm(_ shown: Term) {
    if shown > term {
      hasLeftTerm = true
      ignored = nil
    }
  }

  /// Takes in a state that the server shows together with its term.
  mutating func observe(_ shown: Observation, in shownTerm: Term) {
    if shownTerm == term { state = shown }
    if shownTerm > term || shown.role == .known(.follower) { depose() }
    noteOwnTerm(shownTerm)
  }

  /// Takes in that a reply answers some request, in a source that shows none.
  mutating func assumeRequest(to peer: ServerID, rpc: UInt64?, _ stamp: Stamp) {
    guard !hasShownRequest else { return }
    sentCount += 1
    followers[peer, default: Follower(lastSent: stamp)].calls[rpc] = Call(
      isSnapshot: false, number: sentCount)
  }

  mutating func send(
    _ message: Message, to peer: ServerID, rpc: UInt64?, _ voters: [ServerID], _ stamp: Stamp
  ) {
    sentCount += 1
    if message.body.type == .appendEntriesRequest { hasShownRequest = true }
    // Requests that were built before the server left its term may be logged after that.
    if !hasLeftTerm, overdue != nil || ignored != nil, !wasQueued(message, to: peer) {
      overdue?.repetition.add(stamp)
      ignored?.repetition.add(stamp)
    }
    var call = Call(isSnapshot: true, number: sentCount)
    if case .appendEntriesRequest(let request) = message.body {
      call = Call(
        previous: request.prevLogIndex.value, reach: request.reach, isSnapshot: false, number: sentCount)
      note(request, voters, stamp)
    } else if case .installSnapshotRequest(let request) = message.body {
      call.reach = request.isDone == .known(false) ? .zero : request.snapshot.lastIncludedIndex
    }
    var follower = followers.removeValue(forKey: peer) ?? Follower(lastSent: stamp)
    follower.note(call, rpc: rpc, stamp)
    followers[peer] = follower
  }

  /// Whether a request says less than one that was sent before it, and so was built earlier.
  ///
  /// A leader that limits its batches also sends fewer entries, but it sends the same ones again and again.
  private mutating func wasQueued(_ message: Message, to peer: ServerID) -> Bool {
    guard case .appendEntriesRequest(let request) = message.body else { return false }
    if let commit = request.leaderCommit.value, let sentCommit, commit < sentCommit { return true }
    // A heartbeat may name any entry that the follower has.
    guard request.entries.count != .known(0), let reach = request.reach, let follower = followers[peer],
      reach < follower.highestSent, follower.queuedReaches.count < Self.callMaximum
    else { return false }
    return followers[peer]?.queuedReaches.insert(reach).inserted == true
  }

  private mutating func note(_ request: AppendEntriesRequest, _ voters: [ServerID], _ stamp: Stamp) {
    if let reach = request.reach, reach > latest?.index ?? .zero {
      let last =
        reach == request.prevLogIndex.value
        ? request.prevLogTerm : request.entries.entries.last { $0.index == reach }?.term
      latest = LatestEntry(
        leader: server, term: term, index: reach, entryTerm: last?.value, line: stamp.position)
    }
    let own =
      request.prevLog.value.flatMap { $0.term == term ? $0.index : nil }
      ?? request.entries.entries.first { $0.term == .known(term) }?.index
    if let own { firstOwnEntry = min(firstOwnEntry ?? own, own) }
    guard let commit = request.leaderCommit.or(state.commitIndex).value else { return }
    if let sentCommit, commit <= sentCommit { return }
    if stall?.repetition.isLongAlthoughEnded == true { keep(overdueCommit(voters)) }
    sentCommit = commit
    stall = nil
  }

  private mutating func keep(_ failure: ProgressFailure?) {
    guard var failure, !ended.contains(where: { $0.kind == failure.kind }) else { return }
    failure.lastsToEnd = false
    ended.append(failure)
  }

  mutating func receive(_ message: Message, rpc: UInt64?, _ stamp: Stamp, _ voters: [ServerID]) {
    guard let received = message.term.value ?? (rpc != nil && message.body.isResponse ? term : nil),
      received >= term
    else { return }
    guard received == term else { return yield(to: message, stamp, voters) }
    let (success, match): (Observed<Bool>, LogIndex?)
    switch message.body {
    case .appendEntriesResponse(let response):
      success = response.success
      match = response.matchIndex.value
    case .installSnapshotResponse(let response):
      success = response.success.or(.known(true))
      match = response.matchIndex.value
    default: return
    }
    let peer = message.source
    guard isInOffice,
      let call = rpc == nil ? followers[peer]?.calls[nil] : followers[peer]?.calls.removeValue(forKey: rpc)
    else { return }
    if call.number == followers[peer]?.lastNumber { followers[peer]?.isAnswered = true }
    // Without an `rpc` number, the reply may belong to another request than the latest.
    let paired = rpc == nil ? nil : call
    let reach = match ?? paired?.reach
    if let success = success.value {
      followers[peer]?.answer = (
        success ? .accepted(through: reach) : .rejected(previous: paired?.previous), stamp.position
      )
    }
    if success == .known(false) {
      reject(call, by: peer, stamp)
    } else if success == .known(true), let reach {
      accept(call, through: reach, by: peer, stamp)
      watchCommit(call, through: reach, by: peer, stamp, voters)
    } else {
      followers[peer]?.rejections = nil
      followers[peer]?.steps = nil
    }
  }

  /// Takes in a message of a later term.
  private mutating func yield(to message: Message, _ stamp: Stamp, _ voters: [ServerID]) {
    if message.body.type == .appendEntriesResponse {
      overdue = overdue ?? (message.source, Repetition(stamp))
    } else if message.body.isReplication, !message.body.isResponse, !hasLeftTerm {
      // A leader may ignore a vote request (dissertation §4.2.3), but not another leader.
      ignored = ignored ?? (message.source, message.body.type, Repetition(stamp))
    }
    defer { isInOffice = false }
    // A leader without a majority may have stepped down, and one without a reply may still be waiting for it.
    guard isInOffice, message.body.type == .requestVoteRequest,
      message.term.value?.rawValue == term.rawValue &+ 1,
      hasMajority(of: voters, where: \.isAnswered), let follower = followers[message.source],
      follower.isAnswered,
      let silence = follower.lastSent.duration(to: stamp),
      silence >= Thresholds.missedHeartbeat, silence / 2 >= follower.interval ?? .zero
    else { return }
    pause = ProgressFailure(
      .leaderSilent, of: server, peer: message.source, in: term, duration: silence,
      lines: [follower.lastSent.position, stamp.position])
    pause?.lastsToEnd = false
  }

  private func hasMajority(of voters: [ServerID], where holds: (Follower) -> Bool) -> Bool {
    !voters.isEmpty
      && voters.count { $0 == server || followers[$0].map(holds) == true }
        >= Quorum.majority(of: voters.count)
  }

  private mutating func reject(_ call: Call, by peer: ServerID, _ stamp: Stamp) {
    // Without its request, a rejection counts as one of the same prevLogIndex.
    guard let previous = call.previous ?? (hasShownRequest ? nil : .zero),
      var follower = followers.removeValue(forKey: peer)
    else { return }
    if let run = follower.rejections, previous >= run.index {
      let isInstalling = follower.calls.values.contains(where: \.isSnapshot)
      if !isInstalling { follower.rejections?.addReply(to: call, stamp) }
    } else {
      let fall = follower.rejections.map { $0.index.rawValue - previous.rawValue } ?? .max
      // Several rejections may each have lowered nextIndex before the next request was sent.
      if fall > follower.recentRejections { follower.steps = nil }
      if fall == 1 || follower.steps == nil { follower.steps.addOrBegin(stamp) }
      follower.rejections = Run(index: previous, since: sentCount, repetition: Repetition(stamp))
      follower.recentRejections = 0
      follower.rejected = []
      follower.highestRejected = previous
    }
    if follower.rejected.count < Self.callMaximum {
      follower.rejected.insert(previous)
      follower.highestRejected = max(follower.highestRejected, previous)
    }
    follower.recentRejections += 1
    followers[peer] = follower
  }

  private mutating func accept(_ call: Call, through reach: LogIndex, by peer: ServerID, _ stamp: Stamp) {
    guard var follower = followers.removeValue(forKey: peer) else { return }
    if reach > follower.match || reach >= follower.rejections?.index ?? .zero {
      if follower.rejections?.repetition.isLongAlthoughEnded == true { keep(rejections(by: peer, follower)) }
      follower.rejections = nil
      follower.steps = nil
    }
    if !call.isSnapshot || call.reach == .zero {
      follower.snapshots = nil
    } else if follower.snapshots?.index == reach {
      follower.snapshots?.addReply(to: call, stamp)
    } else {
      follower.snapshots = Run(index: reach, since: sentCount, repetition: Repetition(stamp))
    }
    if reach > follower.match {
      follower.match = reach
      follower.matchLine = stamp.position
    }
    if let last = state.lastLogIndex.value, last > follower.highestSent,
      follower.match >= follower.highestSent
    {
      follower.withheld =
        follower.withheld ?? Run(index: last, since: sentCount, repetition: Repetition(stamp))
      follower.withheld?.addReply(to: call, stamp)
    }
    followers[peer] = follower
  }

  private mutating func watchCommit(
    _ call: Call, through reach: LogIndex, by peer: ServerID, _ stamp: Stamp, _ voters: [ServerID]
  ) {
    if let stall {
      guard call.number > stall.since, reach >= stall.index else { return }
      followers[peer]?.confirmations += 1
      self.stall?.repetition.add(stamp)
    } else if let firstOwnEntry, let sentCommit, sentCommit.rawValue < .max,
      case let due = max(sentCommit.next, firstOwnEntry), hasMajority(of: voters, where: { $0.match >= due })
    {
      stall = Run(index: due, since: sentCount, repetition: Repetition(stamp))
      for peer in followers.keys { followers[peer]?.confirmations = 0 }
    }
  }

  /// The failure of a leader that has sent nothing for too long, although it waits for no reply.
  func silence(until last: Stamp, patience: Duration) -> ProgressFailure? {
    guard followers.values.allSatisfy(\.isAnswered),
      let sent = followers.values.max(by: { $0.lastNumber < $1.lastNumber })?.lastSent,
      let silence = sent.duration(to: last), silence > patience
    else { return nil }
    return ProgressFailure(
      .leaderSilent, of: server, in: term, duration: silence, lines: [sent.position, last.position])
  }

  /// Nil if the requests show no entry.
  var latestEntry: LatestEntry? {
    guard var latest else { return nil }
    latest.commit = sentCommit
    for (peer, follower) in followers.sorted(by: { $0.key < $1.key }) {
      let (answer, line) = follower.answer(about: latest.index)
      latest.followers.append(LatestEntry.Follower(server: peer, answer: answer, line: line))
    }
    return latest
  }

  /// The followers for which the leader is lowering nextIndex by one entry at a time.
  var backoffs: [Backoff] {
    followers.compactMap { peer, follower in
      guard let steps = follower.steps, steps.count > 2, let index = follower.rejections?.index else {
        return nil
      }
      return Backoff(
        leader: server, term: term, follower: peer, steps: steps, index: index, isCurrent: isInOffice)
    }
  }

  func failures(_ voters: [ServerID]) -> [ProgressFailure] {
    let ofFollowers = followers.sorted { $0.key < $1.key }.flatMap { peer, follower in
      [
        rejections(by: peer, follower),
        failure(.snapshotRepeated, peer, follower.snapshots?.repetition, [follower.snapshots?.index]),
        failure(
          .entriesNotSent, peer, follower.withheld?.repetition,
          [follower.highestSent, follower.withheld?.index]),
      ]
    }
    var ignoring = failure(.staleLeader, ignored?.peer, ignored?.repetition, [])
    ignoring?.request = ignored?.request
    let stale = failure(.staleLeader, overdue?.peer, overdue?.repetition, []) ?? ignoring
    return (ofFollowers + [stale, overdueCommit(voters), pause]).compactMap { $0 } + ended
  }

  private func rejections(by peer: ServerID, _ follower: Follower) -> ProgressFailure? {
    failure(
      .nextIndexStuck, peer, follower.rejections?.repetition,
      [hasShownRequest ? follower.rejections?.index : nil])
  }

  private func overdueCommit(_ voters: [ServerID]) -> ProgressFailure? {
    guard let stall, hasMajority(of: voters, where: { $0.confirmations >= Self.confirmationMinimum }) else {
      return nil
    }
    let kind: ProgressFailure.Kind =
      switch state.commitIndex {
      case .known(let commit) where commit >= stall.index: .commitNotSent
      case .known: .commitStalled
      case .unknown: .commitNotShown
      }
    var failure = failure(kind, nil, stall.repetition, [sentCommit, stall.index])
    failure?.voters = followers.filter { $0.value.match >= stall.index }.keys.sorted()
    return failure
  }

  private func failure(
    _ kind: ProgressFailure.Kind, _ peer: ServerID?, _ repetition: Repetition?, _ indices: [LogIndex?]
  ) -> ProgressFailure? {
    guard let repetition, repetition.isLasting else { return nil }
    var failure = ProgressFailure(
      kind, of: server, peer: peer, in: term, repetition, indices: indices.compactMap { $0 })
    failure.lastsToEnd = isInOffice || kind == .staleLeader
    return failure
  }
}
