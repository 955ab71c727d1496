package import TraceCore

/// Passes each message to the rules about its kind.
extension Step {
  func receive(_ message: Message) {
    if isComplete { takeAsCause(message) }
    if case .requestVoteRequest = message.body { noteVoteRequest(message) }
    if message.body.isResponse { return receiveResponse(message) }
    guard showsEachPromise || keepsPromises, message.body.isReplication, message.source != event.server
    else { return }
    follow(writtenMessage ?? message, correctedTo: message)
  }

  func send(_ message: Message) {
    if isComplete, dialect.isOrdered, dialect.showsMessages { shared.sent.note(message) }
    guard message.source == event.server, message.destination != .known(event.server) else { return }
    // A term that was removed for misleading says nothing about the sender.
    if isCorrected, !message.term.isKnown, !message.body.isResponse { return }
    let isOwn = implied.isExact && checkTermOfMessage(message)
    let isLeaders = message.body.comesFromLeader && checkSenderIsLeader(message, hasOwnTerm: isOwn)

    switch message.body {
    case .requestVoteRequest(let request): requestVotes(request, message, hasOwnTerm: isOwn)
    case .appendEntriesRequest(let request) where isLeaders: checkAgainstOwnLog(request, message)
    case .installSnapshotRequest(let request) where isLeaders: checkOwn(request.snapshot, sentStatement)
    case .requestVoteResponse where isOwn && message.body.isConsent:
      if let candidate = message.destination.value { grant(to: candidate) }
    case .appendEntriesResponse, .installSnapshotResponse:
      if process.isExact { checkAcknowledgedIndex(message, hasOwnTerm: isOwn) }
    default: break
    }
    guard message.body.isChecked, let peer = message.destination.value else { return }
    if message.body.isResponse { return respond(with: message, to: peer) }
    guard server.hasEveryMessage, let term = message.term.value else { return }
    limitInitialTerm(to: term)
    // After a restart, a request may come from the killed process.
    if server.restart == nil { noteEntered(term) }
    if message.body.isReplication, let k = server.campaign(term) { replicate(message, to: peer, k) }
  }

  private func respond(with response: Message, to peer: ServerID) {
    if server.hasEveryMessage, case .appendEntriesResponse(let body) = response.body {
      noteReply(body, in: response.term.value)
    }
    guard let term = response.term.value else { return }
    if response.body.isConsent { promise(term, in: response) }
    guard server.hasEveryMessage || response.body.isConsent else { return }
    guard server.hasEveryMessage || keepsPromises else { return noteEntered(term) }
    // Such a response may come from the killed process, or answer a request that arrived in a gap.
    if answered.isEmpty, server.restart != nil || server.mayHaveUnseenRequest { return }

    let isPaired = server.hasEveryMessage || event.rpc != nil
    if isPaired { checkRequestIsCurrent(answeredBy: response) }
    switch response.body {
    case .requestVoteResponse where response.body.isConsent: promiseVote(to: peer, in: term)
    case .appendEntriesResponse(let body) where body.success == .known(true):
      if isPaired || body.matchIndex.isKnown { acknowledge(body, in: term) }
    case .appendEntriesResponse(let body) where body.success == .known(false): checkRejection(body, in: term)
    default: break
    }
    // A rejection may carry a placeholder instead of the server's term.
    if response.body.isConsent { limitInitialTerm(to: term) }
    noteEntered(term)
  }

  /// The message of the line, as it was sent.
  var sentStatement: Statement { writtenMessage.map { .sent($0) } ?? .stopped }

  /// Rejects a message for contradicting its sender's state.
  func refuteSent(_ miss: NearMiss) {
    let request = event.message?.body.isResponse == true ? causeWitness : nil
    refute(sentStatement, miss, because: process.lines.role, request, process.lines.log)
  }

  /// The message that the server received last.
  var causeWitness: Witness? { process.cause?.receipt }
}

extension Cited<Message> {
  var receipt: Witness { witness(.received(value)) }
}

extension MessageBody {
  /// Whether the message belongs to RequestVote, AppendEntries or InstallSnapshot.
  package var isChecked: Bool {
    switch self {
    case .preVoteRequest, .preVoteResponse, .timeoutNow, .readIndexRequest, .readIndexResponse: false
    default: true
    }
  }

  /// Whether the message grants a vote or acknowledges entries.
  var isConsent: Bool { isChecked && isPositive ?? (type == .installSnapshotResponse) }

  /// Whether the message carries its sender's current term, unlike a pre-vote request or grant (dissertation §9.6).
  var bindsReceiver: Bool { type == .preVoteResponse ? isPositive == false : type != .preVoteRequest }

  var append: AppendEntriesRequest? {
    if case .appendEntriesRequest(let request) = self { request } else { nil }
  }

  /// The end of the log in a vote request.
  var candidateLog: LogPosition? {
    if case .requestVoteRequest(let request) = self { request.lastLog.value } else { nil }
  }
}
