import TraceCore

/// The effects of a received message on the lines that follow.
///
/// Raft §5.1 and Figure 2 (All Servers, and the receivers of the RPCs).
extension Replay {
  mutating func receive(_ message: Message, _ line: ReplayLine) {
    let s = line.slot
    checkSent(message, line)
    noteAnswer(message, line)
    servers[s].cause = ReceivedMessage(message: message, position: line.event.position)
    if message.body.bindsReceiver {
      servers[s].highestReceivedTerm = max(servers[s].highestReceivedTerm, message.term.value ?? Term(.max))
    }
    servers[s].pending = nil
    servers[s].pendingSnapshot = nil
    servers[s].hasUnknownEffect = false
    guard let own = servers[s].term else { return receiveUnplaced(message, s) }
    guard let term = message.term.value else { return receiveVaguely(message, line) }
    // A granted pre-vote carries the term of the campaign to come.
    if case .preVoteResponse(let response) = message.body, response.voteGranted == .known(true) { return }
    if term > own { adopt(term, of: message, line) }
    if term <= own, servers[s].adopted != nil { notePendingAdoption(despite: message, term, s) }
    guard term == servers[s].term else { return }
    take(message, line)
  }

  /// Checks that a received message was sent, if the trace covers its sender in that term.
  private mutating func checkSent(_ message: Message, _ line: ReplayLine) {
    guard line.dialect.isOrdered, line.dialect.showsMessages,
      let sender = slot(of: message.source, beside: line.slot),
      let since = servers[sender].seenSince, let term = message.term.value, term > since,
      !message.body.isUntraced(by: line), let wasSent = sent.contains(message)
    else { return }
    findings.tested()
    if wasSent { return }
    findings.refute(
      line, .received(message), [NearMiss(of: .messageWasSent, expected: .server(message.source))])
  }

  /// Adopts a message's higher term, except that of a vote request, which waits for the server's next line.
  ///
  /// Dissertation §4.2.3: a server may ignore vote requests while it has a leader.
  private mutating func adopt(_ term: Term, of message: Message, _ line: ReplayLine) {
    let s = line.slot
    guard message.body.bindsReceiver, let own = servers[s].term else { return }
    if case .requestVoteRequest = message.body { return }
    if line.has(.mayIgnoreAnswers), mayIgnore(message.body, s) { return }
    var adoption = Adoption(term: term, from: own)
    if message.body.isHarmlessToIgnore, let earlier = servers[s].adopted {
      // No line has shown yet whether the server adopted an earlier message's term.
      adoption.ignoring = earlier.ignoring
    } else if message.body.isHarmlessToIgnore {
      adoption.ignoring = Adoption.Ignoring(
        message: line.witness(.received(message)), state: servers[s].termState,
        isKnownDivergence: mayIgnore(message.body, s))
    }
    leaveLeadership(s)
    let role = servers[s].role
    servers[s].enter(term, vote: .known(nil), role: role == .learner ? .learner : .follower)
    servers[s].following.isWhole = line.dialect.showsMessages
    servers[s].adopted = adoption
  }

  /// Takes in a message that arrives before a line shows whether the server has adopted a term.
  ///
  /// If it has not, it may have acted on a message of its old term, so less is known about its state in that term.
  private mutating func notePendingAdoption(despite message: Message, _ term: Term, _ s: Int) {
    if term == servers[s].adopted?.from {
      servers[s].adopted?.ignoring?.state.blur()
    } else if term == servers[s].adopted?.term, !message.body.isHarmlessToIgnore {
      servers[s].adopted?.ignoring = nil
    }
  }

  /// Whether the divergence `mayIgnoreAnswers` lets the server ignore this message.
  private func mayIgnore(_ body: MessageBody, _ s: Int) -> Bool {
    switch body {
    case .appendEntriesResponse: servers[s].role != .leader
    case .requestVoteResponse, .preVoteResponse, .timeoutNow: true
    case .requestVoteRequest, .preVoteRequest, .appendEntriesRequest, .installSnapshotRequest,
      .installSnapshotResponse, .readIndexRequest, .readIndexResponse:
      false
    }
  }

  /// Takes in a message of the server's own term.
  private mutating func take(_ message: Message, _ line: ReplayLine) {
    let s = line.slot
    switch message.body {
    case .appendEntriesRequest(let request): follow(request, message, line)
    case .installSnapshotRequest(let request):
      guard message.source != servers[s].server, servers[s].role != .leader else { return }
      expect(whole(request.snapshot, message, s), s)
      servers[s].following.accept(request.snapshot.lastIncludedIndex)
      servers[s].following.leaderCommit = max(
        servers[s].following.leaderCommit, request.snapshot.lastIncludedIndex)
    case .requestVoteResponse(let response):
      if response.voteGranted == .known(false) { return }
      servers[s].election.votes.append(Supporter(server: message.source, position: line.event.position))
    case .appendEntriesResponse(let response):
      if response.success == .known(false) { return }
      servers[s].leadership.note(
        message.source, through: response.matchIndex.value ?? LogIndex(.max), at: line.event.position)
    case .installSnapshotResponse(let response):
      if response.success == .known(false) { return }
      servers[s].leadership.note(
        message.source, through: response.matchIndex.value ?? LogIndex(.max), at: line.event.position)
    case .requestVoteRequest, .preVoteRequest, .preVoteResponse, .timeoutNow, .readIndexRequest,
      .readIndexResponse:
      break
    }
  }

