import TraceCore

extension PropertyKind {
  public static let applyInOrder = PropertyKind(
    invariant: "ApplyInOrder", checkedBy: ApplyInOrderProperty.self,
    why: """
      State machines agree only if they apply the same commands in the same order. An entry that is applied twice or out of \
      order makes a replica diverge even though its log is correct.
      """,
    needs: ["every applied entry, in a trace of every step"])
}

/// A server applies entries in log order, each once between restarts.
///
/// Raft §5.3 and Figure 2 (apply log[lastApplied] with lastApplied + 1).
///
/// Checked only in a complete trace, because a missing restart would explain a repeated entry. A gap is not a violation: no-ops
/// and configurations need not reach the state machine.
struct ApplyInOrderProperty: FactProperty {
  private var last = SlotArray<(index: LogIndex, witness: Witness)?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    switch event.kind {
    case .start, .snapshotInstalled: last[context.slot] = nil
    case .applied(let entry) where context.dialect.isComplete:
      let witness = event.witness(.applied(entry))
      defer { last[context.slot] = (entry.index, witness) }
      guard let known = last[context.slot] else { return }
      findings.tested()
      guard entry.index <= known.index else { return }
      findings.violate(
        .appliedOutOfOrder(event.server, entry.index, after: known.index), at: event,
        witnesses: [known.witness, witness])
    default: break
    }
  }
}
