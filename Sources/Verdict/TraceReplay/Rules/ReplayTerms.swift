import TraceCore

/// Terms: they only rise, by a message or by a campaign.
///
/// Raft §5.1 and Figure 2 (All Servers, Candidates).
extension Replay {
  mutating func settleTermAndRole(_ line: ReplayLine) {
    settleTerm(line)
    settleRole(line)
  }

  private mutating func settleTerm(_ line: ReplayLine) {
    let s = line.slot
    guard let shown = line.event.observation.currentTerm.value else {
      // A term that is not shown may have risen.
      if line.isContinued || keepsTerm(line) { return }
      if servers[s].term == nil, let role = servers[s].role { servers[s].lost?.role = role }
      blurLeadership(s)
      servers[s].loseTerm()
      return
    }
    if line.event.observation.moment == .after { servers[s].highestReceivedTerm = shown }
    guard let term = servers[s].term else { return find(shown, line) }
    findings.tested()
    if let adopted = servers[s].adopted {
      servers[s].adopted = nil
      if shown < adopted.term { return refute(adopted, shown, line) }
    }
    if shown < term {
      findings.refute(
        line, .inTerm(shown), [NearMiss(of: .termDoesNotFall, expected: .term(term), found: .term(shown))],
        because: [servers[s].lines.role])
      leaveLeadership(s)
      servers[s].enter(shown, vote: .unknown, role: nil)
      servers[s].following.isWhole = false
    } else if shown > term {
      rise(from: term, to: shown, line)
    }
  }

  /// Whether the term is unchanged although the line does not show it, because every cause of a new term has its own line.
  private func keepsTerm(_ line: ReplayLine) -> Bool {
    guard let term = servers[line.slot].term, line.showsEveryCause, line.kinds.showsCampaigns,
      !line.has(.preVoteRaisesTerm)
    else { return false }
    switch line.event.kind {
    case .campaignStarted, .roleChanged(.candidate), .snapshotInstalled: return false
    case .voteDecided(let vote) where !vote.isPreVote:
      if vote.term.value.map({ $0 > term }) ?? true { return false }
    case .messageSent(let message): if message.isAhead(of: term) { return false }
    default: break
    }
    return servers[line.slot].highestReceivedTerm <= term && !servers[line.slot].mayFollowUnseenCause
  }

  /// Handles a term that is shown after being unknown.
  private mutating func find(_ shown: Term, _ line: ReplayLine) {
    let s = line.slot
    let lost = servers[s].lost
    servers[s].lost = nil
    if lost == nil { servers[s].firstShownTerm = shown }
    if let lost, shown < lost.term {
      findings.refute(
        line, .inTerm(shown),
        [NearMiss(of: .termDoesNotFall, expected: .term(lost.term), found: .term(shown))],
        because: [servers[s].lines.role])
    }
    let isSame = lost?.term == shown
    let vote = isSame ? lost?.givenVote : nil
    let role = isSame ? servers[s].role ?? lost?.lastingRole(line.kinds) : nil
    servers[s].enter(shown, vote: vote.map { .known($0) } ?? .unknown, role: role)
    if role == .leader { leaders.begin(shown, servers[s].group, slot: s) }
    servers[s].following.isWhole = false
  }

  /// The server shows a lower term than a message that it received.
  private mutating func refute(_ adoption: Adoption, _ shown: Term, _ line: ReplayLine) {
    let s = line.slot
    let ignoring = shown == adoption.ignoring?.state.term ? adoption.ignoring : nil
    var miss = NearMiss(of: .higherTermIsAdopted, expected: .term(adoption.term), found: .term(shown))
    if ignoring?.isKnownDivergence != true { miss.dialectParameter = nil }
    findings.refute(
      line, .inTerm(shown), [miss.harmless(if: ignoring != nil)],
      because: [ignoring?.message ?? causeWitness(s)])
    guard let ignoring else {
      servers[s].enter(shown, vote: .unknown, role: nil)
      servers[s].following.isWhole = false
      return
    }
    // Go on as if the message had been lost, so that the server's further steps in its old term are still checked.
    servers[s].resume(ignoring.state)
    if servers[s].role == .leader { leaders.begin(shown, servers[s].group, slot: s) }
  }

  private mutating func rise(from term: Term, to shown: Term, _ line: ReplayLine) {
    let s = line.slot
    if let role = line.shownRole, keepsRole(shown, line) { return refuteKept(role, in: shown, line) }
    if campaigns(line) { return campaign(from: term, to: shown, line) }
    leaveLeadership(s)
    // A model may adopt the term of a message that it receives only later.
    let isExplained =
      line.has(.handlesInSteps) && line.dialect.isOrdered
      || servers[s].cause.map { canRaiseTerm($0.message, shown, line) } ?? false
    if !isExplained, !servers[s].mayFollowUnseenCause, line.showsEveryCause, line.kinds.showsRoles,
      line.shownRole == .follower || line.shownRole == .learner
    {
      let cause = servers[s].cause?.message
      var miss = NearMiss(
        of: .termIsExplained, expected: .term(cause?.term.value ?? term), found: .term(shown))
      if cause?.body.type == .preVoteRequest, [shown, shown.next].contains(cause?.term.value) {
        miss.dialectParameter = Divergence.preVoteRaisesTerm.rawValue
      }
      findings.refute(
        line, .inTerm(shown), [miss.harmless()], because: [servers[s].lines.role, causeWitness(s)])
    }
    servers[s].enter(shown, vote: line.shownRole == nil ? .unknown : .known(nil), role: line.shownRole)
    if !line.dialect.showsMessages || line.shownRole == nil || servers[s].hasUnknownEffect {
      servers[s].following.isWhole = false
    }
  }

