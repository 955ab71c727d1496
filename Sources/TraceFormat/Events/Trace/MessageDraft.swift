/// The fields of a message while a reader gathers them.
package struct MessageDraft: Sendable {
  package var type: MessageType?
  package var source: Observed<ServerID> = .unknown
  package var destination: Observed<ServerID> = .unknown
  package var term: Observed<Term> = .unknown
  package var lastLogIndex: Observed<LogIndex> = .unknown
  package var lastLogTerm: Observed<Term> = .unknown
  package var isLeadershipTransfer: Observed<Bool> = .unknown
  package var voteGranted: Observed<Bool> = .unknown
  package var prevLogIndex: Observed<LogIndex> = .unknown
  package var prevLogTerm: Observed<Term> = .unknown
  package var entries = EntryBatch()
  package var leaderCommit: Observed<LogIndex> = .unknown
  package var success: Observed<Bool> = .unknown
  package var matchIndex: Observed<LogIndex> = .unknown
  package var conflictIndex: Observed<LogIndex> = .unknown
  package var conflictTerm: Observed<Term> = .unknown
  package var lastIncludedIndex: Observed<LogIndex> = .unknown
  package var lastIncludedTerm: Observed<Term> = .unknown
  package var configuration: Observed<ConfigurationID> = .unknown
  package var content: Observed<PayloadHash> = .unknown
  package var isDone: Observed<Bool> = .unknown
  package var context: Observed<PayloadHash> = .unknown
  package var readIndex: Observed<LogIndex> = .unknown

  package init() {}

  /// The typed message.
  ///
  /// - Throws: the first required field that is missing.
  package func finish() throws(MissingField) -> Message {
    Message(source: try require(source, "from"), destination: destination, term: term, body: try body())
  }

  private func body() throws(MissingField) -> MessageBody {
    guard let type else { throw MissingField("type") }
    switch type {
    case .requestVoteRequest:
      return .requestVoteRequest(
        RequestVoteRequest(
          lastLogIndex: lastLogIndex, lastLogTerm: lastLogTerm, isLeadershipTransfer: isLeadershipTransfer))
    case .requestVoteResponse: return .requestVoteResponse(RequestVoteResponse(voteGranted: voteGranted))
    case .preVoteRequest:
      return .preVoteRequest(PreVoteRequest(lastLogIndex: lastLogIndex, lastLogTerm: lastLogTerm))
    case .preVoteResponse: return .preVoteResponse(PreVoteResponse(voteGranted: voteGranted))
    case .appendEntriesRequest:
      return .appendEntriesRequest(
        AppendEntriesRequest(
          prevLogIndex: prevLogIndex, prevLogTerm: prevLogTerm, entries: entries, leaderCommit: leaderCommit))
    case .appendEntriesResponse:
      return .appendEntriesResponse(
        AppendEntriesResponse(
          success: success, matchIndex: matchIndex, conflictIndex: conflictIndex, conflictTerm: conflictTerm))
    case .installSnapshotRequest:
      return .installSnapshotRequest(InstallSnapshotRequest(snapshot: try snapshot(), isDone: isDone))
    case .installSnapshotResponse:
      return .installSnapshotResponse(InstallSnapshotResponse(success: success, matchIndex: matchIndex))
    case .timeoutNow: return .timeoutNow
    case .readIndexRequest: return .readIndexRequest(ReadIndexRequest(context: context))
    case .readIndexResponse:
      return .readIndexResponse(ReadIndexResponse(context: context, readIndex: readIndex))
    }
  }

  private func snapshot() throws(MissingField) -> Snapshot {
    Snapshot(
      lastIncludedIndex: try require(lastIncludedIndex, "lastIncludedIndex"),
      lastIncludedTerm: lastIncludedTerm, configuration: configuration, content: content)
  }
}
