/// Pairs responses with requests, and removes the fields of a message that would mislead the rules.
struct Corrections: StepReader {
  let step: ReplayedStep

  /// The event's message as the rules must see it, if that differs from the line.
  func correctedMessage() -> EventKind? {
    switch event.kind {
    case .messageSent(let message) where message.source == event.server && message.body.isChecked:
      return corrected(sent: message).map { .messageSent($0) }
    case .messageReceived(var message) where message.source != event.server && message.body.isChecked:
      if lasting.recording.hasEveryMessage { process.inputs.receive(Cited(message, by: event)) }
      if !message.body.isResponse { open(message) }
      let isChanged = outdatedTerms.correct(received: &message, by: &process.sentTerms, event)
      return isChanged ? .messageReceived(message) : nil
    default: return nil
    }
  }

  private func open(_ message: Message) {
    let arrival = RequestArrival(
      server: event.server, position: event.position, entered: KnownPromises(step: step).provenTerm,
      acknowledged: lasting.promises.acknowledged)
    let untracked = process.openRequests.add(message, rpc: event.rpc, arrival)
    guard !untracked.isEmpty, lasting.recording.hasEveryMessage else { return }
    for request in untracked { lasting.offered.add(request) }
    lasting.commitBounds.settled = max(lasting.commitBounds.settled, lasting.commitBounds.learned)
  }

  private func corrected(sent original: Message) -> Message? {
    guard let peer = original.destination.value, peer != event.server else { return nil }
    var message = original
    if Roles(step: step).isRelayedSnapshot(original) {
      message.term = .unknown
      return message
    }
    if let term = original.term.value { process.inputs.show(term) }
    guard original.body.isResponse else {
      let late = outdatedTerms.correct(
        request: &message, of: &process.sentTerms, event, showsEveryMessage: declaresEveryMessage)
      if let late, let term = original.term.value { report(late, to: peer, in: term) }
      return message.body == original.body ? nil : message
    }
    let open = process.openRequests.candidates(for: original, rpc: event.rpc)
    process.openRequests.answer(with: original, rpc: event.rpc)
    // Without a start, an open request may be older than the trace.
    if event.rpc != nil || lasting.recording.hasStarted { answered = open }
    if lasting.recording.mayHaveUnseenRequest { resume(at: original) }
    if answered.count == 1, original.body.type != .requestVoteResponse {
      outdatedTerms.mixedCommits.note(original, to: answered[0], after: &process.sentTerms.acceptances, event)
    }
    if let miss = outdatedTerms.correct(response: &message, to: answered, event) {
      Terms(step: step).checkTerm(ofResponse: original, otherwise: miss)
    }
    return message.term == original.term ? nil : message
  }

  private func report(_ late: OutdatedTerms.LateRequest, to peer: ServerID, in term: Term) {
    if late.isMixed { recorder.refute(sentStatement, late.miss, as: .inDoubt) }
    // If every message keeps the rules, a commit of the request's own term can do no harm.
    guard late.isMixed || declaresEveryMessage else { return }
    let request = MixedCommits.Request(
      step: recorder.finding(sentStatement, late.miss, as: .inDoubt).refutation, rpc: event.rpc,
      trusted: late.trusted,
      isCertain: late.isMixed)
    outdatedTerms.mixedCommits.note(request, to: peer, in: term)
  }

  /// A response after a gap either shows the server's term, or that it has handled a request which has no line.
  private func resume(at response: Message) {
    guard let request = answered.last else { return lasting.promises.forgetEntries() }
    if response.body.isConsent {
      lasting.campaigns.firstCountedTerm = lasting.campaigns.firstCountedTerm ?? request.term.next
    }
  }
}
