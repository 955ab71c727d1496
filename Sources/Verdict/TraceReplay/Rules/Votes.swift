import SafetyRules
import TraceCore

/// Votes: one per term, for a candidate that asked.
///
/// Raft §5.2 and Figure 2 (RequestVote RPC). `OneVote` decides whether a vote may follow another.
extension Step {
  func noteVoteRequest(_ message: Message) {
    server.askedTerm = max(server.askedTerm, message.term.value ?? .zero)
    guard implied.logged.contains(.voteRequest) else { return }
    process.voteRequest = message.term.value.map { Ballot(term: $0, candidate: message.source) }
    process.lines.voteRequest = event.witness(.received(message))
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
    if let asked, let term = implied.loggedTerm, asked > term { observe(term: asked) }
    guard let term = state.currentTerm.value ?? implied.term, shown != nil || implied.term != nil else {
      return
    }
    let earlier = implied.lastVote.flatMap { $0.value.term == term ? $0 : nil }
    if let earlier, earlier.value.candidate == shown, shown != nil || implied.isExact {
      implied.confirmVote()
      return tested()
    }
    var statement = Statement.votedForIs(shown, .known(term))
    if implied.isExact { statement = shown.map { .voted(candidate: $0, term) } ?? .votedForNobody(term) }
    if let shown, let earlier, earlier.value.candidate == nil, earlier.logged.contains(.vote),
      implied.term != nil,
      !areOne(shown, event.server)
    {
      let miss = NearMiss(of: .voteIsAsked, expected: .server(nil), found: .server(shown))
      reject(
        statement, miss, lacking: MissingStep(.vote, term: term, candidate: shown),
        because: [process.lines.vote])
    }
    let isOfThisTerm = state.currentTerm.isKnown || asked == term
    cast(Ballot(term: term, candidate: shown), statement, unless: isOfThisTerm ? .restart : .termChange)
  }

  func decide(_ decision: VoteDecision) {
    guard !decision.isPreVote else { return }
    guard let asked = decision.term.value else {
      if decision.isGranted { answerLastRequest(of: decision.candidate) }
      return
    }
    if let term = implied.loggedTerm, asked > term || asked < term && decision.isGranted {
      observe(term: asked)
    }
    guard decision.isGranted else { return }
    let statement = Statement.voted(candidate: decision.candidate, asked)
    if implied.isExact, let term = implied.term, asked != term {
      if asked < term {
        refute(statement, missOfTerm(asked, term), because: process.lines.role, causeWitness)
      }
      return
    }
    if let request = process.voteRequest, !areOne(decision.candidate, event.server) {
      tested()
      let step = MissingStep(.voteRequest, term: asked, candidate: decision.candidate)
      if let miss = missOfRequest(request, for: decision.candidate, in: asked) {
        reject(statement, miss, lacking: step, because: [process.lines.voteRequest])
      }
    }
    cast(Ballot(term: asked, candidate: decision.candidate), statement)
  }

  /// The vote that a diagnostic suspects, if no line is missing so that its term is certain.
  func provenVote(in report: TroubleReport) -> EventKind? {
    guard let candidate = report.peer.value, let term = answerLastRequest(of: candidate),
      dialect.coverage == .whole
    else { return nil }
    enter(OwnVote(candidate: candidate, term: term, isImplied: false))
    return .voteDecided(VoteDecision(candidate: candidate, term: .known(term), isGranted: true))
  }

  /// A vote whose line does not show its term answers the last request, if every request is logged.
  @discardableResult
  private func answerLastRequest(of candidate: ServerID) -> Term? {
    guard let request = process.voteRequest, request.candidate.map({ areOne($0, candidate) }) == true
    else {
      if implied.lastVote?.value.candidate == nil, !implied.isExact { implied.cast(nil) }
      return nil
    }
    checkKept(
      request, .voted(candidate: candidate, request.term),
      unless: MissingStep(.voteRequest, candidate: candidate),
      request: process.lines.voteRequest)
    return request.term
  }

