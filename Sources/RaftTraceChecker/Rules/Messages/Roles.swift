/// Roles: only a candidate becomes leader, and only a leader acts as one.
///
/// Raft §5.2, Figure 2 (Candidates) and Figure 4 · dissertation §9.6.
struct Roles: StepReader {
  let step: ReplayedStep
  private var candidacies: Candidacies { Candidacies(step: step) }
  private var missingSteps: MissingSteps { MissingSteps(step: step) }
  private var transitions: Transitions { Transitions(step: step) }

  /// Takes in the role that a line shows as its server's state.
  func settleRole() {
    guard let shown = mayAskForPreVotes ? .preCandidate : event.shownRole else {
      // Within a term a candidate may win or yield and a leader may step down, but no server begins a campaign.
      guard !isContinued, !kinds.showsRoles, implied.role?.isPassive == false else { return }
      transitions.leaveLeadership(mayContinue: true)
      return implied.assume(nil)
    }
    if implied.isExact, shown != implied.role { return change(to: shown, in: implied.term) }
    guard shown != implied.lastRole?.value else {
      implied.assume(shown)
      guard implied.isExact, shown == .candidate, let term = implied.term else { return }
      if isContinued { candidacies.beginElection(term) }
      return checkYields(in: term)
    }
    let statement = Statement.roleIs(shown, state.currentTerm)
    if shown == .leader {
      checkIsLeader(statement, in: state.currentTerm.value)
      process.roleHistory.hasNeverLed = false
    }
    // Another thread may log the state late, unless role changes are logged before their effects.
    implied.assume(implied.logged.contains(.termChange) ? shown : nil)
    process.lastLines.role = event.witness(statement)
  }

  /// Whether a state calls its server a candidate, although it has neither raised its term nor cast its first vote.
  private var mayAskForPreVotes: Bool {
    guard isState, implied.isExact, event.shownRole == .candidate else { return false }
    let castsOwnVote = implied.vote == .known(nil) && state.votedFor == .known(event.server)
    return implied.role.isKnownToDiffer(from: .candidate) && !castsOwnVote
  }

  /// Takes in the line of a change of role.
  func announce(_ role: Role) {
    if implied.isExact {
      guard !isAfter, role != implied.role else { return }
      if role != .candidate { return change(to: role, in: implied.term) }
      // A campaign changes the term too, so a new candidate is checked at the next line that shows its term.
      transitions.leaveLeadership()
      return implied.assume(nil)
    }
    // The application may announce the library's change again, from another thread and after the next change.
    let isEcho =
      event.alwaysLogs.isEmpty && event.termAfter == nil && process.roleHistory.declaredRoles.contains(role)
    if !event.alwaysLogs.isEmpty, !process.roleHistory.declaredRoles.contains(role) {
      process.roleHistory.declaredRoles.append(role)
    }
    if !isEcho {
      change(to: role, in: event.termAfter)
    } else if implied.lastRole?.value != role {
      implied.assume(nil)
      process.roleHistory.election = nil
    }
    // The step may have changed the term without showing it.
    if event.termAfter == nil { implied.allowForUnloggedTerm() }
  }

  /// A server that wins a term in which it was taken to ask for pre-votes has campaigned without raising its term.
  private func refuteRepeatedCampaign(in term: Term) {
    guard implied.role == .preCandidate, let line = process.lastLines.role,
      line.statement == .becameCandidate(term)
    else { return }
    let miss = Candidacies.missOfCampaign(from: term, in: term)
    let finding = Finding(group: event.group, step: line, values: miss, causes: [])
    recorder.record(PendingRefutation(refutation: finding, isDirect: true))
    implied.assume(.candidate)
    candidacies.beginElection(term)
  }

