import TraceEvents

/// The raw fields of a message; each type uses only some of them.
struct CCFPacket: Equatable {
  var type: CCFMessageType = .other
  var isPreVote = false
  var term: Observed<Term> = .unknown
  /// The last entry that is sent, with its term.
  var index: Observed<LogIndex> = .unknown
  var termOfIndex: Observed<Term> = .unknown
  var previousIndex: Observed<LogIndex> = .unknown
  var previousTerm: Observed<Term> = .unknown
  var leaderCommit: Observed<LogIndex> = .unknown
  /// The acknowledged index or, in a rejection, the index at which the logs may agree.
  var lastLogIndex: Observed<LogIndex> = .unknown
  var isSuccess: Observed<Bool> = .unknown
  var lastCommittableIndex: Observed<LogIndex> = .unknown
  var lastCommittableTerm: Observed<Term> = .unknown
  var isVoteGranted: Observed<Bool> = .unknown

  /// The corresponding Raft message; nil for types of other versions.
  ///
  /// - Parameter entries: a request's entries, as far as they are known.
  func message(from source: ServerID, to destination: ServerID?, entries: EntryBatch) -> Message? {
    guard let body = body(entries) else { return nil }
    // A pre-vote proposes the term after the one that CCF writes.
    let term = body.type == .preVoteRequest ? self.term.map(\.next) : self.term
    return Message(source: source, destination: Observed(destination), term: term, body: body)
  }

  /// The number of entries; 0 if the last index is not beyond the previous one.
  var count: Observed<UInt64> {
    guard let last = index.value, let previous = previousIndex.value else { return .unknown }
    return .known(last > previous ? last.rawValue - previous.rawValue : 0)
  }

  private func body(_ entries: EntryBatch) -> MessageBody? {
    switch type {
    case .appendEntries: .appendEntriesRequest(request(entries))
    case .appendEntriesResponse: .appendEntriesResponse(acknowledgement)
    case .requestVote where !isPreVote:
      .requestVoteRequest(
        RequestVoteRequest(lastLogIndex: lastCommittableIndex, lastLogTerm: lastCommittableTerm))
    case .requestVote, .requestPreVote:
      .preVoteRequest(PreVoteRequest(lastLogIndex: lastCommittableIndex, lastLogTerm: lastCommittableTerm))
    case .requestVoteResponse where !isPreVote:
      .requestVoteResponse(RequestVoteResponse(voteGranted: isVoteGranted))
    case .requestVoteResponse, .requestPreVoteResponse:
      .preVoteResponse(PreVoteResponse(voteGranted: isVoteGranted))
    case .proposeRequestVote: .timeoutNow
    case .other: nil
    }
  }

  /// A previous term of 0 means that the leader has no entry there.
  private func request(_ entries: EntryBatch) -> AppendEntriesRequest {
    let isMissing = previousTerm == .known(.zero) && previousIndex != .known(.zero)
    return AppendEntriesRequest(
      prevLogIndex: previousIndex, prevLogTerm: isMissing ? .unknown : previousTerm, entries: entries,
      leaderCommit: leaderCommit)
  }

  private var acknowledgement: AppendEntriesResponse {
    guard let isSuccess = isSuccess.value else { return AppendEntriesResponse() }
    if isSuccess { return AppendEntriesResponse(success: .known(true), matchIndex: lastLogIndex) }
    return AppendEntriesResponse(success: .known(false), conflictIndex: lastLogIndex)
  }
}
