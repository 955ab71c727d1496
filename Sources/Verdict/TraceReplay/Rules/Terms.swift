import SafetyRules
import TraceCore

/// A higher term that a message brought, until a line shows whether the server has adopted it.
struct Adoption {
  var term: Term
  /// The server's term before the message.
  var from: Term
  /// The message, if it can be ignored without harm, and whether the divergence `mayIgnoreAnswers` covers it.
  var ignorable: (message: Witness, isKnownDivergence: Bool)?
  /// The state from which the replay resumes if the server has ignored it.
  var earlier: TrackedState
  var voteLine: Witness?
  /// Whether a request of the old term may have changed the log since.
  var isBlurred = false
}

/// A term that a server has been in, and the line that shows it.
struct EnteredTerm {
  var term: Term
  var witness: Witness
  var isFromEarlierProcess = false
  /// Whether the line carries the term, and does not only consent to a request of that term.
  var isShown = true
}

/// Terms: they only rise, by a message or by a campaign.
///
/// Raft §5.1 and Figure 2 (All Servers). `OneVote` decides whether a term may follow another.
extension Step {
  func settleTerm() {
    guard let shown = state.currentTerm.value else {
      guard implied.isExact, !isContinued, !keepsTerm else { return }
      leaveLeadership(mayContinue: true)
      return loseTerm()
    }
    if isAfter { process.highestReceivedTerm = shown }
    if let earlier = carried.after.term, !carried.after.isTermProvisional {
      credit(.termDoesNotFall)
      if OneVote.judge(term: shown, after: earlier) == .contradicted {
        violate(
          .termFell(event.server, from: earlier, to: shown), carried.after.termWitness,
          event.witness(.inTerm(shown)))
      }
    }
    observe(term: shown)
  }

  /// Takes in the term that a line shows its server to be in.
  func observe(term shown: Term) {
    guard let last = implied.lastTerm else {
      process.firstShownTerm = shown
      return enter(shown)
    }
    tested()
    if let adoption = process.adopted {
      process.adopted = nil
      if shown < adoption.term { return refute(adoption, shown) }
      process.lines.term = event.witness(ofTerm: shown)
    }
    if shown == last.value { return confirm(last) }
    if shown > last.value, implied.term != nil { return rise(from: last.value, to: shown) }
    if OneVote.judge(term: shown, after: last.value) == .contradicted {
      let miss = NearMiss(of: .termDoesNotFall, expected: .term(last.value), found: .term(shown))
      reject(.inTerm(shown), miss, lacking: MissingStep(.restart), because: [process.lines.term])
    }
    enter(shown)
  }

  /// Enters a term, with which the vote ends, and the role if every step has a line.
  func enter(_ term: Term, hasNoVote: Bool = false, role: Role? = nil) {
    leaveLeadership()
    implied.enter(term)
    process.lines.term = event.witness(ofTerm: term)
    if process.commitIndex == nil { process.commitMayBeOld = true }
    if implied.isExact { implied.assume(role) }
    guard hasNoVote, implied.lastVote?.value.term != term else { return }
    implied.cast(Ballot(term: term))
    process.lines.vote = implied.isExact ? nil : process.lines.term
  }

  /// Notes that the term may have risen, and with it changed the role and the vote.
  func loseTerm() {
    implied.doubtTerm()
    implied.doubtRole()
    implied.doubtVote()
    process.adopted?.earlier.assume(nil)
  }

  /// A term that may have risen has not, so the role has lasted too, unless it can change without a line.
  private func confirm(_ term: Known<Term>) {
    implied.enter(term.value)
    guard implied.isExact, !term.isCurrent else { return }
    if process.commitIndex == nil { process.commitMayBeOld = true }
    guard let role = implied.lastRole else { return }
    let hasLasted = role.isCurrent || kinds.showsRoles || role.value.isPassive
    implied.assume(hasLasted ? role.value : nil)
    if implied.role == .leader { beginLeadership(of: term.value) }
  }