  /// Completes a snapshot whose message lacks lastIncludedTerm with the term from the leader's log.
  private func whole(_ shown: Snapshot, _ message: Message, _ s: Int) -> Snapshot {
    guard !shown.lastIncludedTerm.isKnown, let term = message.term.value,
      let leader = leaders.leader(of: term, servers[s].group, servers)
    else { return shown }
    var snapshot = shown
    snapshot.lastIncludedTerm = Observed(leader.log.term(at: shown.lastIncludedIndex))
    return snapshot
  }

  private mutating func follow(
    _ request: AppendEntriesRequest, _ message: Message, _ line: ReplayLine
  ) {
    let s = line.slot
    guard message.source != servers[s].server, servers[s].role != .leader else { return }
    // A leaderCommit that is not shown may be arbitrarily high.
    let leaderCommit = request.leaderCommit.value ?? LogIndex(.max)
    guard let previous = request.prevLogIndex.value, let count = request.entries.count.value else {
      servers[s].following.isWhole = false
      return followVaguely(s)
    }
    if count == 0, previous == .zero, line.has(.heartbeatsShowMatch) {
      servers[s].following.heartbeatCommit = max(servers[s].following.heartbeatCommit, leaderCommit)
    }
    let leader = message.term.value.flatMap { leaders.leader(of: $0, servers[s].group, servers) }
    let pending = PendingAppend(
      previous: previous, previousTerm: request.prevLogTerm.value ?? leader?.log.term(at: previous),
      count: UInt64(clamping: count), log: servers[s].log,
      terms: { request.entries.run(at: $0, after: previous, leader?.log) })
    servers[s].pending = pending
    if pending.isAcceptable == false {
      let own = servers[s].log.term(at: previous)
      servers[s].following.refuse(.init(reach: pending.reach, previous: pending.previousEntry, own: own))
    } else {
      servers[s].following.accept(pending.reach)
      servers[s].following.leaderCommit = max(servers[s].following.leaderCommit, leaderCommit)
    }
  }

  /// A message without a term may belong to the current one, so a reply may count and a request may have been accepted.
  private mutating func receiveVaguely(_ message: Message, _ line: ReplayLine) {
    guard message.body.isReplication else { return take(message, line) }
    servers[line.slot].following.isWhole = false
    receiveUnplaced(message, line.slot)
  }

  /// Handles a message whose term may or may not be the server's, so that a request may have been accepted.
  private mutating func receiveUnplaced(_ message: Message, _ s: Int) {
    if case .installSnapshotRequest(let request) = message.body { expect(request.snapshot, s) }
    if message.body.isReplication { followVaguely(s) }
  }

  /// Follows a request that does not show what it does to the log.
  private mutating func followVaguely(_ s: Int) {
    servers[s].hasUnknownEffect = true
    servers[s].log.forget(after: servers[s].commitFloor)
  }
}

extension MessageBody {
  /// Whether the message changes no log and asks for no vote, so that a receiver that ignores its term does no harm.
  fileprivate var isHarmlessToIgnore: Bool { isResponse || type == .timeoutNow }

  /// Whether the source shows the message only where it arrives.
  fileprivate func isUntraced(by line: ReplayLine) -> Bool {
    switch self {
    case .requestVoteResponse, .preVoteResponse, .timeoutNow: line.has(.untracedVoteAnswers)
    case .requestVoteRequest, .preVoteRequest, .appendEntriesRequest, .appendEntriesResponse,
      .installSnapshotRequest, .installSnapshotResponse, .readIndexRequest, .readIndexResponse:
      false
    }
  }
}

extension EntryBatch {
  /// The run of entries that begins at an index; the leader's log supplies the terms that the batch does not list.
  fileprivate func run(at index: LogIndex, after previous: LogIndex, _ leader: ReplayedLog?)
    -> PendingAppend.Run
  {
    // If the batch lists every entry, the wanted one is at offset `k` and no search is needed.
    let k = Int(clamping: index.rawValue - previous.rawValue) - 1
    let next =
      k < entries.count && entries[k].index == index ? entries[k] : entries.first { $0.index >= index }
    if let next, next.index == index { return (next.term.value ?? leader?.term(at: index), index) }
    let end = LogIndex(.max)
    return (leader?.term(at: index), min(next?.index.previous ?? end, leader?.endOfRun(at: index) ?? end))
  }
}
