import TraceCore

/// Roles: a leader was a candidate and has a quorum, and a leader steps down before it acts as anything else.
///
/// Raft §5.2 and Figure 4.
extension PartialServer {
  mutating func start(_ event: TraceEvent) {
    let shown = event.observation.role.value ?? .follower
    role = fact(shown, .started(Recovered(event.observation)), event)
    if shown != .leader, logged.contains(.becomeLeader) { startWithoutLeadership = role?.witness }
  }

  mutating func change(to new: Role, _ event: TraceEvent, _ check: inout LineCheck) {
    let shown = event.termAfter
    if !event.alwaysLogs.isEmpty {
      if !declaredRoles.contains(new) { declaredRoles.append(new) }
    } else if shown == nil, declaredRoles.contains(new) {
      // The application may announce the library's change again, from another thread and after the next change.
      if role?.value != new { (role, election) = (nil, nil) }
      term?.logged = LoggedSteps()
      return
    }
    var statement = Statement.roleIs(new, Observed(shown))
    switch new {
    case .leader:
      statement = shown.map { .becameLeader($0) } ?? statement
      checkCandidacy(statement, event, &check)
      checkQuorum(statement, event, &check)
      startWithoutLeadership = nil
    case .candidate:
      statement = shown.map { .becameCandidate($0) } ?? statement
      checkIsNoLeader(statement, &check)
    case .preCandidate: checkIsNoLeader(statement, &check)
    case .follower, .learner: break
    }
    // The step may have changed the term without showing it.
    if let shown { observe(term: shown, event, &check) } else { term?.logged = LoggedSteps() }
    role = fact(new, statement, event)
    (election, votes) = (nil, [])
    guard new == .candidate, let shown else { return }
    election = fact(shown, statement, event)
    if event.observation.votedFor != .known(nil), !check.divergences.contains(.asksItself) {
      cast(Ballot(term: shown, candidate: event.server), statement, event, &check)
    }
  }

  /// Takes in an election timeout, which is all that some programs log when they become a candidate.
  mutating func startCampaign(_ event: TraceEvent, _ check: inout LineCheck) {
    checkIsNoLeader(.roleIs(.candidate, .unknown), &check)
    election = nil
    if !logged.contains(.termChange) { role = nil }
  }

  /// Takes in the role that a line shows as its server's state.
  mutating func observe(role shown: Role, _ event: TraceEvent, _ check: inout LineCheck) {
    if shown == role?.value {
      role?.logged = logged
      return
    }
    let statement = Statement.roleIs(shown, event.observation.currentTerm)
    if shown == .leader {
      checkIsLeader(statement, event.observation.currentTerm.value, &check)
      startWithoutLeadership = nil
    }
    // Another thread may log the state late, unless role changes are logged before their effects.
    role = logged.contains(.termChange) ? fact(shown, statement, event) : nil
  }

  mutating func follow(_ leader: ServerID, _ event: TraceEvent, _ check: inout LineCheck) {
    guard let shown = event.termAfter else { return }
    if check.areOne(leader, event.server) { return checkIsLeader(.leads(shown), shown, &check) }
    guard let known = roleThatLogsStepDownFirst, shown == exactTerm else { return }
    check.facts += 1
    guard known.value == .candidate else { return }
    reject(
      .followsLeader(leader, shown),
      NearMiss(of: .candidateYieldsToLeader, expected: .role(.follower), found: .role(.candidate)),
      lacking: MissingStep(.becomeFollower, term: shown), because: [known.witness], &check)
  }

  mutating func truncate(from index: LogIndex, _ event: TraceEvent, _ check: inout LineCheck) {
    guard let known = roleThatLogsStepDownFirst else { return }
    check.facts += 1
    guard known.value == .leader, !check.divergences.rollsBack else { return }
    reject(
      .truncated(from: index), NearMiss(of: .leaderKeepsLog), lacking: MissingStep(.becomeFollower),
      because: [known.witness], &check)
  }

  mutating func send(_ message: Message, _ event: TraceEvent, _ check: inout LineCheck) {
    if case .requestVoteRequest = message.body { return requestVotes(message, event, &check) }
    // A former leader may still send what it queued, so only a process that never was leader is checked.
    guard message.body.comesFromLeader, let start = startWithoutLeadership else { return }
    check.facts += 1
    reject(
      .sent(message),
      NearMiss(of: .senderIsLeader, expected: .role(.leader), found: role.map { .role($0.value) }),
      lacking: MissingStep(.becomeLeader, term: message.term.value), because: [start], &check)
  }

