import TraceEvents

extension EventName {
  /// Whether an event of this name has the field; every event has `server` and `group`.
  ///
  /// A mapping that sets any other field is rejected, because the value would be lost silently.
  func takes(_ field: MappingField.EventField) -> Bool {
    field == .server || field == .group || details.contains(field)
  }

  var hasMessage: Bool {
    switch self {
    case .messageSent, .messageReceived, .messageDropped, .messageDuplicated: true
    case .start, .stop, .crash, .serverNamed, .roleChanged, .campaignStarted, .voteGranted, .voteRefused,
      .preVoteGranted, .preVoteRefused, .leaderObserved, .entriesAppended, .logTruncated, .persisted,
      .committed, .applied, .snapshotTaken, .snapshotInstalled, .configurationProposed, .configurationInUse,
      .clientCalled, .clientReturned, .leaseHeld, .troubleReported, .observed:
      false
    }
  }

  private var details: [MappingField.EventField] {
    switch self {
    case .start, .stop, .crash, .campaignStarted, .observed: []
    case .messageSent, .messageReceived, .messageDropped, .messageDuplicated: []
    case .serverNamed: [.name]
    case .roleChanged: [.role]
    case .voteGranted, .voteRefused, .preVoteGranted, .preVoteRefused:
      [.candidate, .term, .lastLogIndex, .lastLogTerm]
    case .leaderObserved: [.leader]
    case .entriesAppended: [.index, .term, .payload, .count]
    case .logTruncated: [.index]
    case .persisted: [.termAndVote, .lastLogIndex]
    case .committed: [.index, .term]
    case .applied: [.index, .term, .payload]
    case .snapshotTaken, .snapshotInstalled: [.index, .term, .payload, .voters, .outgoingVoters, .learners]
    case .configurationProposed, .configurationInUse: [.index, .voters, .outgoingVoters, .learners]
    case .clientCalled, .clientReturned: [.client, .request, .action, .key, .value, .outcome, .index]
    case .leaseHeld: [.begin, .end]
    case .troubleReported: [.trouble, .peer, .duration, .count, .index, .detail]
    }
  }
}
