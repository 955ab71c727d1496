import TraceEvents

extension EventName {
  /// The field in which a state shows the result of such an action; nil if it shows none.
  var resultField: ComparedField? {
    switch self {
    case .roleChanged, .campaignStarted: .role
    case .voteGranted: .votedFor
    case .leaderObserved: .leader
    case .entriesAppended, .logTruncated: .lastLogIndex
    case .committed: .commitIndex
    case .applied: .lastApplied
    case .snapshotTaken, .snapshotInstalled: .snapshotIndex
    case .configurationInUse: .configuration
    case .start, .stop, .crash, .serverNamed, .voteRefused, .preVoteGranted, .preVoteRefused, .messageSent,
      .messageReceived, .messageDropped, .messageDuplicated, .persisted, .configurationProposed,
      .clientCalled, .clientReturned, .leaseHeld, .troubleReported, .observed:
      nil
    }
  }

  /// Whether a trace that only prints states has such lines too.
  var belongsToStates: Bool {
    switch self {
    case .observed, .start, .stop, .crash, .serverNamed, .troubleReported: true
    default: false
    }
  }
}
