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
    var committed: Cited<LogIndex>?
  }

  private var durable = SlotArray<Durable>(Durable())

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if event.isStart {
      if !context.mayBeNewServer(event) { evaluate(event, context, &findings) }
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
    if let had = durable[context.slot].committed, let now = recovered.lastHeldIndex {
      findings.tested()
      if now < had.value {
        findings.violate(
          .durableEntriesLost(event.server, had: had.value, now: now), at: event,
          witnesses: [had.commitWitness, witness])
      }
    }
  }

  private mutating func note(_ event: TraceEvent, _ context: EventContext) {
    let isDurable = event.isStart || context.dialect.durability == .atOnce
    let write: Persistence? = if case .persisted(let write) = event.kind { write } else { nil }
    if let term = context.state.after.term, term != durable[context.slot].term?.0,
      isDurable || write?.coversTermAndVote == true || context.answeredTerm(of: event) == term
    {
      durable[context.slot].term = context.state.after.termWitness.map { (term, $0) }
    }
    if let commit = context.state.after.highestCommit,
      commit.value > durable[context.slot].committed?.value ?? .zero,
      isDurable || write?.lastLogIndex.value ?? .zero >= commit.value
    {
      durable[context.slot].committed = commit
    }
  }
}
