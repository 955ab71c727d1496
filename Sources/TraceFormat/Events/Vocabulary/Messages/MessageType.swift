/// The kinds of messages, named as in the Raft paper and the dissertation.
package enum MessageType: String, CaseIterable, Sendable {
  case requestVoteRequest = "RequestVoteRequest"
  case requestVoteResponse = "RequestVoteResponse"
  case preVoteRequest = "PreVoteRequest"
  case preVoteResponse = "PreVoteResponse"
  case appendEntriesRequest = "AppendEntriesRequest"
  case appendEntriesResponse = "AppendEntriesResponse"
  case installSnapshotRequest = "InstallSnapshotRequest"
  case installSnapshotResponse = "InstallSnapshotResponse"
  case timeoutNow = "TimeoutNow"
  case readIndexRequest = "ReadIndexRequest"
  case readIndexResponse = "ReadIndexResponse"
}

extension MessageType {
  /// Whether it is an AppendEntries or InstallSnapshot request, to which a candidate of its term has to yield.
  ///
  /// Raft §5.2, §7.
  package var isReplication: Bool { self == .appendEntriesRequest || self == .installSnapshotRequest }
}

extension MessageBody {
  package var type: MessageType {
    switch self {
    case .requestVoteRequest: .requestVoteRequest
    case .requestVoteResponse: .requestVoteResponse
    case .preVoteRequest: .preVoteRequest
    case .preVoteResponse: .preVoteResponse
    case .appendEntriesRequest: .appendEntriesRequest
    case .appendEntriesResponse: .appendEntriesResponse
    case .installSnapshotRequest: .installSnapshotRequest
    case .installSnapshotResponse: .installSnapshotResponse
    case .timeoutNow: .timeoutNow
    case .readIndexRequest: .readIndexRequest
    case .readIndexResponse: .readIndexResponse
    }
  }

  /// Whether the message answers another.
  @inlinable
  package var isResponse: Bool {
    switch self {
    case .requestVoteResponse, .preVoteResponse, .appendEntriesResponse, .installSnapshotResponse,
      .readIndexResponse:
      true
    case .requestVoteRequest, .preVoteRequest, .appendEntriesRequest, .installSnapshotRequest, .timeoutNow,
      .readIndexRequest:
      false
    }
  }

  package var isReplication: Bool { type.isReplication }
}