  /// Whether the term is unchanged although the line does not show it, because every cause of a new term has its own line.
  private var keepsTerm: Bool {
    guard let term = implied.term, showsEveryCause, kinds.showsCampaigns, !has(.preVoteRaisesTerm) else {
      return false
    }
    switch event.kind {
    case .campaignStarted, .roleChanged(.candidate), .snapshotInstalled: return false
    case .voteDecided(let vote) where !vote.isPreVote && vote.term.value ?? Term(.max) > term: return false
    case .messageSent(let message)
    where message.body.bindsReceiver && message.term.value ?? Term(.max) > term:
      return false
    default: return process.highestReceivedTerm <= term && !process.mayFollowUnseenCause
    }
  }

  private func rise(from term: Term, to shown: Term) {
    if let role = implied.role, keeps(role, in: shown) {
      let miss = NearMiss(of: .higherTermIsAdopted, expected: .role(.follower), found: .role(role))
      refute(.roleIs(role, .known(shown)), miss, because: process.lines.role, causeWitness)
    } else if showsCampaign {
      return campaign(from: term, to: shown)
    } else {
      checkRiseIsExplained(from: term, to: shown)
    }
    let isFirstLine = implied.isExact ? event.shownRole != nil : implied.term != nil
    enter(shown, hasNoVote: isFirstLine, role: event.shownRole)
  }

  /// Whether a server adopts the term of the last message but remains a candidate or leader.
  private func keeps(_ role: Role, in shown: Term) -> Bool {
    guard process.causeIsFresh, let cause = process.cause?.value else { return false }
    let adopts = cause.body.bindsReceiver && cause.term == .known(shown) && state.votedFor == .known(nil)
    return adopts && role.isActive && event.shownRole == role && !event.isRoleChange
  }

  /// A new term comes from a message, and a program that logs its terms shows it first with the step-down.
  private func checkRiseIsExplained(from term: Term, to shown: Term) {
    let isPassive = event.shownRole?.isPassive == true
    let cause = process.cause?.value
    var miss = NearMiss(of: .termIsExplained, expected: .term(cause?.term.value ?? term), found: .term(shown))
    if implied.loggedTerm != nil, !(event.isRoleChange && isAfter && isPassive) {
      let requestsVotes = !event.isReceipt && event.message?.body.type == .requestVoteRequest
      let campaigned = event.shownRole?.isActive == true || requestsVotes
      let keepsRole = implied.lastRole.map { $0.value.isActive && $0.rulesOut(.becomeFollower) } ?? false
      return reject(
        .inTerm(shown), miss.harmless(if: !campaigned && !keepsRole),
        lacking: MissingStep(campaigned ? .becomeCandidate : .termChange, term: shown),
        because: [process.lines.term])
    }
    guard showsEveryCause, kinds.showsRoles, isPassive, !process.mayFollowUnseenCause else { return }
    let isFromPreVote =
      cause?.body.type == .preVoteRequest && [shown, shown.next].contains(cause?.term.value)
    let isFromCause =
      cause.map { !$0.term.isKnown || $0.term == .known(shown) && $0.body.bindsReceiver } ?? false
    // A model may adopt the term of a message that it receives only later.
    let mayPrecedeCause = has(.handlesInSteps) && dialect.isOrdered
    if isFromCause || mayPrecedeCause || isFromPreVote && has(.preVoteRaisesTerm) { return }
    if isFromPreVote { miss.dialectParameter = Divergence.preVoteRaisesTerm.rawValue }
    refute(.inTerm(shown), miss.harmless(), because: process.lines.role, causeWitness)
  }

  /// Takes in a message that must explain the server's next steps.
  func takeAsCause(_ message: Message) {
    checkWasSent(message)
    process.cause = Cited(message, by: event)
    process.pending = nil
    process.pendingSnapshot = nil
    process.hasUnknownEffect = false
    guard message.body.bindsReceiver else { return }
    process.highestReceivedTerm = max(process.highestReceivedTerm, message.term.value ?? Term(.max))
    guard let term = message.term.value else { return }
    let isIgnorable = message.body.isResponse || message.body.type == .timeoutNow
    if let own = implied.term, term > own {
      adopt(term, of: message, from: own, isIgnorable: isIgnorable)
    } else if term == process.adopted?.from {
      process.adopted?.isBlurred = true
    } else if term == process.adopted?.term, !isIgnorable {
      process.adopted?.ignorable = nil
    }
  }

