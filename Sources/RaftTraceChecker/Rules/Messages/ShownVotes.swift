/// Finds the vote that a state or a decision shows, and passes it to `Ballots`.
///
/// Raft §5.2 and Figure 2 (RequestVote RPC).
struct ShownVotes: StepReader {
  let step: ReplayedStep
  private var ballots: Ballots { Ballots(step: step) }

  func noteVoteRequest(_ message: Message) {
    lasting.askedTerm = max(lasting.askedTerm, message.term.value ?? .zero)
    guard implied.logged.contains(.voteRequest) else { return }
    process.voting.request = message.term.value.map { Ballot(term: $0, candidate: message.source) }
    process.lastLines.voteRequest = event.witness(.received(message))
  }

  /// Takes in the vote that a line shows as its server's state.
  func settleVote() {
    guard case .known(let shown) = state.votedFor else {
      // A vote that is not shown may have been given.
      if !isContinued { implied.doubtVote() }
      return
    }
    var asked: Term?
    if case .voteDecided(let decision) = event.kind, !decision.isPreVote { asked = decision.term.value }
    if let asked, let term = implied.loggedTerm, asked > term { Terms(step: step).observe(term: asked) }
    guard let term = state.currentTerm.value ?? implied.term, shown != nil || implied.term != nil else {
      return
    }
    let earlier = implied.lastVote.flatMap { $0.value.term == term ? $0 : nil }
    if let earlier, earlier.value.candidate == shown, shown != nil || implied.isExact {
      implied.confirmVote()
      return recorder.tested()
    }
    var statement = Statement.votedForIs(shown, .known(term))
    if implied.isExact { statement = shown.map { .voted(candidate: $0, term) } ?? .votedForNobody(term) }
    if let shown, let earlier, earlier.value.candidate == nil, earlier.logged.contains(.vote),
      implied.term != nil,
      !areOne(shown, event.server)
    {
      let miss = Ballots.missOfUnaskedVote(expected: .server(nil), for: shown)
      MissingSteps(step: step).reject(
        statement, miss, lacking: MissingStep(.vote, term: term, candidate: shown),
        because: [process.lastLines.vote])
    }
    let isOfThisTerm = state.currentTerm.isKnown || asked == term
    ballots.cast(
      Ballot(term: term, candidate: shown), statement, unless: isOfThisTerm ? .restart : .termChange)
  }

  func decide(_ decision: VoteDecision) {
    guard !decision.isPreVote else { return }
    guard let asked = decision.term.value else {
      if decision.isGranted { answerLastRequest(of: decision.candidate) }
      return
    }
    if let term = implied.loggedTerm, asked > term || asked < term && decision.isGranted {
      Terms(step: step).observe(term: asked)
    }
    guard decision.isGranted else { return }
    let statement = Statement.voted(candidate: decision.candidate, asked)
    if implied.isExact, let term = implied.term, asked != term {
      if asked < term {
        recorder.refute(
          statement, MessageTerms.missOfTerm(asked, term), because: process.lastLines.role,
          process.handling.receipt)
      }
      return
    }
    if let request = process.voting.request, !areOne(decision.candidate, event.server) {
      recorder.tested()
      let missing = MissingStep(.voteRequest, term: asked, candidate: decision.candidate)
      if let miss = ballots.missOfRequest(request, for: decision.candidate, in: asked) {
        MissingSteps(step: step).reject(
          statement, miss, lacking: missing, because: [process.lastLines.voteRequest])
      }
    }
    ballots.cast(Ballot(term: asked, candidate: decision.candidate), statement)
  }

  /// The vote that a diagnostic suspects, if no line is missing so that its term is certain.
  func provenVote(in report: Diagnostic) -> EventKind? {
    guard let candidate = report.peer.value, let term = answerLastRequest(of: candidate),
      dialect.coverage == .whole
    else { return nil }
    GivenVotes(step: step).enterVote(OwnVote(candidate: candidate, term: term, isImplied: false))
    return .voteDecided(VoteDecision(candidate: candidate, term: .known(term), isGranted: true))
  }

  /// A vote whose line does not show its term answers the last request, if every request is logged.
  @discardableResult
  private func answerLastRequest(of candidate: ServerID) -> Term? {
    guard let request = process.voting.request, request.candidate.map({ areOne($0, candidate) }) == true
    else {
      if implied.lastVote?.value.candidate == nil, !implied.isExact { implied.cast(nil) }
      return nil
    }
    ballots.checkKept(
      request, .voted(candidate: candidate, request.term),
      unless: MissingStep(.voteRequest, candidate: candidate),
      request: process.lastLines.voteRequest)
    return request.term
  }
}
