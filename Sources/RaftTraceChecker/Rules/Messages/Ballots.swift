import SafetyRules

/// A server casts one vote per term, for a candidate that asked.
///
/// Raft §5.2 and Figure 2 (RequestVote RPC). `OneVote` decides whether a vote may follow another.
final class Ballots: EventReader {
  let current: CurrentEvent
  private let recorder: Recorder
  private let electionRestriction: ElectionRestriction
  private let missingSteps: MissingSteps
  private let peers: Peers
  @ReadOnly private var handling: Handling
  @ReadOnly @Indirect private var ownLog: ShownLog
  @Writable private var implied: TrackedState
  @Writable private var promises: Promises
  @Writable private var lastLines: LastLines
  @Writable private var voting: Voting

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    electionRestriction = wiring.electionRestriction
    missingSteps = wiring.missingSteps
    peers = wiring.peers
    _handling = ReadOnly(wiring.state.process.handling)
    _ownLog = ReadOnly(wiring.state.process.ownLog)
    _implied = Writable(wiring.state.implied)
    _promises = Writable(wiring.state.server.promises)
    _lastLines = Writable(wiring.state.process.lastLines)
    _voting = Writable(wiring.state.process.voting)
  }

  /// Takes in a response that grants the vote of the server's current term.
  func grant(to candidate: ServerID) {
    guard case .known(let vote) = implied.vote, let term = implied.term, vote != candidate else { return }
    guard vote != nil else {
      return cast(Ballot(term: term, candidate: candidate), .voted(candidate: candidate, term))
    }
    if OneVote.judge(vote: candidate, after: vote) == .contradicted {
      let miss = NearMiss(of: .grantNeedsVote, expected: .server(vote), found: .server(candidate))
      recorder.refute(sentStatement, miss, because: lastLines.vote, handling.receipt)
    }
    implied.cast(Ballot(term: term, candidate: candidate))
  }

  func cast(_ ballot: Ballot, _ statement: Statement, unless step: LoggedStep = .restart) {
    if implied.vote == .known(nil), let candidate = ballot.candidate {
      recorder.refute(
        statement, missOfFirstVote(for: candidate, in: ballot.term), because: handling.receipt, lastLines.log,
        lastLines.role)
    }
    let followsShownVote = isState && promises[ballot.term]?.isShown != false
    if !followsShownVote {
      checkKept(ballot, statement, unless: MissingStep(step), request: handling.receipt)
    }
    implied.cast(ballot)
    if ballot.candidate == event.server { voting.ownVoteTerm = ballot.term }
    lastLines.vote = event.witness(statement)
  }

  /// Rejects a ballot that differs from the term's known vote; `step` would explain it if it had a line.
  func checkKept(
    _ ballot: Ballot, _ statement: Statement, unless step: MissingStep, request: Witness?
  ) {
    guard let known = implied.lastVote?.value else { return }
    recorder.tested()
    guard known.term == ballot.term, let given = known.candidate,
      let miss = missOfChange(from: given, to: ballot.candidate)
    else { return }
    missingSteps.reject(statement, miss, lacking: step, because: [lastLines.vote, request])
    if implied.isExact { promises[ballot.term]?.isBroken = true }
  }

  static func missOfUnaskedVote(expected: ReplayValue?, for candidate: ServerID?) -> NearMiss {
    NearMiss(of: .voteIsAsked, expected: expected, found: .server(candidate))
  }

  func missOfChange(from given: ServerID, to other: ServerID?) -> NearMiss? {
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
    let own = ownLog.lastEntry
    if dialect.showsMessages {
      if handling.mayFollowUnseenCause { return nil }
      let cause = handling.cause?.value
      let asker = cause?.body.type == .requestVoteRequest ? cause?.source : nil
      return missOfRequest(
        Ballot(term: cause?.term.value ?? term, candidate: asker), for: candidate, in: term)
        ?? electionRestriction.missOfLog(cause?.body.candidateLog, own)
    }
    if case .voteDecided(let decision) = event.kind,
      let miss = electionRestriction.missOfLog(decision.lastLog.value, own)
    {
      return miss
    }
    // Without messages, the candidate's own lines must show a campaign in the term.
    guard let reached = peers.peer(candidate)?.term, reached < term, kinds.showsRoles else { return nil }
    return missOfRequest(Ballot(term: term), for: candidate, in: term)
  }

  /// The request that arrived last must be the candidate's, in the term of the vote.
  func missOfRequest(_ request: Ballot, for candidate: ServerID, in term: Term) -> NearMiss? {
    guard let asker = request.candidate, areOne(asker, candidate) else {
      return NearMiss(of: .voteIsAsked, expected: .server(candidate), found: .server(request.candidate))
    }
    return request.term == term
      ? nil : NearMiss(of: .voteIsAsked, expected: .term(term), found: .term(request.term))
  }
}
