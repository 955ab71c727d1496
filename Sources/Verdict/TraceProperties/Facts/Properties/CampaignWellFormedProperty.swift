import TraceCore

extension PropertyKind {
  public static let campaignWellFormed = PropertyKind(
    invariant: "CampaignWellFormed", checkedBy: CampaignWellFormedProperty.self,
    why: """
      A candidate starts an election by incrementing its term and voting for itself. A server that campaigns in a term in \
      which it has already voted or followed a leader can become a second leader of that term.
      """,
    needs: ["a server becoming candidate, with its term"])
}

/// A candidate campaigns in a term that is new to it, votes for itself, and has no entry of that term.
///
/// Raft §5.2 and Figure 2 (Candidates) · Verdi: candidates vote for selves, candidate term greater than log.
///
/// Lines may be missing, so the new term need not be the old one plus one, but the server must not have had another role in it.
/// Entries that a server holds in term 0 come from a bootstrap, so their terms are ignored.
struct CampaignWellFormedProperty: FactProperty {
  /// The last index that a server was shown to hold before any term.
  private var bootstrapped = SlotArray<LogIndex>(.zero)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if event.observation.currentTerm == .known(.zero), let last = event.observation.lastLogIndex.value {
      bootstrapped[context.slot] = max(bootstrapped[context.slot], last)
    }
    checkRequest(event, context, &findings)
    guard event.shownRole == .candidate, let term = event.observation.currentTerm.value else { return }
    let earlier = event.isStart ? nil : context.state.before.assumedRole
    let isNewCampaign = earlier.map { $0.value != (.candidate, term) } ?? true
    if isNewCampaign { evaluate(term, after: earlier, event, context, &findings) }
  }

  private func evaluate(
    _ term: Term, after earlier: Cited<(role: Role, term: Term)>?, _ event: TraceEvent,
    _ context: EventContext, _ findings: inout Findings
  ) {
    findings.tested()
    var now: Witness { witness(ofCampaignIn: term, event) }
    if let earlier, earlier.value.term == term, earlier.value.role != .preCandidate {
      findings.violate(
        .campaignWithoutNewTerm(event.server, term), at: event,
        witnesses: [earlier.witness(.inTerm(term)), now])
    }
    if case .known(let votedFor?) = event.observation.votedFor, votedFor != event.server,
      event.observation.moment == .after, !context.dialect.divergences.contains(.asksItself)
    {
      findings.violate(
        .candidateVotesForOther(event.server, votedFor: votedFor, term), at: event, witnesses: [now])
    }
    if let lastLogTerm = event.observation.lastLogTerm.value, lastLogTerm >= term,
      !isBootstrapped(event.observation.lastLogIndex, lastLogTerm, context)
    {
      findings.violate(
        .logTermNotBelowCampaign(event.server, term, lastLogTerm: lastLogTerm), at: event, witnesses: [now])
    }
  }

  /// A request for votes shows the term and the last entry's term by itself.
  private func checkRequest(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    guard case .messageSent(let message) = event.kind, case .requestVoteRequest(let request) = message.body,
      let term = message.term.value, let lastLogTerm = request.lastLogTerm.value
    else { return }
    findings.tested()
    guard lastLogTerm >= term, !isBootstrapped(request.lastLogIndex, lastLogTerm, context) else { return }
    findings.violate(
      .logTermNotBelowCampaign(message.source, term, lastLogTerm: lastLogTerm), at: event,
      witnesses: [witness(ofCampaignIn: term, event)])
  }

  private func isBootstrapped(_ last: Observed<LogIndex>, _ lastTerm: Term, _ context: EventContext) -> Bool {
    // A bootstrap writes entries of term 1 without an election, and the lines that show it may be missing.
    if lastTerm == Term(1) { return true }
    guard bootstrapped[context.slot] > .zero else { return false }
    return last.value.map { $0 <= bootstrapped[context.slot] } ?? true
  }

  private func witness(ofCampaignIn term: Term, _ event: TraceEvent) -> Witness {
    guard event.message != nil else { return event.witness(.becameCandidate(term)) }
    let end = event.candidateLog?.end ?? event.observation.logEnd
    return event.witness(.candidateLog(candidate: event.server, term, end))
  }
}