  /// Takes in a response that grants the vote of the server's current term.
  func grant(to candidate: ServerID) {
    guard case .known(let vote) = implied.vote, let term = implied.term, vote != candidate else { return }
    guard vote != nil else {
      return cast(Ballot(term: term, candidate: candidate), .voted(candidate: candidate, term))
    }
    if OneVote.judge(vote: candidate, after: vote) == .contradicted {
      let miss = NearMiss(of: .grantNeedsVote, expected: .server(vote), found: .server(candidate))
      refute(sentStatement, miss, because: process.lines.vote, causeWitness)
    }
    implied.cast(Ballot(term: term, candidate: candidate))
  }

  func cast(_ ballot: Ballot, _ statement: Statement, unless step: LoggedStep = .restart) {
    if implied.vote == .known(nil), let candidate = ballot.candidate {
      refute(
        statement, missOfFirstVote(for: candidate, in: ballot.term), because: causeWitness, process.lines.log,
        process.lines.role)
    }
    checkKept(ballot, statement, unless: MissingStep(step), request: causeWitness)
    implied.cast(ballot)
    if ballot.candidate == event.server { process.ownVoteTerm = ballot.term }
    process.lines.vote = event.witness(statement)
  }

  /// Rejects a ballot that differs from the term's known vote; `step` would explain it if it had a line.
  private func checkKept(
    _ ballot: Ballot, _ statement: Statement, unless step: MissingStep, request: Witness?
  ) {
    guard let known = implied.lastVote?.value else { return }
    tested()
    guard known.term == ballot.term, let given = known.candidate,
      let miss = missOfChange(from: given, to: ballot.candidate)
    else { return }
    reject(statement, miss, lacking: step, because: [process.lines.vote, request])
    if implied.isExact { server.promises[ballot.term]?.isBroken = true }
  }

  private func missOfChange(from given: ServerID, to other: ServerID?) -> NearMiss? {
    let support = OneVote.judge(vote: other.map { symbols.canonical($0) }, after: symbols.canonical(given))
    guard support == .contradicted else { return nil }
    return NearMiss(of: .voteIsKept, expected: .server(given), found: .server(other))
  }

  /// Tests a server's first vote in its term, at the step that casts it.
  private func missOfFirstVote(for candidate: ServerID, in term: Term) -> NearMiss? {
    if candidate == event.server {
      guard kinds.showsRoles, let role = implied.role, role.isPassive, !has(.asksItself) else { return nil }
      return NearMiss(of: .ownVoteInCampaign, expected: .role(.candidate), found: .role(role))
    }
    let own = process.log.lastEntry
    if dialect.showsMessages {
      if process.mayFollowUnseenCause { return nil }
      let cause = process.cause?.value
      let asker = cause?.body.type == .requestVoteRequest ? cause?.source : nil
      return missOfRequest(
        Ballot(term: cause?.term.value ?? term, candidate: asker), for: candidate, in: term)
        ?? missOfLog(cause?.body.candidateLog, own)
    }
    if case .voteDecided(let decision) = event.kind, let miss = missOfLog(decision.lastLog.value, own) {
      return miss
    }
    // Without messages, the candidate's own lines must show a campaign in the term.
    guard let reached = peer(candidate)?.term, reached < term, kinds.showsRoles else { return nil }
    return missOfRequest(Ballot(term: term), for: candidate, in: term)
  }

  /// The request that arrived last must be the candidate's, in the term of the vote.
  private func missOfRequest(_ request: Ballot, for candidate: ServerID, in term: Term) -> NearMiss? {
    guard let asker = request.candidate, areOne(asker, candidate) else {
      return NearMiss(of: .voteIsAsked, expected: .server(candidate), found: .server(request.candidate))
    }
    return request.term == term
      ? nil : NearMiss(of: .voteIsAsked, expected: .term(term), found: .term(request.term))
  }
}

