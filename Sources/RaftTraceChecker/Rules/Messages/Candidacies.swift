/// A candidate campaigns in a term that is new to it, votes for itself, and has no entry of that term.
///
/// Raft §5.2 and Figure 2 (Candidates). If lines may be missing, the new term need not be the old one plus one.
struct Candidacies: StepReader {
  let step: ReplayedStep

  static func missOfCampaign(from term: Term, in shown: Term) -> Values {
    Values.breaks(.candidateRaisesTerm, expected: .term(term.next), found: .term(shown))
  }

  // MARK: - A campaign begins

  /// Whether the first line of a new term shows that its server campaigned in it.
  var showsCampaign: Bool {
    guard implied.isExact else { return announcesCampaign }
    return event.shownRole?.isActive == true || state.votedFor == .known(event.server)
  }

  private var announcesCampaign: Bool {
    isAfter && (event.kind == .roleChanged(.candidate) || event.name == .campaignStarted)
  }

  /// Checks the step into a term in which the server campaigns, and enters that term.
  func campaign(from term: Term, to shown: Term) {
    checkSkipsNoTerm(from: term, to: shown)
    let isCandidate = implied.isExact && event.shownRole == .candidate
    if isCandidate { checkIsNoLeader(.becameCandidate(shown)) }
    if implied.isExact {
      Handovers(step: step).checkIsVoter(
        of: implied.configuration, .becameCandidate(shown), because: process.lastLines.role)
    }
    Transitions(step: step).enter(shown, hasNoVote: implied.term != nil, role: isCandidate ? .candidate : nil)
    if implied.isExact { noteWholeCampaign(in: shown) }
    guard isCandidate else { return }
    process.lastLines.role = event.witness(.becameCandidate(shown))
    beginElection(shown)
  }

  private func checkSkipsNoTerm(from term: Term, to shown: Term) {
    guard shown != term.next, !mayFollowLastMessage(shown), showsEachTerm else { return }
    let miss = Self.missOfCampaign(from: term, in: shown)
    MissingSteps(step: step).reject(
      .becameCandidate(shown), miss, as: Gravity(isHarmless: event.shownRole != .leader),
      lacking: MissingStep(.termChange, term: shown.previous),
      because: [process.lastLines.term, process.handling.receipt])
  }

  /// The campaign may also follow the term of the last message, which can be any term if it is not shown.
  private func mayFollowLastMessage(_ shown: Term) -> Bool {
    guard let message = process.handling.cause else { return false }
    return (message.value.term.value?.next).mayEqual(shown)
  }

  private var showsEachTerm: Bool {
    let showsEachStep = showsEveryCause && kinds.showsRoles
    return showsEachStep || implied.loggedTerm != nil
  }

  /// Notes that a campaign begins here, so that the trace shows all of its votes.
  func beginElection(_ term: Term) {
    guard event.isRoleChange, isAfter else { return }
    if impliesOwnVote {
      Ballots(step: step).cast(Ballot(term: term, candidate: event.server), .becameCandidate(term))
    }
    let showsEachVote = implied.isExact || implied.logged.contains(.voteResponse)
    guard showsEachVote else { return }
    if !implied.isExact, !lasting.recording.hasEveryMessage { lasting.campaigns.all = [] }
    process.roleHistory.election = implied.known(term)
    noteWholeCampaign(in: term)
  }

  /// Whether a new candidate's vote for itself follows from its role; a vote that an exact state shows is read from there.
  private var impliesOwnVote: Bool {
    guard state.votedFor != .known(nil), !has(.asksItself) else { return false }
    return !implied.isExact || !state.votedFor.isKnown
  }

  private func noteWholeCampaign(in term: Term) {
    if let k = lasting.campaigns.findOrAdd(term) { lasting.campaigns[k].isWhole = true }
  }

  /// A leader steps down before it campaigns, which can be checked only if that step would have a line.
  func checkIsNoLeader(_ shown: Statement) {
    guard let role = implied.lastRole else { return }
    let showsEachRole = role.isCurrent && kinds.showsRoles
    guard showsEachRole || role.logged.contains(.becomeFollower) else { return }
    recorder.tested()
    guard role.value == .leader else { return }
    let miss = Values.breaks(
      .campaignerIsFollowerOrCandidate, expected: .role(.follower), found: .role(.leader))
    MissingSteps(step: step).reject(
      shown, miss, lacking: MissingStep(.becomeFollower),
      because: [process.lastLines.role, process.handling.receipt])
  }

  // MARK: - What a candidate's lines show

  /// Checks each vote request, and the first state of a candidate in its term; these checks hold even if lines are missing.
  func checkCandidate() {
    if state.currentTerm == .known(.zero), let last = state.lastLogIndex.value {
      lasting.bootstrapIndex = max(lasting.bootstrapIndex, last)
    }
    if case .messageSent(let message) = event.kind, message.body.type == .requestVoteRequest {
      checkVoteRequest()
    }
    if event.shownRole == .candidate, let term = state.currentTerm.value { checkState(in: term) }
  }

  private func checkVoteRequest() {
    guard let request = event.candidateLog, request.end.term.isKnown else { return }
    recorder.credit(.candidateRaisesTerm)
    checkLogIsOlder(request.end, than: request.term)
  }

  private func checkState(in term: Term) {
    let roleInTerm = carried.after.assumedRole.flatMap { $0.value.term == term ? $0 : nil }
    let earlier = event.isStart ? nil : roleInTerm
    guard earlier?.value.role != .candidate else { return }
    guard !isState || beginsCampaign(in: term) else { return }
    recorder.credit(.candidateRaisesTerm)
    if let earlier, earlier.value.role != .preCandidate {
      recorder.violate(
        .campaignWithoutNewTerm(event.server, term), by: earlier.witness(.inTerm(term)), candidacy(in: term))
    }
    checkVotesForItself(in: term)
    checkLogIsOlder(state.logEnd, than: term)
  }

  /// Whether a candidate's state cannot be that of a pre-candidate, which keeps its term and its vote (dissertation §9.6).
  private func beginsCampaign(in term: Term) -> Bool {
    guard carried.after.term.isKnownBelow(term), case .known(let vote?) = state.votedFor else { return false }
    if vote == event.server { return true }
    // If a state may be missing, the server may have voted as a follower of the new term, and then begun a pre-vote.
    return followsEachStep && implied.isExact && lasting.promises.shownVote?.mayBeLeftover == false
  }

  private func checkVotesForItself(in term: Term) {
    guard case .known(let vote?) = state.votedFor, vote != event.server else { return }
    guard isAfter, !has(.asksItself) else { return }
    recorder.violate(.candidateVotesForOther(event.server, votedFor: vote, term), by: candidacy(in: term))
  }

  private func checkLogIsOlder(_ end: LogEnd, than term: Term) {
    // A bootstrap writes entries of term 1 without an election, and the lines that show it may be missing.
    guard let last = end.term.value, last >= term, last != Term(1) else { return }
    let isFromBootstrap =
      lasting.bootstrapIndex > .zero && end.index.value.mayBeAtMost(lasting.bootstrapIndex)
    guard !isFromBootstrap else { return }
    recorder.violate(.logTermNotBelowCampaign(event.server, term, lastLogTerm: last), by: candidacy(in: term))
  }

  private func candidacy(in term: Term) -> Witness {
    guard event.message != nil else { return event.witness(.becameCandidate(term)) }
    let end = event.candidateLog?.end ?? state.logEnd
    return event.witness(.candidateLog(candidate: event.server, term, end))
  }
}
