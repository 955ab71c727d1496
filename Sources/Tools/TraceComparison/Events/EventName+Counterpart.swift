import TraceEvents

extension EventName {
  /// The opposite decision on a vote request; a source that logs granted votes is assumed to log refused ones too.
  var counterpart: EventName? {
    switch self {
    case .voteGranted: .voteRefused
    case .voteRefused: .voteGranted
    case .preVoteGranted: .preVoteRefused
    case .preVoteRefused: .preVoteGranted
    case .start, .stop, .crash, .serverNamed, .roleChanged, .campaignStarted, .leaderObserved, .messageSent,
      .messageReceived, .messageDropped, .messageDuplicated, .entriesAppended, .logTruncated, .persisted,
      .committed, .applied, .snapshotTaken, .snapshotInstalled, .configurationProposed, .configurationInUse,
      .clientCalled, .clientReturned, .leaseHeld, .troubleReported, .observed:
      nil
    }
  }

  /// Whether a trace with these counts of events has neither this event nor its counterpart.
  func isAbsent(from counts: [EventName: Int]) -> Bool {
    counts[self] == nil && counterpart.flatMap { counts[$0] } == nil
  }
}
