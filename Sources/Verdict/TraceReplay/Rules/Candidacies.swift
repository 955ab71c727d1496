import TraceCore
import TraceEvidence

/// A candidate campaigns in a term that is new to it, votes for itself, and has no entry of that term.
///
/// Raft §5.2 and Figure 2 (Candidates). If lines may be missing, the new term need not be the old one plus one.
extension Step {
  func missOfCampaign(from term: Term, in shown: Term) -> NearMiss {
    NearMiss(of: .candidateRaisesTerm, expected: .term(term.next), found: .term(shown))
  }

  /// Whether the first line of a new term shows that its server campaigned in it.
  var showsCampaign: Bool {
    let isAnnounced = isAfter && (event.kind == .roleChanged(.candidate) || event.kind == .campaignStarted)
    return implied.isExact
      ? event.shownRole?.isActive == true || state.votedFor == .known(event.server) : isAnnounced
  }

  func campaign(from term: Term, to shown: Term) {
    // The campaign may also follow the term of the last message, which can be any term if it is not shown.
    let followsMessage = process.cause.map { ($0.value.term.value?.next).mayEqual(shown) } ?? false
    let showsEachTerm =
      showsEveryCause && kinds.showsRoles || implied.loggedTerm != nil
    if shown != term.next, !followsMessage, showsEachTerm {
      let miss = missOfCampaign(from: term, in: shown)
      reject(
        .becameCandidate(shown), miss.harmless(if: event.shownRole != .leader),
        lacking: MissingStep(.termChange, term: shown.previous), because: [process.lines.term, causeWitness])
    }
    let isCandidate = implied.isExact && event.shownRole == .candidate
    if isCandidate { checkIsNoLeader(.becameCandidate(shown)) }
    if implied.isExact {
      checkIsVoter(of: implied.configuration, .becameCandidate(shown), because: process.lines.role)
    }
    enter(shown, hasNoVote: implied.term != nil, role: isCandidate ? .candidate : nil)
    if implied.isExact, let k = server.campaign(shown) { server.campaigns[k].isWhole = true }
    guard isCandidate else { return }
    process.lines.role = event.witness(.becameCandidate(shown))
    beginElection(shown)
  }

  func checkCandidate() {
    if state.currentTerm == .known(.zero), let last = state.lastLogIndex.value {
      server.bootstrapIndex = max(server.bootstrapIndex, last)
    }
    if case .messageSent(let message) = event.kind, message.body.type == .requestVoteRequest,
      let request = event.candidateLog, request.end.term.isKnown
    {
      credit(.candidateRaisesTerm)
      checkLogIsOlder(request.end, than: request.term)
    }

    guard event.shownRole == .candidate, let term = state.currentTerm.value else { return }
    let earlier = event.isStart ? nil : carried.after.assumedRole.flatMap { $0.value.term == term ? $0 : nil }
    guard earlier?.value.role != .candidate else { return }
    credit(.candidateRaisesTerm)
    if let earlier, earlier.value.role != .preCandidate {
      violate(
        .campaignWithoutNewTerm(event.server, term), earlier.witness(.inTerm(term)), candidacy(in: term))
    }
    if case .known(let vote?) = state.votedFor, vote != event.server, isAfter, !has(.asksItself) {
      violate(.candidateVotesForOther(event.server, votedFor: vote, term), candidacy(in: term))
    }
    checkLogIsOlder(state.logEnd, than: term)
  }

  private func checkLogIsOlder(_ end: LogEnd, than term: Term) {
    // A bootstrap writes entries of term 1 without an election, and the lines that show it may be missing.
    guard let last = end.term.value, last >= term, last != Term(1) else { return }
    let isFromBootstrap = server.bootstrapIndex > .zero && end.index.value ?? .zero <= server.bootstrapIndex
    guard !isFromBootstrap else { return }
    violate(.logTermNotBelowCampaign(event.server, term, lastLogTerm: last), candidacy(in: term))
  }

  private func candidacy(in term: Term) -> Witness {
    guard event.message != nil else { return event.witness(.becameCandidate(term)) }
    return event.witness(
      .candidateLog(candidate: event.server, term, event.candidateLog?.end ?? state.logEnd))
  }
}
