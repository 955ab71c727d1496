import TraceCore

extension PropertyKind {
  public static let commitMonotonic = PropertyKind(
    invariant: "CommitMonotonic", checkedBy: CommitMonotonicProperty.self,
    why: """
      A committed entry stays committed. If the commit index decreases, a server can apply entries again or apply different \
      entries in their place. A restart may reset the commit index, and the server must then learn it again.
      """,
    needs: ["a server's commit index at two events"])
}

/// A server's commit index never decreases while it runs.
///
/// Raft Figure 2 (volatile state: increases monotonically).
///
/// It may decrease across a restart: the commit index is volatile in Raft, and implementations that store it do so lazily.
struct CommitMonotonicProperty: FactProperty {
  private var highest = SlotArray<(index: LogIndex, witness: Witness)?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    if event.isStart { highest[context.slot] = nil }
    guard let commit = event.shownCommit else { return }
    guard let known = highest[context.slot] else {
      highest[context.slot] = (commit, event.witness(ofCommit: commit))
      return
    }
    findings.tested()
    if commit == known.index { return }
    let witness = event.witness(ofCommit: commit)
    highest[context.slot] = (commit, witness)
    guard commit < known.index else { return }
    findings.violate(
      .commitFell(event.server, from: known.index, to: commit), at: event,
      witnesses: [known.witness, witness])
  }
}