  /// Whether a server adopts the term of the last message but remains a candidate or leader.
  private func keepsRole(_ shown: Term, _ line: ReplayLine) -> Bool {
    let server = servers[line.slot]
    guard server.causeIsFresh, let cause = server.cause?.message, cause.body.bindsReceiver,
      cause.term == .known(shown), !line.event.isRoleChange, line.event.observation.votedFor == .known(nil),
      let role = server.role, role == .candidate || role == .leader
    else { return false }
    return line.shownRole == role
  }

  private mutating func refuteKept(_ role: Role, in shown: Term, _ line: ReplayLine) {
    let s = line.slot
    let miss = NearMiss(of: .higherTermIsAdopted, expected: .role(.follower), found: .role(role))
    findings.refute(
      line, .roleIs(role, .known(shown)), [miss], because: [servers[s].lines.role, causeWitness(s)])
    leaveLeadership(s)
    servers[s].enter(shown, vote: .known(nil), role: role)
  }

  /// Whether a message can raise its receiver's term to this value; one without a term can cause any.
  private func canRaiseTerm(_ message: Message, _ term: Term, _ line: ReplayLine) -> Bool {
    guard let messageTerm = message.term.value else { return true }
    if case .preVoteRequest = message.body, line.has(.preVoteRaisesTerm) {
      return messageTerm == term || messageTerm == term.next
    }
    return messageTerm == term && message.body.bindsReceiver
  }

  /// Whether a line in a new term shows that its server campaigned in it.
  private func campaigns(_ line: ReplayLine) -> Bool {
    line.shownRole == .candidate || line.shownRole == .leader
      || line.event.observation.votedFor == .known(line.event.server)
  }

  private mutating func campaign(from term: Term, to shown: Term, _ line: ReplayLine) {
    let s = line.slot
    checkCampaign(from: term, to: shown, line)
    leaveLeadership(s)
    servers[s].enter(shown, vote: .known(nil), role: nil)
    servers[s].election.isWhole = true
    guard line.shownRole == .candidate else { return }
    servers[s].role = .candidate
    servers[s].lines.role = line.witness(.becameCandidate(shown))
  }

  private mutating func checkCampaign(from term: Term, to shown: Term, _ line: ReplayLine) {
    let s = line.slot
    findings.tested()
    var misses: [NearMiss] = []
    let messageTerm = servers[s].cause?.message.term.value
    let hasUnknownEffect = servers[s].cause != nil && messageTerm == nil
    // The campaign may also follow the term of the last message, which can be any term if it is not shown.
    if shown != term.next, messageTerm.map({ $0.next != shown }) ?? !hasUnknownEffect,
      line.showsEveryCause, line.kinds.showsRoles
    {
      misses.append(
        NearMiss(of: .candidateRaisesTerm, expected: .term(term.next), found: .term(shown))
          .harmless(if: line.shownRole != .leader))
    }
    if servers[s].role == .leader, line.shownRole == .candidate, line.kinds.showsRoles {
      misses.append(
        NearMiss(of: .campaignerIsFollowerOrCandidate, expected: .role(.follower), found: .role(.leader)))
    }
    if let configuration = servers[s].configuration.map({ symbols[$0] }),
      configuration.isLearner(line.event.server)
    {
      misses.append(
        NearMiss(
          of: .campaignerIsVoter, expected: .servers(configuration.voters), found: .server(line.event.server))
      )
    }
    guard !misses.isEmpty else { return }
    findings.refute(line, .becameCandidate(shown), misses, because: [servers[s].lines.role, causeWitness(s)])
  }

  /// The message that a server received last, as a witness.
  func causeWitness(_ s: Int) -> Witness? {
    servers[s].cause.map {
      Witness(position: $0.position, server: servers[s].server, statement: .received($0.message))
    }
  }
}

extension Configuration {
  /// Whether a server is a member without a vote.
  fileprivate func isLearner(_ server: ServerID) -> Bool {
    learners.contains(server) && !voters.contains(server) && !outgoingVoters.contains(server)
  }
}

extension Message {
  /// Whether the message may carry a higher term.
  fileprivate func isAhead(of own: Term) -> Bool {
    body.bindsReceiver && term.value.map { $0 > own } ?? true
  }
}

extension MessageBody {
  /// Whether the message carries its sender's current term, unlike a pre-vote request or grant (dissertation §9.6).
  var bindsReceiver: Bool {
    switch self {
    case .preVoteRequest: false
    case .preVoteResponse(let response): response.voteGranted == .known(false)
    case .requestVoteRequest, .requestVoteResponse, .appendEntriesRequest, .appendEntriesResponse,
      .installSnapshotRequest, .installSnapshotResponse, .timeoutNow, .readIndexRequest, .readIndexResponse:
      true
    }
  }
}
