import TraceCore

/// Votes: one per term, for the candidate whose request arrived last.
///
/// Raft §5.2 and Figure 2 (RequestVote RPC).
extension PartialServer {
  mutating func receive(_ message: Message, _ event: TraceEvent) {
    switch message.body {
    case .requestVoteRequest:
      request = message.term.value.map {
        fact(Ballot(term: $0, candidate: message.source), .received(message), event)
      }
    case .requestVoteResponse(let response):
      guard let election, response.voteGranted != .known(false),
        message.term.value ?? election.value == election.value,
        !votes.contains(where: { $0.server == message.source })
      else { return }
      votes.append(Supporter(server: message.source, position: event.position))
    case .preVoteRequest, .preVoteResponse, .appendEntriesRequest, .appendEntriesResponse,
      .installSnapshotRequest, .installSnapshotResponse, .timeoutNow, .readIndexRequest, .readIndexResponse:
      break
    }
  }

  mutating func decide(_ decision: VoteDecision, _ event: TraceEvent, _ check: inout LineCheck) {
    guard !decision.isPreVote else { return }
    guard let asked = decision.term.value else {
      if decision.isGranted { answerLastRequest(of: decision.candidate, event, &check) }
      return
    }
    if let exactTerm, asked > exactTerm || asked < exactTerm && decision.isGranted {
      observe(term: asked, event, &check)
    }
    guard decision.isGranted else { return }
    let ballot = Ballot(term: asked, candidate: decision.candidate)
    let statement = Statement.voted(candidate: decision.candidate, asked)
    if !check.areOne(decision.candidate, event.server) { checkRequest(for: ballot, statement, &check) }
    cast(ballot, statement, event, &check)
  }

  /// Takes in a vote whose line does not show its term: it answers the last request, if every request is logged.
  ///
  /// - Returns: the term of the vote; nil if it is unknown.
  @discardableResult
  mutating func answerLastRequest(
    of candidate: ServerID, _ event: TraceEvent, _ check: inout LineCheck
  ) -> Term? {
    guard let request, request.logged.contains(.voteRequest),
      request.value.candidate.map({ check.areOne($0, candidate) }) == true
    else {
      if vote?.value.candidate == nil { vote = nil }
      return nil
    }
    checkKept(
      request.value, .voted(candidate: candidate, request.value.term),
      unless: MissingStep(.voteRequest, candidate: candidate), also: [request.witness], &check)
    return request.value.term
  }

  /// Takes in the vote that a line shows as its server's state.
  mutating func observe(vote shown: ServerID?, _ event: TraceEvent, _ check: inout LineCheck) {
    if let asked = event.decisionTerm, let exactTerm, asked > exactTerm {
      observe(term: asked, event, &check)
    }
    let own = event.observation.currentTerm.value
    guard let current = own ?? exactTerm, shown != nil || exactTerm != nil else { return }
    let ballot = Ballot(term: current, candidate: shown)
    let statement = Statement.votedForIs(shown, .known(current))
    if let known = vote, known.value.term == current {
      if let shown, known.value.candidate == nil, known.logged.contains(.vote), exactTerm != nil,
        !check.areOne(shown, event.server)
      {
        reject(
          statement, NearMiss(of: .voteIsAsked, expected: .server(nil), found: .server(shown)),
          lacking: MissingStep(.vote, term: current, candidate: shown), because: [known.witness], &check)
      }
      let isFromThisTerm = own != nil || event.decisionTerm == current
      checkKept(ballot, statement, unless: MissingStep(isFromThisTerm ? .restart : .termChange), &check)
      if known.value.candidate == shown, shown != nil { return }
    }
    vote = fact(ballot, statement, event)
  }

  mutating func cast(_ ballot: Ballot, _ statement: Statement, _ event: TraceEvent, _ check: inout LineCheck)
  {
    checkKept(ballot, statement, unless: MissingStep(.restart), &check)
    vote = fact(ballot, statement, event)
  }

  /// Rejects a ballot that differs from the term's known vote; `step` would explain it if it had a line.
  private mutating func checkKept(
    _ ballot: Ballot, _ statement: Statement, unless step: MissingStep, also causes: [Witness] = [],
    _ check: inout LineCheck
  ) {
    guard let known = vote else { return }
    check.facts += 1
    guard known.value.term == ballot.term, let given = known.value.candidate,
      !check.mayVote(for: ballot.candidate, votedFor: given)
    else { return }
    reject(
      statement, NearMiss(of: .voteIsKept, expected: .server(given), found: .server(ballot.candidate)),
      lacking: step, because: [known.witness] + causes, &check)
  }

  private mutating func checkRequest(for ballot: Ballot, _ statement: Statement, _ check: inout LineCheck) {
    guard let request, request.logged.contains(.voteRequest), let asker = request.value.candidate,
      let candidate = ballot.candidate
    else { return }
    check.facts += 1
    let isAsker = check.areOne(asker, candidate)
    guard !isAsker || request.value.term != ballot.term else { return }
    let nearMiss =
      isAsker
      ? NearMiss(of: .voteIsAsked, expected: .term(ballot.term), found: .term(request.value.term))
      : NearMiss(of: .voteIsAsked, expected: .server(candidate), found: .server(asker))
    reject(
      statement, nearMiss, lacking: MissingStep(.voteRequest, term: ballot.term, candidate: candidate),
      because: [request.witness], &check)
  }
}

extension TraceEvent {
  /// The term of the vote request that the event decides on.
  fileprivate var decisionTerm: Term? {
    guard case .voteDecided(let decision) = kind, !decision.isPreVote else { return nil }
    return decision.term.value
  }
}
