import TraceCore

extension PropertyKind {
  public static let identityStable = PropertyKind(
    invariant: "IdentityStable", checkedBy: IdentityStableProperty.self,
    why: """
      A server whose disk was wiped or restored from a backup has forgotten votes and acknowledged entries. If it keeps its \
      identity, it can help elect a leader that lacks committed entries. It must rejoin as a new member.
      """,
    needs: ["a restart with the recovered state"])
}

/// A server never restarts under its identity with less on disk than it had.
///
/// Raft Figure 2 (persistent state) · dissertation §3.8.
///
/// The evidence of what it had is an earlier start, a completed write or another server's reply. An operator may declare that
/// identities are reused.
struct IdentityStableProperty: FactProperty {
  private struct Durable {
    var term: (Term, Witness)?
    /// The highest index that was committed and on this server's disk.
    var committed: (LogIndex, Witness)?
  }

  private var durable = SlotArray<Durable>(Durable())
  /// Whether all that the server's previous line showed was on disk.
  private var wasDurable = SlotArray<Bool>(false)
  private var shownTerm = SlotArray<(Term, Witness)?>(nil)
  private var shownCommit = SlotArray<(LogIndex, Witness)?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if event.isStart {
      if !context.mayBeNewServer(event) { evaluate(event, context, &findings) }
      shownTerm[context.slot] = nil
      shownCommit[context.slot] = nil
      durable[context.slot] = Durable()
    }
    note(event, context)
  }

  private func evaluate(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    let recovered = event.observation
    let witness = event.witness(.started(Recovered(recovered)))
    if let (had, proof) = durable[context.slot].term, let now = recovered.currentTerm.value {
      findings.tested()
      // Only term 0 shows a wiped disk; TermMonotonic reports other lost terms.
      if now < had, now == .zero {
        findings.violate(
          .durableTermLost(event.server, had: had, now: now), at: event, witnesses: [proof, witness])
      }
    }
    if let (had, proof) = durable[context.slot].committed, let now = recovered.lastHeldIndex {
      findings.tested()
      if now < had {
        findings.violate(
          .durableEntriesLost(event.server, had: had, now: now), at: event, witnesses: [proof, witness])
      }
    }
  }

  private mutating func note(_ event: TraceEvent, _ context: EventContext) {
    let isDurable = event.isStart || context.dialect.durability == .atOnce
    var hasChanged = event.isStart
    if let term = event.observation.currentTerm.value, term != shownTerm[context.slot]?.0 {
      hasChanged = true
      shownTerm[context.slot] = (term, event.witness(ofTerm: term))
    }
    if let commit = event.shownCommit, commit > shownCommit[context.slot]?.0 ?? .zero {
      hasChanged = true
      shownCommit[context.slot] = (commit, event.witness(ofCommit: commit))
    }
    if isDurable, hasChanged || !wasDurable[context.slot] {
      durable[context.slot].term = shownTerm[context.slot]
      durable[context.slot].committed = shownCommit[context.slot]
    }
    wasDurable[context.slot] = isDurable
    noteProof(event, context)
  }

  private mutating func noteProof(_ event: TraceEvent, _ context: EventContext) {
    if let term = context.answeredTerm(of: event), let shown = shownTerm[context.slot], shown.0 == term {
      durable[context.slot].term = shown
    }
    guard case .persisted(let write) = event.kind else { return }
    if write.coversTermAndVote { durable[context.slot].term = shownTerm[context.slot] }
    if let last = write.lastLogIndex.value, let (commit, witness) = shownCommit[context.slot],
      last >= commit, commit > durable[context.slot].committed?.0 ?? .zero
    {
      durable[context.slot].committed = (commit, witness)
    }
  }
}
