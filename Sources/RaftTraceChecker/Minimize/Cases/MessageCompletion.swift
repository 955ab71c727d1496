import RaftModel
import TraceFormat

/// Turns a recorded message into the model's packets, with a value for each field that the trace does not show.
struct MessageCompletion {
  /// How the unknown fields compare with the receiver's state.
  enum Filling: CaseIterable {
    case low
    case agreeing
    case high
  }

  let filling: Filling
  let scale: CaseScale
  let receiver: ServerState

  /// Nil if the model has no such message, or if the trace does not show which entries it has.
  ///
  /// A request with more entries than a packet holds becomes several requests, each of which continues the previous one.
  func packets(for message: Message) -> [Packet]? {
    let source = scale(message.source)
    let own = CaseScale.own
    let term = self.term(message.term, own: receiver.currentTerm)
    let isPositive = message.body.isPositive ?? (filling != .low)
    switch message.body {
    case .requestVoteRequest(let request):
      return [
        .requestVoteRequest(
          from: source, to: own, term: term, lastLog: end(request.lastLogIndex, request.lastLogTerm),
          isTransfer: filling == .high)
      ]
    case .preVoteRequest(let request):
      return [
        .preVoteRequest(
          from: source, to: own, term: term, lastLog: end(request.lastLogIndex, request.lastLogTerm))
      ]
    case .requestVoteResponse:
      return [.requestVoteResponse(from: source, to: own, term: term, voteGranted: isPositive)]
    case .preVoteResponse:
      return [.preVoteResponse(from: source, to: own, term: term, voteGranted: isPositive)]
    case .appendEntriesRequest(let request): return packets(for: request, from: source, term: term)
    case .appendEntriesResponse(let reply):
      return [
        .appendEntriesResponse(
          from: source, to: own, term: term, success: isPositive, matchIndex: index(reply.matchIndex))
      ]
    case .installSnapshotRequest(let request):
      guard request.isDone != .known(false) else { return nil }
      let last = scale(request.snapshot.lastIncludedIndex)
      let position = LogPosition(
        term: entryTerm(request.snapshot.lastIncludedTerm, at: last, or: term), index: last)
      let snapshot = ServerLog.SnapshotState(position: position, membership: receiver.membership)
      return [.installSnapshotRequest(from: source, to: own, term: term, snapshot: snapshot)]
    case .installSnapshotResponse(let reply):
      return [
        .installSnapshotResponse(
          from: source, to: own, term: term, matchIndex: isPositive ? index(reply.matchIndex) : .zero)
      ]
    case .timeoutNow: return [.timeoutNow(from: source, to: own, term: term)]
    case .readIndexRequest, .readIndexResponse: return nil
    }
  }

  private func packets(for request: AppendEntriesRequest, from source: ServerID, term: Term) -> [Packet]? {
    guard let start = request.previousIndex, let count = request.entries.count.value else { return nil }
    let last = scale(start.adding(UInt64(count)))
    let leaderCommit = request.leaderCommit.value.map { scale($0) } ?? (filling == .low ? .zero : last)
    var previous = LogPosition(
      term: entryTerm(request.prevLogTerm, at: scale(start), or: term), index: scale(start))
    var packets: [Packet] = []
    repeat {
      let first = previous
      var entries = EntryList()
      while previous.index < last, entries.count < EntryList.capacity {
        let index = previous.index.next
        let shown = request.entries.entries.first { $0.index == scale.original(index) }?.term ?? .unknown
        previous = LogPosition(term: entryTerm(shown, at: index, or: term), index: index)
        entries.append(.command(term: previous.term, from: CaseScale.own))
      }
      packets.append(
        .appendEntriesRequest(
          from: source, to: CaseScale.own, term: term, prevLog: first, entries: entries,
          leaderCommit: leaderCommit))
    } while previous.index < last
    return packets
  }

  private func end(_ index: Observed<LogIndex>, _ term: Observed<Term>) -> LogPosition {
    guard index != .known(.zero) else { return .zero }
    return LogPosition(term: self.term(term, own: receiver.log.lastTerm), index: self.index(index))
  }

  private func entryTerm(_ shown: Observed<Term>, at index: LogIndex, or leadersTerm: Term) -> Term {
    index == .zero ? .zero : term(shown, own: receiver.log.term(at: index) ?? leadersTerm)
  }

  private func term(_ shown: Observed<Term>, own: Term) -> Term {
    if let term = shown.value { return scale(term) }
    switch filling {
    case .low: return Term(max(own.rawValue, 1) - 1)
    case .agreeing: return own
    case .high: return own.next
    }
  }

  private func index(_ shown: Observed<LogIndex>) -> LogIndex {
    shown.value.map { scale($0) } ?? (filling == .low ? .zero : receiver.log.lastIndex)
  }
}