  private func change(to role: Role, in term: Term?) {
    var statement = Statement.roleIs(role, Observed(term))
    if implied.isExact { recorder.tested() }
    switch role {
    case .leader:
      if let term { refuteRepeatedCampaign(in: term) }
      let wins = event.isRoleChange || prior.role != nil
      statement = term.map { wins ? .becameLeader($0) : .leads($0) } ?? statement
      becomeLeader(statement, in: term)
    case .candidate:
      let begins = event.isRoleChange || event.name == .campaignStarted
      if let term, begins { statement = .becameCandidate(term) }
      if let term, implied.role != nil {
        let miss = Candidacies.missOfCampaign(from: term, in: term)
        recorder.refute(.becameCandidate(term), miss, because: process.lastLines.role)
      } else {
        candidacies.checkIsNoLeader(statement)
      }
    case .preCandidate:
      if let term, event.shownRole == .candidate { statement = .becameCandidate(term) }
      candidacies.checkIsNoLeader(statement)
    case .follower, .learner: break
    }
    // A missing role explains a new term too, so it is tested first.
    if !implied.isExact, isAfter { Terms(step: step).settleTerm() }
    transitions.leaveLeadership()
    implied.assume(role)
    process.lastLines.role = event.witness(statement)
    process.roleHistory.election = nil
    if role == .candidate, let term { candidacies.beginElection(term) }
  }

  /// Takes in an election timeout, which is all that some programs log when they become a candidate.
  func timeOut() {
    guard !implied.isExact else { return }
    candidacies.checkIsNoLeader(.roleIs(.candidate, .unknown))
    process.roleHistory.election = nil
    if !implied.logged.contains(.termChange) { implied.assume(nil) }
  }

  private func becomeLeader(_ shown: Statement, in term: Term?) {
    if implied.logged.contains(.becomeCandidate) { recorder.tested() }
    let before = implied.role
    if let role = implied.lastRole, role.rulesOut(.becomeCandidate),
      role.isCurrent || !has(.firstLeaderUnelected),
      term != nil || !implied.isExact
    {
      var leadsAgain = false
      if case .becameLeader(let led)? = process.lastLines.role?.statement, role.value == .leader {
        leadsAgain = term.isKnownAbove(led)
      }
      if leadsAgain || role.isOutsideElection {
        let miss = Values.breaks(.leaderWasCandidate, expected: .role(.candidate), found: .role(role.value))
        missingSteps.reject(
          shown, miss, lacking: missingCampaign(in: term), because: [process.lastLines.role])
      }
    }
    process.roleHistory.hasNeverLed = false
    guard let term, implied.isExact || process.roleHistory.election?.value == term,
      let k = lasting.campaigns.findOrAdd(term)
    else {
      return
    }
    if before != nil { lasting.campaigns[k].firstCountedIndex = .zero }
    Elections(step: step).lead(
      k, shown, winsHere: before != nil || event.isRoleChange || prior.term != nil && kinds.showsRoles)
    if implied.isExact { transitions.beginLeadership(of: term) }
  }

  /// An election for a term that the server was already in needs a restart that lost the term.
  private func missingCampaign(in term: Term?) -> MissingStep {
    term != nil && term == implied.term ? MissingStep(.restart) : MissingStep(.becomeCandidate, term: term)
  }

  func checkSenderIsCandidate(_ message: Message) {
    guard let role = implied.lastRole, role.rulesOut(.becomeCandidate) else { return }
    if !implied.isExact { recorder.tested() }
    // A server that voted for itself has campaigned in this term, and may send the request late.
    let mayBeLate = implied.isExact && implied.vote == .known(event.server)
    guard role.isOutsideElection, !mayBeLate else { return }
    let miss = Values.breaks(.senderIsCandidate, expected: .role(.candidate), found: .role(role.value))
    missingSteps.reject(
      sentStatement, miss, lacking: missingCampaign(in: message.term.value), because: [process.lastLines.role]
    )
  }

  /// The role, if a step-down would have been logged before any of its effects.
  var roleBeforeEffects: Role? {
    implied.lastRole.flatMap { $0.rulesOut(.becomeFollower) && $0.rulesOut(.termChange) ? $0.value : nil }
  }

  /// Takes in a line in which the server names its leader.
  func followLeader(_ leader: ServerID) {
    guard let term = event.termAfter, !implied.logged.isEmpty else { return }
    if areOne(leader, event.server) { return checkIsLeader(.leads(term), in: term) }
    guard let role = roleBeforeEffects, term == implied.term else { return }
    recorder.tested()
    if role == .candidate { refuseCandidate(.followsLeader(leader, term), in: term) }
  }