/// The votes in a server's responses, against its other messages and the states between them.
extension Step {
  func promiseVote(to candidate: ServerID, in term: Term) {
    let requests = answered.filter { $0.term == term }
    guard let request = requests.last?.line.receipt else { return }
    // A vote that a step has cast was tested there.
    let wasTested = implied.vote == .known(candidate) && implied.isExact
    if server.hasEveryMessage, let k = server.campaign(term), case let own = server.campaigns[k],
      own.needsOwnVote, !wasTested, let miss = missOfChange(from: event.server, to: candidate)
    {
      if own.leads != nil {
        record(finding(sentStatement, miss, because: [own.request, own.leads, request]))
      } else if let asked = own.request, server.restart.map({ $0.position < asked.position }) ?? true {
        refute(sentStatement, miss.harmless(), because: asked)
      }
    }
    enter(OwnVote(candidate: candidate, term: term, isImplied: false))
    // A response that was filled in early shows another term than that of its vote.
    server.promises[term]?.response = event.witness(
      isCorrected ? .voted(candidate: candidate, term) : sentStatement)
    let logs = requests.compactMap(\.message.body.candidateLog)
    guard server.hasEveryMessage, logs.count == requests.count, let best = logs.max() else { return }
    let wasCompared = wasTested && process.log.lastEntry != nil
    if !wasCompared { checkHeldEntry(against: best, of: candidate, in: term, request) }
  }

  /// A leader has not given the vote of its term to another server.
  func checkOwnVote(_ k: Int, _ shown: Statement) {
    guard server.campaigns[k].needsOwnVote,
      let (vote, line, restart) = bindingVote(in: server.campaigns[k].term),
      let miss = missOfChange(from: vote.candidate, to: event.server)
    else { return }
    record(finding(shown, miss, because: [line, restart]).provided(storage(of: vote)))
  }

  /// A server that has voted for another keeps that vote, and is no candidate of the term.
  func checkShownVote(_ term: Term) {
    // A recorder that does not know the vote may show none on every line.
    if state.votedFor != .known(nil), state.lastLogIndex.isKnown { group.showsVotes = true }
    checkChangeOfShownVote(term)
    let isCleared = state.votedFor == .known(nil) && group.showsVotes
    guard isCleared || state.role == .known(.candidate),
      case (let given, let line, nil)? = bindingVote(in: term), given.candidate != event.server
    else { return }
    if state.role == .known(.candidate),
      let request = server.knownCampaign(term).flatMap({ server.campaigns[$0].request })
    {
      guard let miss = missOfChange(from: given.candidate, to: event.server) else { return }
      record(finding(.roleIs(.candidate, .known(term)), miss, because: [request, line]))
    } else {
      guard isCleared, let miss = missOfChange(from: given.candidate, to: nil) else { return }
      record(finding(.votedForIs(nil, .known(term)), miss, because: [line]))
    }
    server.promises[term]?.isBroken = true
  }

  /// A server votes only on request, and keeps its vote; some also note their leader as their vote.
  private func checkChangeOfShownVote(_ term: Term) {
    guard case .known(let vote) = state.votedFor, case .known(let earlier)? = process.shown?.value.votedFor,
      vote != earlier
    else { return }
    let statement = Statement.votedForIs(vote, .known(term))
    let isUnasked = term == .zero || max(server.askedTerm, server.following.term) < term && !server.followsGap
    if let earlier, vote == nil, process.shown?.value.currentTerm == .known(term) {
      guard let miss = missOfChange(from: earlier, to: nil) else { return }
      let cause = process.shown?.witness(.votedForIs(earlier, .known(term)))
      record(finding(statement, miss, because: [cause]).triggered(by: process.inputs.last?.receipt))
    } else if earlier == nil, vote != event.server, isUnasked {
      record(
        finding(statement, NearMiss(of: .voteIsAsked, found: .server(vote))).triggered(
          by: process.inputs.last?.receipt))
    }
  }
}
