import TraceCore

extension PropertyKind {
  public static let appliedLeCommit = PropertyKind(
    invariant: "AppliedLeCommit", checkedBy: AppliedLeCommitProperty.self,
    why: """
      Only a committed entry is safe to show to clients. An entry applied too early can still be replaced by a later \
      leader's, and the state machine then reflects a command that was never committed.
      """,
    needs: ["applied and commit index of the same process"])
}

/// A server applies only what is committed.
///
/// Raft §5.3 and Figure 2 (lastApplied ≤ commitIndex) · Verdi: last applied ≤ commit index.
///
/// Compared with a commit index that the same incarnation shows then or later, because commit indices only grow. Only entries
/// that the running process applies count: a persistent state machine or a snapshot may be ahead of a commit index that restarts
/// at 0 (dissertation §3.8).
struct AppliedLeCommitProperty: FactProperty {
  private struct Applied {
    /// The lastApplied that the incarnation started with or took from a snapshot.
    var baseline: LogIndex?
    /// The last index of any snapshot that it received; a source may omit the installation.
    var restored = LogIndex.zero
    var highest: (index: LogIndex, witness: Witness)?
  }

  private var applied = SlotArray<Applied>(Applied())

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if event.isStart { applied[context.slot] = Applied() }
    noteBaseline(event, context)
    if let index = event.observation.lastApplied.value, let baseline = applied[context.slot].baseline,
      index > max(baseline, applied[context.slot].restored)
    {
      note(index, .appliedThrough(index), event, context)
    }
    if let commit = event.shownCommit, let highest = applied[context.slot].highest {
      findings.tested()
      let wasCommitted = highest.index <= context.state.after.highestCommit?.value ?? .zero
      // After a commit index has fallen, only a line that still shows the applied index contradicts it.
      if highest.index > commit, !wasCommitted || event.observation.lastApplied.value ?? .zero > commit {
        findings.violate(
          Violation(
            property: .appliedLeCommit, group: event.group,
            clash: .appliedBeyondCommit(event.server, lastApplied: highest.index, commitIndex: commit),
            witnesses: [highest.witness, event.witness(ofCommit: commit)],
            firstUnexplained: wasCommitted ? event.position : highest.witness.position))
      }
    }
    if case .applied(let entry) = event.kind { note(entry.index, .applied(entry), event, context) }
  }

  private mutating func noteBaseline(_ event: TraceEvent, _ context: EventContext) {
    if case .snapshotInstalled(let snapshot) = event.kind {
      applied[context.slot].baseline = max(
        applied[context.slot].baseline ?? .zero, snapshot.lastIncludedIndex)
    }
    if case .messageReceived(let message) = event.kind,
      case .installSnapshotRequest(let request) = message.body
    {
      applied[context.slot].restored = max(applied[context.slot].restored, request.snapshot.lastIncludedIndex)
    }
    if applied[context.slot].baseline == nil {
      applied[context.slot].baseline = event.observation.lastApplied.value
    }
  }

  private mutating func note(
    _ index: LogIndex, _ statement: @autoclosure () -> Statement, _ event: TraceEvent, _ context: EventContext
  ) {
    guard index > applied[context.slot].highest?.index ?? .zero else { return }
    applied[context.slot].highest = (index, event.witness(statement()))
  }
}
