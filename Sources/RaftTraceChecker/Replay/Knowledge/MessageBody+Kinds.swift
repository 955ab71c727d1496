extension Cited<Message> {
  var receipt: Witness { witness(.received(value)) }
}

extension MessageBody {
  /// Whether the message belongs to RequestVote, AppendEntries or InstallSnapshot.
  package var isChecked: Bool {
    switch self {
    case .preVoteRequest, .preVoteResponse, .timeoutNow, .readIndexRequest, .readIndexResponse: false
    default: true
    }
  }

  /// Whether the message grants a vote or acknowledges entries.
  var isConsent: Bool { isChecked && isPositive ?? (type == .installSnapshotResponse) }

  /// Whether the message carries its sender's current term, unlike a pre-vote request or grant (dissertation §9.6).
  var bindsReceiver: Bool { type == .preVoteResponse ? isPositive == false : type != .preVoteRequest }

  var append: AppendEntriesRequest? {
    if case .appendEntriesRequest(let request) = self { request } else { nil }
  }

  /// The end of the log in a vote request.
  var candidateLog: LogPosition? {
    if case .requestVoteRequest(let request) = self { request.lastLog.value } else { nil }
  }
}
