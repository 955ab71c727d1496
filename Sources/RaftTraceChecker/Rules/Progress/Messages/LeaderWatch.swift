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
    /// The term of the previous entry, or of a snapshot's last.
    var entryTerm: Term?
    var isSnapshot: Bool
    /// Its place among the leader's requests.
    var number: Int
  }

  /// Replies that should have changed what the leader sends.
  private struct Run {
    var index: LogIndex
    /// The number of requests that had been sent when the first of them arrived.
    var since: Int
    var streak: Streak

    /// Counts a reply, unless its request was sent before the leader knew better.
    mutating func addReply(to call: Call, _ line: SeenLine) {
      if call.number > since { streak.add(line) }
    }
  }

  private struct Follower {
    var calls: [UInt64?: Call] = [:]
    var lastSent: SeenLine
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
    var steps: Streak?
    /// The values of prevLogIndex that the run of `rejections` has met, and the highest of them.
    var rejected: Set<LogIndex> = []
    var highestRejected = LogIndex.zero
    /// The rejections since prevLogIndex last fell, each of which may lower it by one.
    var recentRejections: UInt64 = 0
    var answer: (answer: LatestEntry.Answer, line: SourcePosition)?
    /// The reply that raised `match`.
    var matchLine: SourcePosition?
    var snapshots: Run?
    /// The last entry of the snapshot that it has acknowledged last, and its rejections of the entries after that one.
    var installed: (last: LogPosition, rejections: Streak?)?
    var withheld: Run?
    /// How often it has acknowledged the entry that is due to be committed.
    var confirmations = 0

    /// Takes in a request that the leader sends to it.
    mutating func note(_ call: Call, rpc: UInt64?, _ line: SeenLine) {
      let isEmpty = !call.isSnapshot && call.reach == call.previous
      if isEmpty, isLastEmpty { interval = lastSent.duration(to: line) }
      lastSent = line
      lastNumber = call.number
      isAnswered = false
      isLastEmpty = isEmpty
      let reach = call.reach ?? LogIndex(.max)
      if reach > highestSent {
        highestSent = reach
        withheld = nil
      }
      if let previous = call.previous { noteBackoff(to: previous, line) }
      if calls.count == callMaximum { calls = [:] }
      calls[rpc] = call
    }

    /// Forgets the rejections that a request's prevLogIndex responds to.
    private mutating func noteBackoff(to previous: LogIndex, _ line: SeenLine) {
      if let rejectedIndex = rejections?.index, previous < rejectedIndex {
        // The leader has gone back, even if that request is never answered.
        rejections?.streak = Streak(line)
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
  private var dueCommit: Run?
  private var pause: Finding?
  /// The first long standstill of each kind that has ended.
  private var ended: [Finding] = []
  private var hasShownRequest = false
  /// The requests since a reply with a later term.
  private var overdue: (peer: ServerID, streak: Streak)?
  /// The same since another leader's request, as long as no line shows the server in a later term.
  private var ignored: (peer: ServerID, request: MessageType, streak: Streak)?
  private var hasLeftTerm = false
  private var latest: LatestEntry?

  init(_ server: ServerID, term: Term) {
    self.server = server
    self.term = term
  }

  /// Whether the server has sent a request so recently that it may still refuse votes.
  func isRecent(at line: SeenLine) -> Bool {
    followers.values.contains { !$0.lastSent.duration(to: line).isAtLeast(Thresholds.idle) }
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
  mutating func assumeRequest(to peer: ServerID, rpc: UInt64?, _ line: SeenLine) {
    guard !hasShownRequest else { return }
    sentCount += 1
    followers[peer, default: Follower(lastSent: line)].calls[rpc] = Call(
      isSnapshot: false, number: sentCount)
  }

  mutating func send(
    _ message: Message, to peer: ServerID, rpc: UInt64?, _ voters: [ServerID], _ line: SeenLine
  ) {
    sentCount += 1
    if message.body.type == .appendEntriesRequest { hasShownRequest = true }
    // Requests that were built before the server left its term may be logged after that.
    if !hasLeftTerm, overdue != nil || ignored != nil, !wasQueued(message, to: peer) {
      overdue?.streak.add(line)
      ignored?.streak.add(line)
    }
    var call = Call(isSnapshot: true, number: sentCount)
    if case .appendEntriesRequest(let request) = message.body {
      call = Call(
        previous: request.prevLogIndex.value, reach: request.reach, entryTerm: request.prevLogTerm.value,
        isSnapshot: false, number: sentCount)
      note(request, voters, line)
    } else if case .installSnapshotRequest(let request) = message.body {
      call.reach = request.isDone == .known(false) ? .zero : request.snapshot.lastIncludedIndex
      call.entryTerm = request.snapshot.lastIncludedTerm.value
    }
    var follower = followers.removeValue(forKey: peer) ?? Follower(lastSent: line)
    follower.note(call, rpc: rpc, line)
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

  private mutating func note(_ request: AppendEntriesRequest, _ voters: [ServerID], _ line: SeenLine) {
    if let reach = request.reach, reach > latest?.index ?? .zero {
      let last =
        reach == request.prevLogIndex.value
        ? request.prevLogTerm : request.entries.entries.last { $0.index == reach }?.term
      latest = LatestEntry(
        leader: server, term: term, index: reach, entryTerm: last?.value, line: line.position)
    }
    let own =
      request.prevLog.value.flatMap { $0.term == term ? $0.index : nil }
      ?? request.entries.entries.first { $0.term == .known(term) }?.index
    if let own { firstOwnEntry = min(firstOwnEntry ?? own, own) }
    guard let commit = request.leaderCommit.or(state.commitIndex).value else { return }
    if let sentCommit, commit <= sentCommit { return }
    if dueCommit?.streak.isLongAlthoughEnded == true { keep(overdueCommit(voters)) }
    sentCommit = commit
    dueCommit = nil
  }

  private mutating func keep(_ finding: Finding?) {
    guard var finding, !ended.contains(where: { $0.stall.kind == finding.stall.kind }) else { return }
    finding.stall.lastsToEnd = false
    ended.append(finding)
  }

  mutating func receive(_ message: Message, rpc: UInt64?, _ line: SeenLine, _ voters: [ServerID]) {
    guard let received = message.term.value ?? (rpc != nil && message.body.isResponse ? term : nil),
      received >= term
    else { return }
    guard received == term else { return yield(to: message, line, voters) }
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
        success ? .accepted(through: reach) : .rejected(previous: paired?.previous), line.position
      )
    }
    if success == .known(false) {
      reject(call, by: peer, line)
    } else if success == .known(true), let reach {
      accept(call, through: reach, by: peer, line)
      watchCommit(call, through: reach, by: peer, line, voters)
    } else {
      followers[peer]?.rejections = nil
      followers[peer]?.steps = nil
    }
  }

  /// Takes in a message of a later term.
  private mutating func yield(to message: Message, _ line: SeenLine, _ voters: [ServerID]) {
    if message.body.type == .appendEntriesResponse {
      overdue = overdue ?? (message.source, Streak(line))
    } else if message.body.isReplication, !message.body.isResponse, !hasLeftTerm {
      // A leader may ignore a vote request (dissertation §4.2.3), but not another leader.
      ignored = ignored ?? (message.source, message.body.type, Streak(line))
    }
    defer { isInOffice = false }
    // A leader without a majority may have stepped down, and one without a reply may still be waiting for it.
    guard isInOffice, message.body.type == .requestVoteRequest,
      message.term.value?.rawValue == term.rawValue &+ 1,
      hasMajority(of: voters, where: \.isAnswered), let follower = followers[message.source],
      follower.isAnswered,
      let silence = follower.lastSent.duration(to: line),
      silence >= Thresholds.missedHeartbeat, silence / 2 >= follower.interval ?? .zero
    else { return }
    pause = Finding(
      Stall(.leaderSilent, of: server, peer: message.source, in: term, duration: silence),
      citing: [follower.lastSent, line])
    pause?.stall.lastsToEnd = false
  }

  private func hasMajority(of voters: [ServerID], where holds: (Follower) -> Bool) -> Bool {
    !voters.isEmpty
      && voters.count { $0 == server || followers[$0].map(holds) == true }
        >= Quorum.majority(of: voters.count)
  }

  private mutating func reject(_ call: Call, by peer: ServerID, _ line: SeenLine) {
    // Without its request, a rejection counts as one of the same prevLogIndex.
    guard let previous = call.previous ?? (hasShownRequest ? nil : .zero),
      var follower = followers.removeValue(forKey: peer)
    else { return }
    let followsSnapshot =
      follower.installed?.last == call.entryTerm.map { LogPosition(term: $0, index: previous) }
    if followsSnapshot { follower.installed?.rejections.addOrBegin(line) }
    if let run = follower.rejections, previous >= run.index {
      let isInstalling = follower.calls.values.contains(where: \.isSnapshot)
      if !isInstalling { follower.rejections?.addReply(to: call, line) }
    } else {
      let fall = follower.rejections.map { $0.index.rawValue - previous.rawValue } ?? .max
      // Several rejections may each have lowered nextIndex before the next request was sent.
      if fall > follower.recentRejections { follower.steps = nil }
      if fall == 1 || follower.steps == nil { follower.steps.addOrBegin(line) }
      follower.rejections = Run(index: previous, since: sentCount, streak: Streak(line))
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

  private mutating func accept(_ call: Call, through reach: LogIndex, by peer: ServerID, _ line: SeenLine) {
    guard var follower = followers.removeValue(forKey: peer) else { return }
    if reach > follower.match || reach >= follower.rejections?.index ?? .zero {
      if follower.rejections?.streak.isLongAlthoughEnded == true { keep(rejections(by: peer, follower)) }
      follower.rejections = nil
      follower.steps = nil
    }
    if !call.isSnapshot || call.reach == .zero {
      follower.snapshots = nil
      follower.installed = nil
    } else if follower.snapshots?.index == reach {
      follower.snapshots?.addReply(to: call, line)
    } else {
      follower.snapshots = Run(index: reach, since: sentCount, streak: Streak(line))
      follower.installed = call.entryTerm.map { (LogPosition(term: $0, index: reach), nil) }
    }
    if reach > follower.match {
      follower.match = reach
      follower.matchLine = line.position
    }
    if let last = state.lastLogIndex.value, last > follower.highestSent,
      follower.match >= follower.highestSent
    {
      follower.withheld =
        follower.withheld ?? Run(index: last, since: sentCount, streak: Streak(line))
      follower.withheld?.addReply(to: call, line)
    }
    followers[peer] = follower
  }

  private mutating func watchCommit(
    _ call: Call, through reach: LogIndex, by peer: ServerID, _ line: SeenLine, _ voters: [ServerID]
  ) {
    if let dueCommit {
      guard call.number > dueCommit.since, reach >= dueCommit.index else { return }
      followers[peer]?.confirmations += 1
      self.dueCommit?.streak.add(line)
    } else if let firstOwnEntry, let sentCommit, sentCommit.rawValue < .max,
      case let due = max(sentCommit.next, firstOwnEntry), hasMajority(of: voters, where: { $0.match >= due })
    {
      dueCommit = Run(index: due, since: sentCount, streak: Streak(line))
      for peer in followers.keys { followers[peer]?.confirmations = 0 }
    }
  }

  /// The stall of a leader that has sent nothing for too long, although it waits for no reply.
  func silence(until last: SeenLine, patience: Duration) -> Finding? {
    guard followers.values.allSatisfy(\.isAnswered),
      let sent = followers.values.max(by: { $0.lastNumber < $1.lastNumber })?.lastSent,
      let silence = sent.duration(to: last), silence > patience
    else { return nil }
    return Finding(
      Stall(.leaderSilent, of: server, in: term, duration: silence), citing: [sent, last])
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

  func stalls(_ voters: [ServerID]) -> [Finding] {
    let ofFollowers = followers.sorted { $0.key < $1.key }.flatMap { peer, follower in
      [
        rejections(by: peer, follower),
        snapshotLoop(with: peer, follower),
        stall(
          .entriesNotSent, peer, follower.withheld?.streak,
          [follower.highestSent, follower.withheld?.index]),
      ]
    }
    let stale =
      stall(.staleLeader(request: nil), overdue?.peer, overdue?.streak, [])
      ?? stall(.staleLeader(request: ignored?.request), ignored?.peer, ignored?.streak, [])
    return (ofFollowers + [stale, overdueCommit(voters), pause]).compactMap { $0 } + ended
  }

  /// A leader rightly sends its snapshot again to a follower that rejects what continues it.
  private func snapshotLoop(with peer: ServerID, _ follower: Follower) -> Finding? {
    let loop = stall(.snapshotRepeated, peer, follower.snapshots?.streak, [follower.snapshots?.index])
    guard loop != nil, let (last, rejections) = follower.installed, let rejections, rejections.count > 1
    else { return loop }
    var stall = Stall(.entriesRejected(afterSnapshot: true), of: peer, peer: server, in: term)
    stall.lastsToEnd = isInOffice
    return Finding(stall, during: rejections, indices: [last.index, last.index])
  }

  private func rejections(by peer: ServerID, _ follower: Follower) -> Finding? {
    stall(
      .nextIndexStuck(followerEnd: nil), peer, follower.rejections?.streak,
      [hasShownRequest ? follower.rejections?.index : nil])
  }

  private func overdueCommit(_ voters: [ServerID]) -> Finding? {
    guard let dueCommit, hasMajority(of: voters, where: { $0.confirmations >= Self.confirmationMinimum })
    else {
      return nil
    }
    let kind: Stall.Kind =
      switch state.commitIndex {
      case .known(let commit) where commit >= dueCommit.index: .commitNotSent
      case .known: .commitStalled
      case .unknown: .commitNotShown
      }
    var finding = stall(kind, nil, dueCommit.streak, [sentCommit, dueCommit.index])
    finding?.stall.voters = followers.filter { $0.value.match >= dueCommit.index }.keys.sorted()
    return finding
  }

  private func stall(
    _ kind: Stall.Kind, _ peer: ServerID?, _ streak: Streak?, _ indices: [LogIndex?]
  ) -> Finding? {
    guard let streak, streak.isLasting else { return nil }
    var stall = Stall(kind, of: server, peer: peer, in: term)
    stall.lastsToEnd = isInOffice || stall.warningKind == .staleLeader
    return Finding(stall, during: streak, indices: indices.compactMap { $0 })
  }
}
