import TraceCore

extension PropertyKind {
  public static let termMonotonic = PropertyKind(
    invariant: "TermMonotonic", checkedBy: TermMonotonicProperty.self,
    why: """
      Terms are Raft's logical clock. A server that returns to an earlier term can vote in it a second time and accept \
      entries from a deposed leader.
      """,
    needs: ["a server's term at two events"])
}

/// A server's current term never decreases, not even across a restart.
///
/// Raft §5.1 and Figure 2 (persistent state).
///
/// A crash may lose a term unless a completed write, or a peer's granted request in that term, proves that it was on disk.
struct TermMonotonicProperty: FactProperty {
  private struct Mark {
    var term: Term
    var witness: Witness
  }

  private var durable = SlotArray<Mark?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if context.mayBeNewServer(event) { durable[context.slot] = nil }
    guard let term = context.state.after.term, !context.state.after.isTermProvisional else { return }
    let isFirst = event.isStart || context.state.before.term == nil || context.state.before.isTermProvisional
    if isFirst || term != context.state.before.term {
      compare(term, isFirst: isFirst, event, context, &findings)
    } else if event.observation.currentTerm.isKnown {
      findings.tested()
    }
    let isWritten = if case .persisted(let write) = event.kind { write.coversTermAndVote } else { false }
    let isAnswered = durable[context.slot]?.term ?? .zero < term && context.answeredTerm(of: event) == term
    if isWritten || isAnswered { durable[context.slot] = mark(context.state.after) }
  }

  /// The recovered term is at most the first term shown after a start.
  @inline(never)
  private mutating func compare(
    _ term: Term, isFirst: Bool, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    let followsGap = context.state.after.start?.position.line == 0
    let recovered = followsGap ? nil : durable[context.slot]
    if let earlier = isFirst ? recovered : mark(context.state.before) {
      findings.tested()
      if term < earlier.term {
        findings.violate(
          .termFell(event.server, from: earlier.term, to: term), at: event,
          witnesses: [earlier.witness, event.witness(ofTerm: term)])
      }
    }
    if event.isStart || context.dialect.durability == .atOnce {
      durable[context.slot] = mark(context.state.after)
    }
  }

  private func mark(_ state: ServerIncarnation) -> Mark? {
    guard let term = state.term, let witness = state.termWitness else { return nil }
    return Mark(term: term, witness: witness)
  }
}
