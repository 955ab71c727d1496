import TraceFormat

/// A kind of line that a complete trace shows either always or never (`Documentation/TraceFormat.md`).
///
/// Each message type forms one kind each for sending, receipt, loss and duplication. All events that change a log form one kind.
struct EvidenceClass: Hashable {
  private var name: EventName
  private var type: MessageType?

  init(_ kind: EventKind) {
    switch kind {
    case .messageReceived(let message) where message.body.isReplication:
      (name, type) = (.entriesAppended, nil)
    case .logTruncated, .snapshotInstalled: (name, type) = (.entriesAppended, nil)
    default: (name, type) = (kind.name, kind.message?.body.type)
    }
  }

  /// Whether a complete source may omit all lines of this kind, which holds for every kind except `start`.
  var isOptional: Bool { name != .start }

  /// Whether it is neither a server's step nor the cause of one, such as a network fault or a client's action.
  var isNoStep: Bool {
    switch name {
    case .stop, .crash, .serverNamed, .messageDropped, .messageDuplicated, .clientCalled, .clientReturned,
      .leaseHeld, .troubleReported:
      true
    case .start, .roleChanged, .campaignStarted, .voteGranted, .voteRefused, .preVoteGranted, .preVoteRefused,
      .leaderObserved, .messageSent, .messageReceived, .entriesAppended, .logTruncated, .persisted,
      .committed,
      .applied, .snapshotTaken, .snapshotInstalled, .configurationProposed, .configurationInUse, .observed:
      false
    }
  }

  /// Whether a source that claims to show every message must have the lines of this kind.
  var isMessage: Bool {
    switch name {
    case .messageSent, .messageReceived, .messageDropped, .messageDuplicated, .entriesAppended: true
    case .start, .stop, .crash, .serverNamed, .roleChanged, .campaignStarted, .voteGranted, .voteRefused,
      .preVoteGranted, .preVoteRefused, .leaderObserved, .logTruncated, .persisted, .committed, .applied,
      .snapshotTaken, .snapshotInstalled, .configurationProposed, .configurationInUse, .clientCalled,
      .clientReturned, .leaseHeld, .troubleReported, .observed:
      false
    }
  }
}
