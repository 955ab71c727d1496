import SafetyRules

/// Terms: they only rise, by a message or by a campaign.
///
/// Raft §5.1 and Figure 2 (All Servers). `OneVote` decides whether a term may follow another.
///
/// After a finding, the replay goes on in the term that the line shows, so that one fault is reported once. `TermFallTests` and
/// `TermAndCampaignTests` test it.
struct Terms: StepReader {
  let step: ReplayedStep
  private var transitions: Transitions { Transitions(step: step) }

  /// Checks the term that a line shows, and then stores it; a line without one may make the term unknown.
  func settleTerm() {
    guard let shown = state.currentTerm.value else {
      guard implied.isExact, !isContinued, !keepsTerm else { return }
      transitions.leaveLeadership(mayContinue: true)
      return transitions.loseTerm()
    }
    if isAfter { process.handling.highestReceivedTerm = shown }
    if let earlier = carried.after.term, !carried.after.isTermProvisional {
      recorder.credit(.termDoesNotFall)
      if OneVote.judge(term: shown, after: earlier) == .contradicted {
        recorder.violate(
          .lowersTerm(from: earlier, to: shown, inRestart: false), in: shown, by: carried.after.termWitness,
          event.witness(.inTerm(shown)))
      }
    }
    observe(term: shown)
  }

  /// Takes in the term that a line shows its server to be in.
  func observe(term shown: Term) {
    guard let last = implied.lastTerm else {
      process.roleHistory.firstShownTerm = shown
      return transitions.enter(shown)
    }
    recorder.tested()
    if let adoption = process.handling.adopted {
      process.handling.adopted = nil
      if shown < adoption.term { return refuteKeptTerm(shown, despite: adoption) }
      process.lastLines.term = event.witness(ofTerm: shown)
    }
    if shown == last.value { return confirm(last) }
    if shown > last.value, implied.term != nil { return rise(from: last.value, to: shown) }
    if OneVote.judge(term: shown, after: last.value) == .contradicted {
      let miss = Values.breaks(.termDoesNotFall, expected: .term(last.value), found: .term(shown))
      MissingSteps(step: step).reject(
        .inTerm(shown), miss, lacking: MissingStep(.restart), because: [process.lastLines.term])
    }
    transitions.enter(shown)
  }

  /// A term that may have risen has not, so the role has lasted too, unless it can change without a line.
  private func confirm(_ term: TrackedValue<Term>) {
    implied.enter(term.value)
    guard implied.isExact, !term.isCurrent else { return }
    if process.commitState.index == nil { process.commitState.mayBeOld = true }
    guard let role = implied.lastRole else { return }
    let hasLasted = role.isCurrent || kinds.showsRoles || role.value.isPassive
    implied.assume(hasLasted ? role.value : nil)
    if implied.role == .leader { transitions.beginLeadership(of: term.value) }
  }

  /// Whether the term is unchanged although the line does not show it, because every cause of a new term has its own line.
  private var keepsTerm: Bool {
    guard let term = implied.term, showsEveryCause else { return false }
    guard kinds.showsCampaigns, !has(.preVoteRaisesTerm) else { return false }
    guard !mayShowTerm(above: term) else { return false }
    return process.handling.highestReceivedTerm <= term && !process.handling.mayFollowUnseenCause
  }

  /// Whether the event itself may belong to a later term.
  @inline(__always)
  private func mayShowTerm(above term: Term) -> Bool {
    switch event.kind {
    case .campaignStarted, .roleChanged(.candidate), .snapshotInstalled: true
    case .voteDecided(let vote): !vote.isPreVote && vote.term.value ?? Term(.max) > term
    case .messageSent(let message): message.body.bindsReceiver && message.term.value ?? Term(.max) > term
    default: false
    }
  }

  // MARK: - A term that rises

  private func rise(from term: Term, to shown: Term) {
    if let role = implied.role, keeps(role, in: shown) {
      let miss = Values.breaks(.higherTermIsAdopted, expected: .role(.follower), found: .role(role))
      recorder.refute(
        .roleIs(role, .known(shown)), miss, because: process.lastLines.role, process.handling.receipt)
    } else if Candidacies(step: step).showsCampaign {
      return Candidacies(step: step).campaign(from: term, to: shown)
    } else {
      checkRiseIsExplained(from: term, to: shown)
    }
    let isFirstLine = implied.isExact ? event.shownRole != nil : implied.term != nil
    transitions.enter(shown, hasNoVote: isFirstLine, role: event.shownRole)
  }

  /// Whether a server adopts the term of the last message but remains a candidate or leader.
  private func keeps(_ role: Role, in shown: Term) -> Bool {
    guard process.handling.causeIsFresh, let cause = process.handling.cause?.value else { return false }
    let adoptsTerm = cause.body.bindsReceiver && cause.term == .known(shown)
    // A campaign of its own would show the server's vote for itself.
    guard adoptsTerm, state.votedFor == .known(nil) else { return false }
    return role.isActive && event.shownRole == role && !event.isRoleChange
  }

