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
  func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    guard !event.isStart, let commit = event.shownCommit, let known = context.state.before.commitIndex else {
      return
    }
    findings.tested()
    guard commit < known.value else { return }
    findings.violate(
      .commitFell(event.server, from: known.value, to: commit), at: event,
      witnesses: [known.commitWitness, event.witness(ofCommit: commit)])
  }
}
