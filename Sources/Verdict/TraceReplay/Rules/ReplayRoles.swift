import TraceCore

/// Roles within a term: which server may lead, and which must step down.
///
/// Raft §5.2 and Figure 2 (Candidates) · dissertation §9.6.
extension Replay {
  /// Takes in the role that a line shows; a change of it has a line of its own in a complete trace.
  mutating func settleRole(_ line: ReplayLine) {
    let s = line.slot
    guard let shown = line.shownRole else {
      return line.isContinued || line.kinds.showsRoles ? () : blurRole(s)
    }
    guard shown == servers[s].role else { return change(to: shown, line) }
    guard shown == .candidate else { return }
    if line.isContinued { beginElection(line) }
    checkYields(line)
  }

  /// Forgets a role that may have changed without a line.
  ///
  /// Raft §5.2: within a term a candidate may win or yield and a leader may step down, but no server begins a campaign.
  private mutating func blurRole(_ s: Int) {
    guard let role = servers[s].role, role != .follower, role != .learner else { return }
    blurLeadership(s)
    servers[s].role = nil
  }

  /// Handles a change of role whose line shows the state before it.
  mutating func expect(_ role: Role, _ line: ReplayLine) {
    let s = line.slot
    guard role != servers[s].role else { return }
    // A campaign changes the term too, so a new candidate is checked at the next line that shows its term.
    if role != .candidate { return change(to: role, line) }
    leaveLeadership(s)
    servers[s].role = nil
  }

  /// A candidate that hears of the term's leader becomes a follower.
  private mutating func checkYields(_ line: ReplayLine) {
    let s = line.slot
    if line.event.observation.moment == .before || line.isBackground, servers[s].causeIsFresh { return }
    guard let message = servers[s].cause?.message, message.body.isReplication,
      message.source != servers[s].server, message.term == Observed(servers[s].term)
    else { return }
    findings.tested()
    findings.refute(
      line, .roleIs(.candidate, Observed(servers[s].term)),
      [NearMiss(of: .candidateYieldsToLeader, expected: .role(.follower), found: .role(.candidate))],
      because: [servers[s].lines.role, causeWitness(s)])
    servers[s].cause = nil
  }

  private mutating func change(to shown: Role, _ line: ReplayLine) {
    let s = line.slot
    let role = servers[s].role
    findings.tested()
    switch shown {
    case .leader: becomeLeader(from: role, line)
    case .candidate: becomeCandidate(from: role, line)
    case .preCandidate: becomePreCandidate(from: role, line)
    case .follower, .learner:
      leaveLeadership(s)
      servers[s].election = ReplayedElection()
      servers[s].lines.role = line.witness(.roleIs(shown, Observed(servers[s].term)))
    }
    servers[s].role = shown
  }

  /// A campaign requires a new term, so becoming a candidate within a term is rejected.
  private mutating func becomeCandidate(from role: Role?, _ line: ReplayLine) {
    let s = line.slot
    let before = servers[s].lines.role
    leaveLeadership(s)
    guard let term = servers[s].term else { return }
    let begins = line.event.isRoleChange || line.event.kind == .campaignStarted
    servers[s].lines.role = line.witness(begins ? .becameCandidate(term) : .roleIs(.candidate, .known(term)))
    guard role != nil else { return beginElection(line) }
    findings.refute(
      line, .becameCandidate(term),
      [NearMiss(of: .candidateRaisesTerm, expected: .term(term.next), found: .term(term))],
      because: [before])
  }

  /// Notes that a campaign begins here, so that the trace shows all of its votes.
  private mutating func beginElection(_ line: ReplayLine) {
    guard line.event.isRoleChange, line.event.observation.moment == .after else { return }
    servers[line.slot].election.isWhole = true
    servers[line.slot].election.votes = []
  }

