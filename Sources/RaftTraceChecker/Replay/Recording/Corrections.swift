/// Pairs responses with requests, and removes the fields of a message that would mislead the rules.
final class Corrections: EventReader {
  let current: CurrentEvent
  private let recorder: Recorder
  private let knownPromises: KnownPromises
  private let roles: Roles
  private let terms: Terms
  @ReadOnly private var recording: ServerRecording
  @Writable private var answered: [OpenRequest]
  @Writable private var promises: Promises
  @Writable @Indirect private var offered: OfferedEntries
  @Writable private var campaigns: RecentCampaigns
  @Writable @Indirect private var commitBounds: CommitBounds
  @Writable @Indirect private var inputs: RecentInputs
  @Writable private var openRequests: PendingRequests<RequestArrival>
  @Writable @Indirect private var sentTerms: OutdatedTerms.Sender
  @Writable private var outdatedTerms: OutdatedTerms

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    knownPromises = wiring.knownPromises
    roles = wiring.roles
    terms = wiring.terms
    _recording = ReadOnly(wiring.state.server.recording)
    _answered = Writable(wiring.state.answered)
    _promises = Writable(wiring.state.server.promises)
    _offered = Writable(wiring.state.server.offered)
    _campaigns = Writable(wiring.state.server.campaigns)
    _commitBounds = Writable(wiring.state.server.commitBounds)
    _inputs = Writable(wiring.state.process.inputs)
    _openRequests = Writable(wiring.state.process.openRequests)
    _sentTerms = Writable(wiring.state.process.sentTerms)
    _outdatedTerms = Writable(wiring.state.outdatedTerms)
  }

  /// The event's message as the rules must see it, if that differs from the line.
  func correctedMessage() -> EventKind? {
    switch event.kind {
    case .messageSent(let message) where message.source == event.server && message.body.isChecked:
      return corrected(sent: message).map { .messageSent($0) }
    case .messageReceived(var message) where message.source != event.server && message.body.isChecked:
      if recording.hasEveryMessage { inputs.receive(Cited(message, by: event)) }
      if !message.body.isResponse { open(message) }
      let isChanged = outdatedTerms.correct(received: &message, by: &sentTerms, event)
      return isChanged ? .messageReceived(message) : nil
    default: return nil
    }
  }

  private func open(_ message: Message) {
    let arrival = RequestArrival(
      server: event.server, position: event.position, entered: knownPromises.provenTerm,
      acknowledged: promises.acknowledged)
    let untracked = openRequests.add(message, rpc: event.rpc, arrival)
    guard !untracked.isEmpty, recording.hasEveryMessage else { return }
    for request in untracked { offered.add(request) }
    commitBounds.settled = max(commitBounds.settled, commitBounds.learned)
  }

  private func corrected(sent original: Message) -> Message? {
    guard let peer = original.destination.value, peer != event.server else { return nil }
    var message = original
    if roles.isRelayedSnapshot(original) {
      message.term = .unknown
      return message
    }
    if let term = original.term.value { inputs.show(term) }
    guard original.body.isResponse else {
      let late = outdatedTerms.correct(
        request: &message, of: &sentTerms, event, showsEveryMessage: declaresEveryMessage)
      if let late, let term = original.term.value { report(late, to: peer, in: term) }
      return message.body == original.body ? nil : message
    }
    let open = openRequests.candidates(for: original, rpc: event.rpc)
    openRequests.answer(with: original, rpc: event.rpc)
    // Without a start, an open request may be older than the trace.
    if event.rpc != nil || recording.hasStarted { answered = open }
    if recording.mayHaveUnseenRequest { resume(at: original) }
    if answered.count == 1, original.body.type != .requestVoteResponse {
      outdatedTerms.mixedCommits.note(original, to: answered[0], after: &sentTerms.acceptances, event)
    }
    if let miss = outdatedTerms.correct(response: &message, to: answered, event) {
      terms.checkTerm(ofResponse: original, otherwise: miss)
    }
    return message.term == original.term ? nil : message
  }

  private func report(_ late: OutdatedTerms.LateRequest, to peer: ServerID, in term: Term) {
    if late.isMixed { recorder.refute(sentStatement, late.miss) }
    // If every message keeps the rules, a commit of the request's own term can do no harm.
    guard late.isMixed || declaresEveryMessage else { return }
    let request = MixedCommits.Request(
      step: recorder.finding(sentStatement, late.miss).refutation, rpc: event.rpc, trusted: late.trusted,
      isCertain: late.isMixed)
    outdatedTerms.mixedCommits.note(request, to: peer, in: term)
  }

  /// A response after a gap either shows the server's term, or that it has handled a request which has no line.
  private func resume(at response: Message) {
    guard let request = answered.last else { return promises.forgetEntries() }
    if response.body.isConsent {
      campaigns.firstCountedTerm = campaigns.firstCountedTerm ?? request.term.next
    }
  }
}
