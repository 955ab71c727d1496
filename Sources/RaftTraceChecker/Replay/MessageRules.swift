/// Says which rules run for a message that a server sends or receives.
struct MessageRules: StepReader {
  let step: ReplayedStep

  func receive(_ message: Message) {
    if isComplete {
      MessageTerms(step: step).checkWasSent(message)
      Adoptions(step: step).takeAsCause(message)
    }
    if case .requestVoteRequest = message.body { ShownVotes(step: step).noteVoteRequest(message) }
    if message.body.isResponse { return Responses(step: step).receiveResponse(message) }
    guard lasting.recording.showsEachPromise(dialect) || keepsPromises, message.body.isReplication,
      message.source != event.server
    else { return }
    LeaderRequests(step: step).follow(writtenMessage ?? message, correctedTo: message)
  }

  func send(_ message: Message) {
    if isComplete, dialect.isOrdered, dialect.showsMessages { sentMessages.note(message) }
    guard message.source == event.server, message.destination != .known(event.server) else { return }
    // A term that was removed for misleading says nothing about the sender.
    if isCorrected, !message.term.isKnown, !message.body.isResponse { return }
    let isOwn = implied.isExact && MessageTerms(step: step).checkTermOfMessage(message)
    let isLeaders =
      message.body.comesFromLeader && Roles(step: step).checkSenderIsLeader(message, hasOwnTerm: isOwn)

    switch message.body {
    case .requestVoteRequest(let request):
      VoteRequests(step: step).requestVotes(request, message, hasOwnTerm: isOwn)
    case .appendEntriesRequest(let request) where isLeaders:
      LeaderLog(step: step).checkAgainstOwnLog(request, message)
    case .installSnapshotRequest(let request) where isLeaders:
      Snapshots(step: step).checkOwn(request.snapshot, sentStatement)
    case .requestVoteResponse where isOwn && message.body.isConsent:
      if let candidate = message.destination.value { Ballots(step: step).grant(to: candidate) }
    case .appendEntriesResponse, .installSnapshotResponse:
      if followsEachStep { Acknowledgements(step: step).checkAcknowledgedIndex(message, hasOwnTerm: isOwn) }
    default: break
    }
    guard message.body.isChecked, let peer = message.destination.value else { return }
    if message.body.isResponse { return respond(with: message, to: peer) }
    guard lasting.recording.hasEveryMessage, let term = message.term.value else { return }
    Offers(step: step).limitInitialTerm(to: term)
    // After a restart, a request may come from the killed process.
    if lasting.recording.restart == nil { MessageTerms(step: step).noteEntered(term) }
    if message.body.isReplication, let k = lasting.campaigns.findOrAdd(term) {
      LeaderLog(step: step).replicate(message, to: peer, k)
    }
  }

  private func respond(with response: Message, to peer: ServerID) {
    if lasting.recording.hasEveryMessage, case .appendEntriesResponse(let body) = response.body {
      Acknowledgements(step: step).noteReply(body, in: response.term.value)
    }
    guard let term = response.term.value else { return }
    if response.body.isConsent { Promising(step: step).promise(term, in: response) }
    guard lasting.recording.hasEveryMessage || response.body.isConsent else { return }
    guard lasting.recording.hasEveryMessage || keepsPromises else {
      return MessageTerms(step: step).noteEntered(term)
    }
    // Such a response may come from the killed process, or answer a request that arrived in a gap.
    if answered.isEmpty, lasting.recording.restart != nil || lasting.recording.mayHaveUnseenRequest { return }

    let isPaired = lasting.recording.hasEveryMessage || event.rpc != nil
    if isPaired { MessageTerms(step: step).checkRequestIsCurrent(answeredBy: response) }
    switch response.body {
    case .requestVoteResponse where response.body.isConsent:
      PromisedVotes(step: step).promiseVote(to: peer, in: term)
    case .appendEntriesResponse(let body) where body.success == .known(true):
      if isPaired || body.matchIndex.isKnown { Acknowledgements(step: step).acknowledge(body, in: term) }
    case .appendEntriesResponse(let body) where body.success == .known(false):
      PromisedEntries(step: step).checkRejection(body, in: term)
    default: break
    }
    // A rejection may carry a placeholder instead of the server's term.
    if response.body.isConsent { Offers(step: step).limitInitialTerm(to: term) }
    MessageTerms(step: step).noteEntered(term)
  }
}