  private func checkYields(in term: Term) {
    let mayPrecedeHandling = process.handling.causeIsFresh && (!isAfter || event.isBackground)
    guard !mayPrecedeHandling, let message = process.handling.cause?.value, message.body.isReplication,
      message.source != event.server, message.term == .known(term)
    else { return }
    recorder.tested()
    refuseCandidate(.roleIs(.candidate, .known(term)), in: term)
    process.handling.cause = nil
  }

  /// A candidate that hears of the term's leader becomes a follower.
  private func refuseCandidate(_ shown: Statement, in term: Term) {
    let miss = Values.breaks(.candidateYieldsToLeader, expected: .role(.follower), found: .role(.candidate))
    missingSteps.reject(
      shown, miss, lacking: MissingStep(.becomeFollower, term: term),
      because: [process.lastLines.role, process.handling.receipt])
  }

  /// A former leader may still send what it queued, so without the state at the line only a process that never led is wrong.
  ///
  /// - Returns: whether the message can be compared with its sender's state as leader.
  func checkSenderIsLeader(_ message: Message, hasOwnTerm: Bool) -> Bool {
    if hasOwnTerm, implied.role.mayEqual(.leader) { return true }
    guard hasOwnTerm || process.roleHistory.hasNeverLed else { return false }
    recorder.tested()
    refuseNonLeader(
      sentStatement, in: message.term.value,
      because: hasOwnTerm ? process.lastLines.role : process.lastLines.start)
    return false
  }

  private func checkIsLeader(_ shown: Statement, in term: Term?) {
    guard let role = implied.lastRole, role.logged.contains(.becomeLeader) else { return }
    recorder.tested()
    if role.value != .leader { refuseNonLeader(shown, in: term, because: process.lastLines.role) }
  }

  private func refuseNonLeader(_ shown: Statement, in term: Term?, because cause: Witness?) {
    let miss = Values.breaks(
      .senderIsLeader, expected: .role(.leader), found: implied.lastRole.map { .role($0.value) })
    missingSteps.reject(shown, miss, lacking: MissingStep(.becomeLeader, term: term), because: [cause])
  }

  /// Whether a follower passes on a committed snapshot, as some do to relieve the leader; that is a deviation from Raft §7.
  func isRelayedSnapshot(_ message: Message) -> Bool {
    guard message.body.type == .installSnapshotRequest, lasting.recording.hasEveryMessage, !implied.isExact,
      let term = message.term.value, let index = message.body.commit,
      KnownCommits(step: step).mayHaveLearned(index) || index <= lasting.commitBounds.own
    else { return false }
    let campaign = lasting.campaigns.find(term).map { lasting.campaigns[$0] }
    // A server may ask a peer for a chunk before that peer has heard from the leader.
    let last = process.inputs.last?.value
    let wasAsked =
      campaign == nil && last?.body.type == .installSnapshotResponse && last?.term == message.term
    guard campaign?.leads == nil, lasting.following.term == term || wasAsked else { return false }
    let miss = Values.breaks(.senderIsLeader, expected: .role(.leader), found: .role(.follower))
    recorder.refute(sentStatement, miss, as: isCommitted(index, by: term) ? .harmless : .inDoubt)
    return true
  }

  /// Whether the server may have committed an index by the rules, and knows no commit of a later term.
  private func isCommitted(_ index: LogIndex, by term: Term) -> Bool {
    let hasLedLaterTerm = lasting.campaigns.all.contains { $0.term > term && $0.leads != nil }
    guard lasting.following.term <= term, !hasLedLaterTerm else { return false }
    return index <= max(KnownCommits(step: step).asFollower, lasting.commitBounds.own)
      || index < lasting.commitBounds.firstNewIndex
  }
}

extension TrackedValue<Role> {
  /// A program that does not log its terms may not distinguish a pre-vote from an election either.
  fileprivate var isOutsideElection: Bool {
    value.isPassive || value == .preCandidate && rulesOut(.termChange)
  }
}
