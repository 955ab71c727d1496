import TraceCore

extension PropertyKind {
  public static let commitLeLast = PropertyKind(
    invariant: "CommitLeLast", checkedBy: CommitLeLastProperty.self,
    why: """
      A server can commit only entries that are in its log. A commit index beyond the log means that the server lost entries \
      that it had acknowledged, or that it adopted a commit index without checking its log.
      """,
    needs: ["commit index and last log index together"])
}

/// A server's commit index never exceeds its last log index.
///
/// Raft Figure 2 · etcd: "tocommit is out of range [lastIndex]".
///
/// Both must be shown at one moment; between two lines the log may have grown.
struct CommitLeLastProperty: FactProperty {
  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    guard let commit = event.observation.commitIndex.value ?? event.commitAfter,
      let last = event.observation.lastHeldIndex
    else { return }
    findings.tested()
    guard commit > last else { return }
    findings.violate(
      .commitBeyondLog(event.server, commitIndex: commit, lastLogIndex: last), at: event,
      witnesses: [event.witness(ofCommit: commit), event.logEndWitness])
  }
}

extension TraceEvent {
  /// The commit index that a commit reaches, when the observation is of the moment after it.
  fileprivate var commitAfter: LogIndex? {
    guard observation.moment == .after, case .committed(let commit) = kind else { return nil }
    return commit.index
  }
}
