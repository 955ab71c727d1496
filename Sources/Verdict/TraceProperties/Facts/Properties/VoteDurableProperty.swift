import TraceCore

extension PropertyKind {
  public static let voteDurable = PropertyKind(
    invariant: "VoteDurable", checkedBy: VoteDurableProperty.self,
    why: """
      A voter that forgets its vote in a term can vote again in it, for another candidate, and then the term can have two \
      leaders. The vote must be on disk before the server responds. Stepping down within a term does not clear it.
      """,
    needs: ["a server's vote in one term at two events"])
}

/// The vote of a term is kept for the whole term: neither a restart nor a step-down forgets it.
///
/// Raft Figure 2 (persistent state) and §5.2 · dissertation §3.8.
///
/// Across a restart only a vote that the trace proves to be on disk must come back: a crash between making and storing
/// it may legally lose it.
struct VoteDurableProperty: FactProperty {
  private var ledger = VoteLedger()
  /// The last term in which a server was shown to have forgotten its vote; each is reported once.
  private var blamed = SlotArray<Term?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    ledger.forgetReusedIdentity(event, context)
    if event.observation.moment == .before || event.isStart {
      compareObserved(event, context, &findings)
    }
    let (first, second) = event.ownVotes
    let incarnation = context.state.after.incarnation
    if let first, !ledger.holds(first, incarnation: incarnation, slot: context.slot) {
      record(first, event, context, &findings)
    }
    if let second, !ledger.holds(second, incarnation: incarnation, slot: context.slot) {
      record(second, event, context, &findings)
    }
    if event.observation.moment == .after, !event.isStart { compareObserved(event, context, &findings) }
    ledger.noteDurability(event, context)
  }

  /// Records a vote, and compares it with the one that an earlier incarnation gave in its term.
  @inline(never)
  private mutating func record(
    _ vote: OwnVote, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    if vote.isImplied, context.dialect.divergences.contains(.asksItself) { return }
    let known = ledger.vote(of: context.slot, in: vote.term)
    if known?.incarnation != nil, known?.incarnation != context.state.after.incarnation { findings.tested() }
    guard let earlier = ledger.record(vote, by: event, context), earlier.isDurable,
      earlier.incarnation != context.state.after.incarnation
    else { return }
    violate(earlier, now: vote.candidate, event, context, &findings)
  }

  /// Compares a shown "voted for nobody" with the vote that the term had.
  private mutating func compareObserved(
    _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    guard case .known(let votedFor) = event.observation.votedFor,
      let term = event.observation.currentTerm.value,
      let earlier = ledger.vote(of: context.slot, in: term)
    else { return }
    let isSameIncarnation = earlier.incarnation == context.state.after.incarnation
    guard isSameIncarnation ? !earlier.isImplied : earlier.isDurable else { return }
    findings.tested()
    if votedFor == nil { violate(earlier, now: nil, event, context, &findings) }
  }

  private mutating func violate(
    _ earlier: VoteLedger.Vote, now: ServerID?, _ event: TraceEvent, _ context: EventContext,
    _ findings: inout Findings
  ) {
    guard blamed[context.slot] != earlier.term else { return }
    blamed[context.slot] = earlier.term
    let statement: Statement =
      if let now { .voted(candidate: now, earlier.term) } else { .votedForNobody(earlier.term) }
    // Within one incarnation, a vote must be kept even if it is not on disk.
    let storage = earlier.incarnation == context.state.after.incarnation ? nil : earlier.storage
    findings.violate(
      .voteForgotten(voter: event.server, given: earlier.candidate, now: now, earlier.term), at: event,
      witnesses: [earlier.witness, storage, event.witness(statement)].compactMap { $0 })
  }
}
