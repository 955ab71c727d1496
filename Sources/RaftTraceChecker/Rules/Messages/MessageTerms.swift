/// Messages carry their sender's term, and a request of an earlier term is rejected.
///
/// Raft §5.1 and Figure 2.
struct MessageTerms: StepReader {
  let step: ReplayedStep

  /// - Returns: whether the message can be compared with its sender's state.
  func checkTermOfMessage(_ message: Message) -> Bool {
    guard let own = implied.term, !isLeftOver(message, own) else { return false }
    let isGrant = message.body.type == .requestVoteResponse && message.body.isConsent
    let isAcknowledgement = message.body.isPositive == true && message.body.reachedIndex != nil
    let isVoteRequest = message.body.type == .requestVoteRequest
    guard isGrant || isAcknowledgement || isVoteRequest || message.body.comesFromLeader else { return false }
    recorder.tested()
    guard let term = message.term.value, term != own else { return true }
    // A response may wait for a write while the term rises.
    let answersStaleRequest =
      answered.count == 1 && process.lastLines.term.map { $0.position < answered[0].line.position } == true
    if term < own, isAcknowledgement || isGrant && !answersStaleRequest { return false }
    let miss = Self.missOfTerm(term, own)
    if isGrant {
      recorder.refute(sentStatement, miss, because: process.handling.receipt, process.lastLines.role)
    } else {
      recorder.refuteSent(miss, as: Gravity(isHarmless: isVoteRequest && term < own))
    }
    return false
  }

  static func missOfTerm(_ term: Term, _ own: Term) -> Values {
    Values.breaks(.messageOfCurrentTerm, expected: .term(own), found: .term(term))
  }

  /// Whether the message may come from a task that is left over from a term that the server has led.
  private func isLeftOver(_ message: Message, _ own: Term) -> Bool {
    guard message.body.comesFromLeader, let term = message.term.value else { return false }
    let hasEnded = term < own || term == own && implied.role.isKnownToDiffer(from: .leader)
    guard hasEnded else { return false }
    let hasLed = lasting.campaigns.find(term).map { lasting.campaigns[$0].leads != nil } ?? false
    return hasLed || term < process.roleHistory.firstShownTerm
      || term <= lasting.campaigns.forgottenTerm ?? .zero
  }

  /// Takes in the term of a message that the server sends; a line that carries it replaces one that only consents to it.
  func noteEntered(_ term: Term) {
    let known = process.enteredTerm?.term ?? .zero
    guard term > known || term == known && process.enteredTerm?.isShown == false else { return }
    let isShown = writtenMessage?.term == .known(term)
    process.enteredTerm = EnteredTerm(term: term, witness: event.witness(sentStatement), isShown: isShown)
  }

  /// A server consents only to a request whose term is not below its own.
  func checkRequestIsCurrent(answeredBy response: Message) {
    guard response.body.isConsent, response.body.type != .installSnapshotResponse,
      let request = answered.last,
      let entered = request.entered
    else { return }
    if response.body.type == .appendEntriesResponse {
      let isMeant = response.term == answered.first?.message.term || answered.allSatisfy(\.hasEntries)
      // etcd answers a deposed leader with an acknowledgement of nothing.
      guard isMeant, response.body.reachedIndex != .zero else { return }
    }
    recorder.tested()
    guard answered.allSatisfy({ $0.term < $0.entered?.term ?? .zero }) else { return }
    let restart = entered.isFromEarlierProcess ? lasting.recording.restart : nil
    let miss = Values.breaks(
      .staleRequestIsRejected, expected: .term(entered.term), found: .term(request.term))
    recorder.record(
      recorder.finding(sentStatement, miss, because: [entered.witness, restart, request.line.receipt]))
  }

  /// A received message was sent, if the trace covers its sender in that term.
  func checkWasSent(_ message: Message) {
    let isUntraced =
      has(.untracedVoteAnswers)
      && [.requestVoteResponse, .preVoteResponse, .timeoutNow].contains(message.body.type)
    guard dialect.showsMessages, !isUntraced, let sender = Peers(step: step).slot(of: message.source),
      let since = Peers(step: step).server(in: sender).recording.seenSince,
      message.term.value.isKnownAbove(since),
      let wasSent = sentMessages.contains(message)
    else { return }
    recorder.tested()
    if !wasSent {
      recorder.refute(.received(message), Values.breaks(.messageWasSent, expected: .server(message.source)))
    }
  }
}