  private mutating func becomePreCandidate(from role: Role?, _ line: ReplayLine) {
    let s = line.slot
    if role == .leader, line.kinds.showsRoles {
      findings.refute(
        line, .roleIs(.preCandidate, Observed(servers[s].term)),
        [NearMiss(of: .campaignerIsFollowerOrCandidate, expected: .role(.follower), found: .role(.leader))],
        because: [servers[s].lines.role])
    }
    leaveLeadership(s)
    servers[s].election = ReplayedElection()
    servers[s].lines.role = line.witness(.roleIs(.preCandidate, Observed(servers[s].term)))
  }

  private mutating func becomeLeader(from role: Role?, _ line: ReplayLine) {
    let s = line.slot
    guard let term = servers[s].term else { return }
    if let role, role != .candidate {
      findings.refute(
        line, .becameLeader(term),
        [NearMiss(of: .leaderWasCandidate, expected: .role(.candidate), found: .role(role))],
        because: [servers[s].lines.role])
    } else if role == .candidate || line.event.isRoleChange || line.termBefore != nil && line.kinds.showsRoles
    {
      checkVotes(term, line)
    }
    if role != nil || servers[s].election.isWhole { servers[s].leadership.isWhole = true }
    servers[s].lines.role = line.witness(.becameLeader(term))
    servers[s].ledTerms.insert(term)
    leaders.begin(term, servers[s].group, slot: s)
  }

  private mutating func checkVotes(_ term: Term, _ line: ReplayLine) {
    let s = line.slot
    let configuration = servers[s].configuration ?? line.event.observation.configuration.value
    let known = configuration.map { [$0] } ?? []
    findings.add(
      Backing(
        .leadership, at: line.event, in: term, configurations: known, supporters: servers[s].election.votes))
    guard let mayHaveVoted = voteTest(term, line) else { return }
    guard !known.isEmpty else { return findings.note(.unknownConfiguration, line) }
    findings.tested()
    let test = { (server: ServerID) in server == line.event.server || mayHaveVoted(server) }
    guard case .missed(let voters) = QuorumCount(in: known, symbols, by: test) else { return }
    let votes = servers[s].election.votes.map { $0.vote(for: line.event.server, in: term) }
    let miss = NearMiss(of: .leaderHasVotes, voters: voters, agrees: test)
    findings.refute(line, .becameLeader(term), [miss], because: [servers[s].lines.role] + votes)
  }

  /// Whether a server may have given its vote of the term to the line's server; nil where nothing is known of votes.
  private func voteTest(_ term: Term, _ line: ReplayLine) -> ((ServerID) -> Bool)? {
    if line.dialect.showsMessages {
      let election = servers[line.slot].election
      return election.isWhole ? { server in election.votes.contains { $0.server == server } } : nil
    }
    guard line.dialect.isOrdered, line.kinds.showsVotes else { return nil }
    return { server in
      guard let peer = peer(server, of: line.slot), let known = peer.term else { return true }
      if known != term { return known > term }
      guard case .known(let candidate) = peer.vote else { return true }
      return candidate == line.event.server
    }
  }

  /// What is known of a server of the same group whose lines are in the same input.
  func peer(_ server: ServerID, of s: Int) -> ReplayedServer? { slot(of: server, beside: s).map(peer(at:)) }

  /// What is known of a server now; its term and log are unknown if its last line shows an earlier state.
  func peer(at s: Int) -> ReplayedServer {
    var peer = servers[s]
    if !peer.isUpToDate {
      peer.loseTerm()
      peer.log = .unknown
    }
    return peer
  }

  /// Stops tracking a leadership that may continue, and keeps its log with an unknown end.
  mutating func blurLeadership(_ s: Int) {
    guard servers[s].role == .leader else { return }
    var log = servers[s].log
    log.forget(after: log.last ?? servers[s].commitFloor)
    leaders.end(slot: s, log: log)
  }

  /// Ends a leadership, and keeps the leader's log for messages that are still in flight.
  mutating func leaveLeadership(_ s: Int) {
    guard servers[s].role == .leader else { return }
    leaders.end(slot: s, log: servers[s].log)
    servers[s].leadership = ReplayedLeadership()
  }
}

extension TraceEvent {
  var isRoleChange: Bool {
    if case .roleChanged = kind { return true }
    return false
  }
}