  /// A server may ignore vote requests while it has a leader (dissertation §4.2.3), so their term waits for its next line.
  private func adopt(_ term: Term, of message: Message, from own: Term, isIgnorable: Bool) {
    let type = message.body.type
    let isKnownDivergence =
      [.requestVoteResponse, .preVoteResponse, .timeoutNow].contains(type)
      || type == .appendEntriesResponse && implied.role != .leader
    if type == .requestVoteRequest || isKnownDivergence && has(.mayIgnoreAnswers) { return }
    var adoption =
      process.adopted
      ?? Adoption(
        term: term, from: own, ignorable: (event.witness(.received(message)), isKnownDivergence),
        earlier: implied, voteLine: process.lines.vote)
    adoption.term = term
    adoption.from = own
    if !isIgnorable { adoption.ignorable = nil }
    enter(term, hasNoVote: true, role: implied.role == .learner ? .learner : .follower)
    process.adopted = adoption
  }

  /// The server shows a lower term than a message that it received.
  private func refute(_ adoption: Adoption, _ shown: Term) {
    let ignored = shown == adoption.earlier.term ? adoption.ignorable : nil
    var miss = NearMiss(of: .higherTermIsAdopted, expected: .term(adoption.term), found: .term(shown))
    if ignored?.isKnownDivergence != true { miss.dialectParameter = nil }
    refute(.inTerm(shown), miss.harmless(if: ignored != nil), because: ignored?.message ?? causeWitness)
    enter(shown)
    implied.restoreVote(of: adoption.earlier)
    process.lines.vote = adoption.voteLine
    guard ignored != nil else { return server.following.hasKeptTerm = true }
    // Go on as if the message had been lost, so that the server's further steps in its old term are still checked.
    implied.restoreRole(of: adoption.earlier)
    if implied.role == .leader { return beginLeadership(of: shown) }
    if adoption.isBlurred { process.loseEffect() }
  }

  /// A process may end before it adopts the term of its last message.
  func withdrawAdoption() {
    guard precedesAdoption, let adoption = process.adopted.take() else { return }
    enter(adoption.from)
    implied.cast(nil)
  }

  /// A server has adopted the term of the leader whose entries it has stored.
  func checkAdopted(_ term: Term, storing last: LogPosition) {
    let hasHeardSinceStart = server.restart == nil || process.inputs.last != nil
    guard last.term > term, last.term <= server.following.term, hasHeardSinceStart,
      !server.following.hasKeptTerm
    else { return }
    server.following.hasKeptTerm = true
    let miss = NearMiss(of: .higherTermIsAdopted, expected: .term(last.term), found: .term(term))
    record(finding(.inTerm(term), miss).triggered(by: process.inputs.source(of: server.following.term)))
  }

  /// Tests a consent that carries a lower term than its request.
  ///
  /// A handler that fills in its response early writes the term that the server had when the request arrived, and no lower one.
  func checkTerm(ofResponse response: Message, otherwise deviation: NearMiss) {
    guard let term = response.term.value else { return }
    let lowersTerm = answered.allSatisfy {
      OneVote.judge(term: term, after: $0.entered?.term ?? .zero) == .contradicted
    }
    let entered = lowersTerm ? answered.first?.entered : nil
    let request = answered.last?.line.receipt
    // The term may be unset, or a restart may have lost it.
    guard let entered, term > .zero, server.hasEveryMessage, !entered.isFromEarlierProcess else {
      let line = finding(sentStatement, deviation, because: [entered?.witness, request]).refutation
      return shared.findings.deviations.add(deviation, at: event, mayBeHarmful: entered != nil) { line }
    }
    // Each further response in that state would repeat the finding.
    guard server.refutedTerm != entered.term else { return }
    server.refutedTerm = entered.term
    let rule: RuleTable = entered.isShown ? .termDoesNotFall : .higherTermIsAdopted
    tested(rule)
    let miss = NearMiss(of: rule, expected: .term(entered.term), found: .term(term))
    let found = finding(sentStatement, miss, because: [entered.witness]).triggered(by: request)
    record(entered.isShown ? found.violating(.termFell(event.server, from: entered.term, to: term)) : found)
  }
}

extension Role {
  var isPassive: Bool { self == .follower || self == .learner }
  var isActive: Bool { self == .candidate || self == .leader }
}
