import SafetyRules

/// A server casts one vote per term, for a candidate that asked.
///
/// Raft §5.2 and Figure 2 (RequestVote RPC). `OneVote` decides whether a vote may follow another.
struct Ballots: StepReader {
  let step: ReplayedStep

  /// Takes in a response that grants the vote of the server's current term.
  func grant(to candidate: ServerID) {
    guard case .known(let vote) = implied.vote, let term = implied.term, vote != candidate else { return }
    guard let vote else {
      return cast(Ballot(term: term, candidate: candidate), .voted(candidate: candidate, term))
    }
    if OneVote.judge(vote: candidate, after: vote) == .contradicted {
      var found = recorder.directFinding(
        sentStatement, .votesTwice(first: vote, second: candidate),
        because: [process.lastLines.vote, process.handling.receipt])
      found.refutation.listedRule = .grantNeedsVote
      recorder.record(found.taken(in: term))
    }
    implied.cast(Ballot(term: term, candidate: candidate))
  }

  func cast(_ ballot: Ballot, _ statement: Statement, unless missing: LoggedStep = .restart) {
    if implied.vote == .known(nil), let candidate = ballot.candidate {
      recorder.refute(
        statement, missOfFirstVote(for: candidate, in: ballot.term), because: process.handling.receipt,
        process.lastLines.log,
        process.lastLines.role)
    }
    let followsShownVote = isState && lasting.promises[ballot.term]?.isShown != false
    if !followsShownVote {
      checkKept(ballot, statement, unless: MissingStep(missing), request: process.handling.receipt)
    }
    implied.cast(ballot)
    if ballot.candidate == event.server { process.voting.ownVoteTerm = ballot.term }
    process.lastLines.vote = event.witness(statement)
  }

  /// Rejects a ballot that differs from the term's known vote; `missing` would explain it if it had a line.
  func checkKept(
    _ ballot: Ballot, _ statement: Statement, unless missing: MissingStep, request: Witness?
  ) {
    guard let known = implied.lastVote?.value else { return }
    recorder.tested()
    guard known.term == ballot.term, let given = known.candidate,
      let miss = missOfChange(from: given, to: ballot.candidate)
    else { return }
    let found = recorder.directFinding(statement, miss, because: [process.lastLines.vote, request])
    MissingSteps(step: step).reject(found.taken(in: ballot.term), lacking: missing)
    if implied.isExact { lasting.promises[ballot.term]?.isBroken = true }
  }

  static func missOfUnaskedVote(expected: ReplayValue?, for candidate: ServerID?) -> Values {
    Values.breaks(.voteIsAsked, expected: expected, found: .server(candidate))
  }

  /// - Parameter leads: whether a leader's request implies the other vote, and no line gives it.
  func missOfChange(from given: ServerID, to other: ServerID?, leads: Bool = false) -> Values? {
    let support = OneVote.judge(vote: other.map { symbols.canonical($0) }, after: symbols.canonical(given))
    guard support == .contradicted else { return nil }
    if let other, !leads { return .votesTwice(first: given, second: other) }
    return Values.breaks(.voteIsKept, expected: .server(given), found: .server(other))
  }

  /// Tests a server's first vote in its term, at the step that casts it.
  private func missOfFirstVote(for candidate: ServerID, in term: Term) -> Values? {
    if candidate == event.server {
      guard kinds.showsRoles, let role = implied.role, role.isPassive, !has(.asksItself) else { return nil }
      return Values.breaks(.ownVoteInCampaign, expected: .role(.candidate), found: .role(role))
    }
    let own = process.ownLog.lastEntry
    if dialect.showsMessages {
      if process.handling.mayFollowUnseenCause { return nil }
      let cause = process.handling.cause?.value
      let asker = cause?.body.type == .requestVoteRequest ? cause?.source : nil
      return missOfRequest(
        Ballot(term: cause?.term.value ?? term, candidate: asker), for: candidate, in: term)
        ?? ElectionRestriction(step: step).missOfLog(cause?.body.candidateLog, own)
    }
    if case .voteDecided(let decision) = event.kind,
      let miss = ElectionRestriction(step: step).missOfLog(decision.lastLog.value, own)
    {
      return miss
    }
    // Without messages, the candidate's own lines must show a campaign in the term.
    guard let reached = Peers(step: step).peer(candidate)?.term, reached < term, kinds.showsRoles else {
      return nil
    }
    return missOfRequest(Ballot(term: term), for: candidate, in: term)
  }

  /// The request that arrived last must be the candidate's, in the term of the vote.
  func missOfRequest(_ request: Ballot, for candidate: ServerID, in term: Term) -> Values? {
    guard let asker = request.candidate, areOne(asker, candidate) else {
      return Values.breaks(.voteIsAsked, expected: .server(candidate), found: .server(request.candidate))
    }
    return request.term == term
      ? nil : Values.breaks(.voteIsAsked, expected: .term(term), found: .term(request.term))
  }
}