  /// The role, if a step-down would have been logged before any of its effects.
  private var roleThatLogsStepDownFirst: Fact<Role>? {
    guard let role, role.logged.contains(.becomeFollower), role.logged.contains(.termChange) else {
      return nil
    }
    return role
  }

  /// Whether the server has not started an election since it last took a role.
  ///
  /// A program that does not log its terms may not distinguish a pre-vote from an election either.
  private static func isOutsideElection(_ role: Fact<Role>) -> Bool {
    role.value == .follower || role.value == .learner
      || role.value == .preCandidate && role.logged.contains(.termChange)
  }

  private mutating func requestVotes(_ message: Message, _ event: TraceEvent, _ check: inout LineCheck) {
    if let known = role, known.logged.contains(.becomeCandidate) {
      check.facts += 1
      if Self.isOutsideElection(known) {
        reject(
          .sent(message),
          NearMiss(of: .senderIsCandidate, expected: .role(.candidate), found: .role(known.value)),
          lacking: missingCampaign(in: message.term.value), because: [known.witness], &check)
      }
    }
    if let shown = message.term.value, let exactTerm, shown > exactTerm {
      observe(term: shown, event, &check)
    }
  }

  private mutating func checkCandidacy(_ shown: Statement, _ event: TraceEvent, _ check: inout LineCheck) {
    guard logged.contains(.becomeCandidate) else { return }
    check.facts += 1
    guard let known = role, known.logged.contains(.becomeCandidate),
      !check.divergences.contains(.firstLeaderUnelected)
    else { return }
    var leadsAgain = false
    if case .becameLeader(let led) = known.witness.statement { leadsAgain = event.termAfter ?? led > led }
    guard leadsAgain || Self.isOutsideElection(known) else { return }
    reject(
      shown, NearMiss(of: .leaderWasCandidate, expected: .role(.candidate), found: .role(known.value)),
      lacking: missingCampaign(in: event.termAfter), because: [known.witness], &check)
  }

  /// An election for a term that the server was already in needs a restart that lost the term.
  private func missingCampaign(in shown: Term?) -> MissingStep {
    shown != nil && shown == exactTerm ? MissingStep(.restart) : MissingStep(.becomeCandidate, term: shown)
  }

  private mutating func checkQuorum(_ shown: Statement, _ event: TraceEvent, _ check: inout LineCheck) {
    guard let election, election.logged.contains(.voteResponse), election.value == event.termAfter,
      let configuration, configuration.logged.contains(.configuration),
      // The candidate's own vote cannot be found among the voters if only its file names it.
      !check.symbols.isNamedByFile(event.server)
    else { return }
    check.facts += 1
    let (symbols, server) = (check.symbols, event.server)
    let voted = Set((votes.map(\.server) + [server]).map(symbols.canonical))
    let hasVoted = { (voter: ServerID) in voted.contains(symbols.canonical(voter)) }
    check.backing = Backing(
      .leadership, at: event, in: election.value, configurations: [configuration.value], supporters: votes)
    guard case .missed(let voters) = QuorumCount(in: [configuration.value], symbols, by: hasVoted) else {
      return
    }
    let counted = votes.map { $0.vote(for: server, in: election.value) }
    reject(
      shown, NearMiss(of: .leaderHasVotes, voters: voters, agrees: hasVoted),
      lacking: MissingStep(.voteResponse, term: election.value),
      because: [configuration.witness, election.witness] + counted, &check)
  }

  private mutating func checkIsLeader(_ shown: Statement, _ shownTerm: Term?, _ check: inout LineCheck) {
    guard let known = role, known.logged.contains(.becomeLeader) else { return }
    check.facts += 1
    guard known.value != .leader else { return }
    reject(
      shown, NearMiss(of: .senderIsLeader, expected: .role(.leader), found: .role(known.value)),
      lacking: MissingStep(.becomeLeader, term: shownTerm), because: [known.witness], &check)
  }

  private mutating func checkIsNoLeader(_ shown: Statement, _ check: inout LineCheck) {
    guard let known = role, known.logged.contains(.becomeFollower) else { return }
    check.facts += 1
    guard known.value == .leader else { return }
    reject(
      shown,
      NearMiss(of: .campaignerIsFollowerOrCandidate, expected: .role(.follower), found: .role(.leader)),
      lacking: MissingStep(.becomeFollower), because: [known.witness], &check)
  }
}
