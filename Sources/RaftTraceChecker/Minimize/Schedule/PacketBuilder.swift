import RaftModel
import TraceFormat

/// Turns the messages of a trace into packets of the model, filling omitted fields from the sender's state.
struct PacketBuilder {
  let views: [ServerView]
  let numbers: ServerNumbers
  let payloads: EntryPayloads
  /// Whether raft-trace wrote the trace.
  let isOwn: Bool

  private subscript(i: ServerID) -> ServerView { views[Int(i.rawValue)] }

  /// Returns nil for a message that the model does not have.
  ///
  /// - Parameters:
  ///   - request: the request that the message answers, if it is known.
  ///   - isTransfer: whether the sender campaigns because of TimeoutNow.
  func packet(
    _ message: Message, from i: ServerID, to j: ServerID, answering request: Packet?, isTransfer: Bool
  ) -> Packet? {
    let term = message.term.value ?? self[i].currentTerm
    switch message.body {
    case .requestVoteRequest(let body):
      return .requestVoteRequest(
        from: i, to: j, term: term, lastLog: lastLog(body.lastLogIndex, body.lastLogTerm, of: i),
        isTransfer: body.isLeadershipTransfer.value ?? isTransfer)
    case .requestVoteResponse(let body):
      return .requestVoteResponse(
        from: i, to: j, term: term, voteGranted: body.voteGranted.value ?? (self[i].votedFor == j))
    case .preVoteRequest(let body):
      return .preVoteRequest(
        from: i, to: j, term: message.term.value ?? Term(term.rawValue + 1),
        lastLog: lastLog(body.lastLogIndex, body.lastLogTerm, of: i))
    case .preVoteResponse(let body):
      let isGranted = body.voteGranted.value ?? true
      // Dissertation §9.6 does not say whether a grant has the voter's term or the one that was asked for.
      let asked = request?.term ?? Term(self[j].currentTerm.rawValue + 1)
      return .preVoteResponse(from: i, to: j, term: isGranted ? asked : term, voteGranted: isGranted)
    case .appendEntriesRequest(let body): return appendEntries(body, from: i, to: j, term: term)
    case .appendEntriesResponse(let body):
      return answer(body, from: i, to: j, term: term, request)
    case .installSnapshotRequest(let body):
      return .installSnapshotRequest(from: i, to: j, term: term, snapshot: snapshot(body.snapshot, of: i))
    case .installSnapshotResponse(let body):
      let isDone = body.success.value ?? true
      return .installSnapshotResponse(
        from: i, to: j, term: term,
        matchIndex: isDone
          ? body.matchIndex.value ?? request?.snapshot.position.index ?? self[i].log.snapshot.position.index
          : .zero)
    case .timeoutNow: return .timeoutNow(from: i, to: j, term: term)
    case .readIndexRequest, .readIndexResponse: return nil
    }
  }

  private func lastLog(_ index: Observed<LogIndex>, _ term: Observed<Term>, of i: ServerID) -> LogPosition {
    let log = self[i].log
    let index = index.value ?? log.lastIndex
    return LogPosition(term: term.value ?? log.term(at: index) ?? log.lastTerm, index: index)
  }

  private func appendEntries(
    _ body: AppendEntriesRequest, from i: ServerID, to j: ServerID, term: Term
  ) -> Packet {
    let log = self[i].log
    let index =
      body.prevLogIndex.value ?? body.entries.entries.first?.index.previous
      ?? min(self[i].acknowledged[j], log.lastIndex)
    let prevLog = LogPosition(
      term: body.prevLogTerm.value ?? log.term(at: index) ?? .zero, index: index)
    return .appendEntriesRequest(
      from: i, to: j, term: term, prevLog: prevLog, entries: entries(body.entries, after: index, of: i),
      leaderCommit: body.leaderCommit.value ?? self[i].commitIndex, round: self[i].heartbeatRound)
  }

  /// The first entries of a message, as many as a packet holds; those not shown are the sender's.
  private func entries(_ batch: EntryBatch, after index: LogIndex, of i: ServerID) -> EntryList {
    var list = EntryList()
    let log = self[i].log
    let count = max(batch.count.value ?? batch.entries.count, batch.entries.count)
    for offset in 1...UInt64(EntryList.capacity) where offset <= UInt64(max(0, count)) {
      let position = LogIndex(index.rawValue + offset)
      let shown = batch.entries.first { $0.index == position }
      let own = log[position]
      if let shown, let own, shown.term.agrees(own.term) {
        list.append(own)
      } else if let shown {
        list.append(payloads.entry(shown, term: self[i].currentTerm, at: i))
      } else if let own {
        list.append(own)
      } else {
        break
      }
    }
    return list
  }

  private func answer(
    _ body: AppendEntriesResponse, from i: ServerID, to j: ServerID, term: Term, _ request: Packet?
  ) -> Packet {
    let isAccepted = body.success.value ?? true
    let matchIndex: LogIndex
    if isAccepted {
      matchIndex = body.matchIndex.value ?? request?.lastNewIndex ?? self[i].log.lastIndex
    } else if isOwn {
      matchIndex = body.conflictIndex.value ?? .zero
    } else {
      let refused = request?.prevLog.index ?? body.conflictIndex.value ?? self[i].log.lastIndex.next
      matchIndex = min(refused, body.conflictIndex.value ?? refused)
    }
    let isCurrent = request?.term == self[i].currentTerm
    return .appendEntriesResponse(
      from: i, to: j, term: term, success: isAccepted, matchIndex: matchIndex,
      round: isCurrent ? request?.round ?? 0 : 0)
  }

  /// The model's form of a snapshot.
  ///
  /// Fields that the line omits are taken from the server's log.
  func snapshot(_ shown: Snapshot, of i: ServerID) -> ServerLog.SnapshotState {
    let log = self[i].log
    let index = shown.lastIncludedIndex
    let membership =
      shown.configuration.value.map { numbers.membership($0) } ?? (isOwn ? .none : log.membership(at: index))
    let content = shown.content.value.map { UInt32(truncatingIfNeeded: $0.rawValue) }
    return ServerLog.SnapshotState(
      position: LogPosition(
        term: shown.lastIncludedTerm.value ?? log.term(at: index) ?? self[i].currentTerm, index: index),
      membership: membership, content: content ?? 0)
  }
}
