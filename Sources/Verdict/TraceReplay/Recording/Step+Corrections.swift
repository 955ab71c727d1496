import TraceCore

/// Pairs responses with requests, and removes the fields of a message that would mislead the rules and the properties.
extension Step {
  /// The event's message as the rules must see it, if that differs from the line.
  func correctedMessage() -> EventKind? {
    switch event.kind {
    case .messageSent(let message) where message.source == event.server && message.body.isChecked:
      return corrected(sent: message).map { .messageSent($0) }
    case .messageReceived(var message) where message.source != event.server && message.body.isChecked:
      if server.hasEveryMessage { process.inputs.receive(Cited(message, by: event)) }
      if !message.body.isResponse { open(message) }
      let isChanged = shared.outdatedTerms.correct(received: &message, by: &process.sender, event)
      return isChanged ? .messageReceived(message) : nil
    default: return nil
    }
  }

  private func open(_ message: Message) {
    let arrival = RequestArrival(
      server: event.server, position: event.position, entered: enteredTerm,
      acknowledged: server.promises.acknowledged)
    let untracked = process.requests.add(message, rpc: event.rpc, arrival)
    guard !untracked.isEmpty, server.hasEveryMessage else { return }
    for request in untracked { server.offered.add(request) }
    server.settledCommit = max(server.settledCommit, server.learnedCommit)
  }

  private func corrected(sent original: Message) -> Message? {
    guard let peer = original.destination.value, peer != event.server else { return nil }
    var message = original
    if isRelayedSnapshot(original) {
      message.term = .unknown
      return message
    }
    if let term = original.term.value { process.inputs.show(term) }
    guard original.body.isResponse else {
      let miss = shared.outdatedTerms.correct(
        request: &message, of: &process.sender, event, showsEveryMessage: declaresEveryMessage)
      if let miss { refute(sentStatement, miss) }
      return message.body == original.body ? nil : message
    }
    let open = process.requests.candidates(for: original, rpc: event.rpc)
    process.requests.answer(with: original, rpc: event.rpc)
    // Without a start, an open request may be older than the trace.
    if event.rpc != nil || server.hasStarted { answered = open }
    if server.mayHaveUnseenRequest { resume(at: original) }
    if let miss = shared.outdatedTerms.correct(response: &message, to: answered, event) {
      checkTerm(ofResponse: original, otherwise: miss)
    }
    return message.term == original.term ? nil : message
  }

  /// A response after a gap either shows the server's term, or that it has handled a request which has no line.
  private func resume(at response: Message) {
    guard let request = answered.last else { return server.promises.forgetEntries() }
    if response.body.isConsent { server.firstCountedTerm = server.firstCountedTerm ?? request.term.next }
  }

  /// The event as the properties must see it, if that differs from what the rules saw.
  func withoutMisleadingFields(_ kind: EventKind) -> EventKind? {
    guard !group.understated.isEmpty || kind.message?.body.type == .installSnapshotRequest,
      var message = kind.message, event.isReceipt || kind.name == .messageSent
    else { return nil }
    switch message.body {
    case .requestVoteRequest(var request):
      guard let term = group.understated[message.source]?.term, message.term == .known(term) else {
        return nil
      }
      request.lastLogIndex = .unknown
      request.lastLogTerm = .unknown
      message.body = .requestVoteRequest(request)
    // Only its sender's lines show whether that server leads.
    case .installSnapshotRequest where event.isReceipt && server.hasEveryMessage && !isComplete:
      message.term = .unknown
    default: return nil
    }
    return event.isReceipt ? .messageReceived(message) : .messageSent(message)
  }
}