  /// A new term comes from a message, and a program that logs its terms shows it first with the step-down.
  private func checkRiseIsExplained(from term: Term, to shown: Term) {
    let isPassive = event.shownRole?.isPassive == true
    let cause = process.handling.cause?.value
    let miss = Values.breaks(
      .termIsExplained, expected: .term(cause?.term.value ?? term), found: .term(shown))
    let isStepDown = event.isRoleChange && isAfter && isPassive
    if implied.loggedTerm != nil, !isStepDown { return rejectUnloggedRise(to: shown, miss) }

    guard showsEveryCause, kinds.showsRoles, isPassive, !process.handling.mayFollowUnseenCause else { return }
    // A model may adopt the term of a message that it receives only later.
    if has(.handlesInSteps), dialect.isOrdered { return }
    var divergence: Divergence?
    if let cause {
      guard let causeTerm = cause.term.value else { return }
      if causeTerm == shown, cause.body.bindsReceiver { return }
      if cause.body.type == .preVoteRequest, causeTerm == shown || causeTerm == shown.next {
        if has(.preVoteRaisesTerm) { return }
        divergence = .preVoteRaisesTerm
      }
    }
    var found = recorder.directFinding(
      .inTerm(shown), miss, as: .harmless, because: [process.lastLines.role, process.handling.receipt])
    if let divergence { found.dialectParameter = divergence.rawValue }
    recorder.record(found)
  }

  /// Reports the missing line of a campaign or a change of term, which is harmless for a follower.
  private func rejectUnloggedRise(to shown: Term, _ miss: Values) {
    let requestsVotes = !event.isReceipt && event.message?.body.type == .requestVoteRequest
    let campaigned = event.shownRole?.isActive == true || requestsVotes
    let keepsRole = implied.lastRole.map { $0.value.isActive && $0.rulesOut(.becomeFollower) } ?? false
    let isFollower = !campaigned && !keepsRole
    let missing = MissingStep(campaigned ? .becomeCandidate : .termChange, term: shown)
    MissingSteps(step: step).reject(
      .inTerm(shown), miss, as: Gravity(isHarmless: isFollower), lacking: missing,
      because: [process.lastLines.term])
  }

  // MARK: - A term that is not adopted

  /// The server shows a lower term than a message that it received.
  private func refuteKeptTerm(_ shown: Term, despite adoption: Adoption) {
    let ignored = shown == adoption.earlier.term ? adoption.ignorable : nil
    let miss = Values.breaks(.higherTermIsAdopted, expected: .term(adoption.term), found: .term(shown))
    var found = recorder.directFinding(
      .inTerm(shown), miss, as: Gravity(isHarmless: ignored != nil),
      because: [ignored?.message ?? process.handling.receipt])
    if ignored?.isKnownDivergence != true { found.dialectParameter = nil }
    recorder.record(found)
    transitions.enter(shown)
    implied.restoreVote(of: adoption.earlier)
    process.lastLines.vote = adoption.voteLine
    guard ignored != nil else { return lasting.following.hasKeptTerm = true }
    // Go on as if the message had been lost, so that the server's further steps in its old term are still checked.
    implied.restoreRole(of: adoption.earlier)
    if implied.role == .leader { return transitions.beginLeadership(of: shown) }
    if adoption.isBlurred {
      process.handling.loseEffect(on: &process.ownLog, after: process.commitState.floor)
    }
  }

  /// A server has adopted the term of the leader whose entries it has stored.
  func checkAdopted(_ term: Term, storing last: LogPosition) {
    let hasHeardSinceStart = lasting.recording.restart == nil || process.inputs.last != nil
    let isOfLaterLeader = last.term > term && last.term <= lasting.following.term
    guard isOfLaterLeader, hasHeardSinceStart, !lasting.following.hasKeptTerm else { return }
    lasting.following.hasKeptTerm = true
    let miss = Values.breaks(.higherTermIsAdopted, expected: .term(last.term), found: .term(term))
    recorder.record(
      recorder.finding(.inTerm(term), miss).triggered(by: process.inputs.source(of: lasting.following.term)))
  }

  /// Tests a consent that carries a lower term than its request.
  ///
  /// A handler that fills in its response early writes the term that the server had when the request arrived, and no lower one.
  func checkTerm(ofResponse response: Message, otherwise deviation: Values) {
    guard let term = response.term.value else { return }
    let lowersTerm = answered.allSatisfy {
      OneVote.judge(term: term, after: $0.entered?.term ?? .zero) == .contradicted
    }
    let entered = lowersTerm ? answered.first?.entered : nil
    let request = answered.last?.line.receipt
    // The term may be unset, or a restart may have lost it.
    guard let entered, term > .zero, lasting.recording.hasEveryMessage, !entered.isFromEarlierProcess else {
      let gravity: Gravity = entered == nil ? .ofRule : .inDoubt
      return recorder.record(
        recorder.finding(sentStatement, deviation, as: gravity, because: [entered?.witness, request]))
    }
    // Each further response in that state would repeat the finding.
    guard lasting.refutedTerm != entered.term else { return }
    lasting.refutedTerm = entered.term
    let rule: Rule = entered.isShown ? .termDoesNotFall : .higherTermIsAdopted
    recorder.tested(rule)
    let miss = Values.breaks(rule, expected: .term(entered.term), found: .term(term))
    let found = recorder.finding(sentStatement, miss, because: [entered.witness]).triggered(by: request)
    guard entered.isShown else { return recorder.record(found) }
    let fault = Values.lowersTerm(from: entered.term, to: term, inRestart: false)
    recorder.record(found.violating(fault, in: term))
  }
}

extension Role {
  var isPassive: Bool { self == .follower || self == .learner }
  var isActive: Bool { self == .candidate || self == .leader }
}
