/// Hides from the properties the fields of a message that the rules have put in doubt.
struct MisleadingFields: StepReader {
  let step: ReplayedStep

  /// The event as the properties must see it, if that differs from what the rules saw.
  func withoutMisleadingFields(_ kind: EventKind) -> EventKind? {
    guard !shared.understated.isEmpty || kind.message?.body.type == .installSnapshotRequest,
      var message = kind.message, event.isReceipt || kind.name == .messageSent
    else { return nil }
    switch message.body {
    case .requestVoteRequest(var request):
      guard let term = shared.understated[message.source]?.term, message.term == .known(term) else {
        return nil
      }
      request.lastLogIndex = .unknown
      request.lastLogTerm = .unknown
      message.body = .requestVoteRequest(request)
    // Only its sender's lines show whether that server leads.
    case .installSnapshotRequest where event.isReceipt && lasting.recording.hasEveryMessage && !isComplete:
      message.term = .unknown
    default: return nil
    }
    return event.isReceipt ? .messageReceived(message) : .messageSent(message)
  }
}
