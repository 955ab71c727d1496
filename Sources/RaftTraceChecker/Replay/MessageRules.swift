/// Says which rules run for a message that a server sends or receives.
final class MessageRules: EventReader {
  let current: CurrentEvent
  private let acknowledgements: Acknowledgements
  private let adoptions: Adoptions
  private let ballots: Ballots
  private let leaderLog: LeaderLog
  private let leaderRequests: LeaderRequests
  private let messageTerms: MessageTerms
  private let offers: Offers
  private let promisedEntries: PromisedEntries
  private let promisedVotes: PromisedVotes
  private let promising: Promising
  private let responses: Responses
  private let roles: Roles
  private let shownVotes: ShownVotes
  private let snapshots: Snapshots
  private let voteRequests: VoteRequests
  @ReadOnly private var implied: TrackedState
  @ReadOnly private var answered: [OpenRequest]
  @ReadOnly private var recording: ServerRecording
  @Writable private var campaigns: RecentCampaigns
  @Writable private var sentMessages: SentMessages

  init(_ wiring: Wiring) {
    current = wiring.state.current
    acknowledgements = wiring.acknowledgements
    adoptions = wiring.adoptions
    ballots = wiring.ballots
    leaderLog = wiring.leaderLog
    leaderRequests = wiring.leaderRequests
    messageTerms = wiring.messageTerms
    offers = wiring.offers
    promisedEntries = wiring.promisedEntries
    promisedVotes = wiring.promisedVotes
    promising = wiring.promising
    responses = wiring.responses
    roles = wiring.roles
    shownVotes = wiring.shownVotes
    snapshots = wiring.snapshots
    voteRequests = wiring.voteRequests
    _implied = ReadOnly(wiring.state.implied)
    _answered = ReadOnly(wiring.state.answered)
    _recording = ReadOnly(wiring.state.server.recording)
    _campaigns = Writable(wiring.state.server.campaigns)
    _sentMessages = Writable(wiring.state.sentMessages)
  }

  func receive(_ message: Message) {
    if isComplete {
      messageTerms.checkWasSent(message)
      adoptions.takeAsCause(message)
    }
    if case .requestVoteRequest = message.body { shownVotes.noteVoteRequest(message) }
    if message.body.isResponse { return responses.receiveResponse(message) }
    guard recording.showsEachPromise(dialect) || keepsPromises, message.body.isReplication,
      message.source != event.server
    else { return }
    leaderRequests.follow(writtenMessage ?? message, correctedTo: message)
  }

  func send(_ message: Message) {
    if isComplete, dialect.isOrdered, dialect.showsMessages { sentMessages.note(message) }
    guard message.source == event.server, message.destination != .known(event.server) else { return }
    // A term that was removed for misleading says nothing about the sender.
    if isCorrected, !message.term.isKnown, !message.body.isResponse { return }
    let isOwn = implied.isExact && messageTerms.checkTermOfMessage(message)
    let isLeaders = message.body.comesFromLeader && roles.checkSenderIsLeader(message, hasOwnTerm: isOwn)

    switch message.body {
    case .requestVoteRequest(let request): voteRequests.requestVotes(request, message, hasOwnTerm: isOwn)
    case .appendEntriesRequest(let request) where isLeaders: leaderLog.checkAgainstOwnLog(request, message)
    case .installSnapshotRequest(let request) where isLeaders:
      snapshots.checkOwn(request.snapshot, sentStatement)
    case .requestVoteResponse where isOwn && message.body.isConsent:
      if let candidate = message.destination.value { ballots.grant(to: candidate) }
    case .appendEntriesResponse, .installSnapshotResponse:
      if followsEachStep { acknowledgements.checkAcknowledgedIndex(message, hasOwnTerm: isOwn) }
    default: break
    }
    guard message.body.isChecked, let peer = message.destination.value else { return }
    if message.body.isResponse { return respond(with: message, to: peer) }
    guard recording.hasEveryMessage, let term = message.term.value else { return }
    offers.limitInitialTerm(to: term)
    // After a restart, a request may come from the killed process.
    if recording.restart == nil { messageTerms.noteEntered(term) }
    if message.body.isReplication, let k = campaigns.findOrAdd(term) {
      leaderLog.replicate(message, to: peer, k)
    }
  }

  private func respond(with response: Message, to peer: ServerID) {
    if recording.hasEveryMessage, case .appendEntriesResponse(let body) = response.body {
      acknowledgements.noteReply(body, in: response.term.value)
    }
    guard let term = response.term.value else { return }
    if response.body.isConsent { promising.promise(term, in: response) }
    guard recording.hasEveryMessage || response.body.isConsent else { return }
    guard recording.hasEveryMessage || keepsPromises else { return messageTerms.noteEntered(term) }
    // Such a response may come from the killed process, or answer a request that arrived in a gap.
    if answered.isEmpty, recording.restart != nil || recording.mayHaveUnseenRequest { return }

    let isPaired = recording.hasEveryMessage || event.rpc != nil
    if isPaired { messageTerms.checkRequestIsCurrent(answeredBy: response) }
    switch response.body {
    case .requestVoteResponse where response.body.isConsent: promisedVotes.promiseVote(to: peer, in: term)
    case .appendEntriesResponse(let body) where body.success == .known(true):
      if isPaired || body.matchIndex.isKnown { acknowledgements.acknowledge(body, in: term) }
    case .appendEntriesResponse(let body) where body.success == .known(false):
      promisedEntries.checkRejection(body, in: term)
    default: break
    }
    // A rejection may carry a placeholder instead of the server's term.
    if response.body.isConsent { offers.limitInitialTerm(to: term) }
    messageTerms.noteEntered(term)
  }
}
