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

  private var shown = SlotArray<Mark?>(nil)
  private var durable = SlotArray<Mark?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if context.mayBeNewServer(event) { durable[context.slot] = nil }
    // The recovered term is at most the first term shown after the start.
    if event.isStart { shown[context.slot] = event.isUnseen ? nil : durable[context.slot] }
    if let term = event.observation.currentTerm.value, event.isStart || !isBeforeLoading(term, context) {
      if term == shown[context.slot]?.term, !event.isStart {
        findings.tested()
      } else {
        compare(term, with: shown[context.slot], event, context, &findings)
      }
    }
    noteDurability(event, context)
  }

  /// Whether a server may show this term only because it has not read its disk yet.
  private func isBeforeLoading(_ term: Term, _ context: EventContext) -> Bool {
    term == .zero && context.incarnationState.term == nil
  }

  @inline(never)
  private mutating func compare(
    _ term: Term, with earlier: Mark?, _ event: TraceEvent, _ context: EventContext,
    _ findings: inout Findings
  ) {
    let witness = event.witness(ofTerm: term)
    if let earlier {
      findings.tested()
      if term < earlier.term {
        findings.violate(
          .termFell(event.server, from: earlier.term, to: term), at: event,
          witnesses: [earlier.witness, witness])
      }
    }
    shown[context.slot] = Mark(term: term, witness: witness)
    let isDurable = event.isStart || context.dialect.durability == .atOnce
    if isDurable { durable[context.slot] = shown[context.slot] }
  }

  private mutating func noteDurability(_ event: TraceEvent, _ context: EventContext) {
    if case .persisted(let write) = event.kind, write.coversTermAndVote, let mark = shown[context.slot] {
      durable[context.slot] = mark
    }
    guard let term = context.answeredTerm(of: event), let mark = shown[context.slot], mark.term == term,
      (durable[context.slot]?.term ?? .zero) < term
    else { return }
    durable[context.slot] = mark
  }
}
