/// Finds the vote that a state or a decision shows, and passes it to `Ballots`.
///
/// Raft §5.2 and Figure 2 (RequestVote RPC).
final class ShownVotes: EventReader {
  let current: CurrentEvent
  private let recorder: Recorder
  private let ballots: Ballots
  private let givenVotes: GivenVotes
  private let missingSteps: MissingSteps
  private let terms: Terms
  @ReadOnly private var handling: Handling
  @Writable private var implied: TrackedState
  @Writable private var askedTerm: Term
  @Writable private var lastLines: LastLines
  @Writable private var voting: Voting

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    ballots = wiring.ballots
    givenVotes = wiring.givenVotes
    missingSteps = wiring.missingSteps
    terms = wiring.terms
    _handling = ReadOnly(wiring.state.process.handling)
    _implied = Writable(wiring.state.implied)
    _askedTerm = Writable(wiring.state.server.askedTerm)
    _lastLines = Writable(wiring.state.process.lastLines)
    _voting = Writable(wiring.state.process.voting)
  }

  func noteVoteRequest(_ message: Message) {
    askedTerm = max(askedTerm, message.term.value ?? .zero)
    guard implied.logged.contains(.voteRequest) else { return }
    voting.request = message.term.value.map { Ballot(term: $0, candidate: message.source) }
    lastLines.voteRequest = event.witness(.received(message))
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
    if let asked, let term = implied.loggedTerm, asked > term { terms.observe(term: asked) }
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
      missingSteps.reject(
        statement, miss, lacking: MissingStep(.vote, term: term, candidate: shown),
        because: [lastLines.vote])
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
      terms.observe(term: asked)
    }
    guard decision.isGranted else { return }
    let statement = Statement.voted(candidate: decision.candidate, asked)
    if implied.isExact, let term = implied.term, asked != term {
      if asked < term {
        recorder.refute(
          statement, MessageTerms.missOfTerm(asked, term), because: lastLines.role, handling.receipt)
      }
      return
    }
    if let request = voting.request, !areOne(decision.candidate, event.server) {
      recorder.tested()
      let step = MissingStep(.voteRequest, term: asked, candidate: decision.candidate)
      if let miss = ballots.missOfRequest(request, for: decision.candidate, in: asked) {
        missingSteps.reject(statement, miss, lacking: step, because: [lastLines.voteRequest])
      }
    }
    ballots.cast(Ballot(term: asked, candidate: decision.candidate), statement)
  }

  /// The vote that a diagnostic suspects, if no line is missing so that its term is certain.
  func provenVote(in report: Diagnostic) -> EventKind? {
    guard let candidate = report.peer.value, let term = answerLastRequest(of: candidate),
      dialect.coverage == .whole
    else { return nil }
    givenVotes.enterVote(OwnVote(candidate: candidate, term: term, isImplied: false))
    return .voteDecided(VoteDecision(candidate: candidate, term: .known(term), isGranted: true))
  }

  /// A vote whose line does not show its term answers the last request, if every request is logged.
  @discardableResult
  private func answerLastRequest(of candidate: ServerID) -> Term? {
    guard let request = voting.request, request.candidate.map({ areOne($0, candidate) }) == true
    else {
      if implied.lastVote?.value.candidate == nil, !implied.isExact { implied.cast(nil) }
      return nil
    }
    ballots.checkKept(
      request, .voted(candidate: candidate, request.term),
      unless: MissingStep(.voteRequest, candidate: candidate),
      request: lastLines.voteRequest)
    return request.term
  }
}
