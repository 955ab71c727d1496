/// A state that goes back as no running server may, although no line marks a restart.
///
/// Raft Figure 2 (State). The replay and the properties compare nothing volatile across such a state. `PromiseJudge` decides whether a
/// restart may explain it, or whether the step is wrong.
enum PossibleRestart {
  /// The server has lost its term or entries, or its indices are those of a new process.
  case suggested
  /// Only its commit index is lower, as it also is in a line that is printed late.
  case notExcluded

  /// - Parameter before: what the server's lines have shown since its last start.
  init?(at event: TraceEvent, after before: borrowing ServerIncarnation) {
    let state = event.observation
    guard let term = state.currentTerm.value, let earlierTerm = before.term else { return nil }
    guard term >= earlierTerm else {
      self = .suggested
      return
    }
    guard let commit = state.commitIndex.value, let earlier = before.commitIndex?.value, commit < earlier
    else { return nil }
    let wasLeader = before.role == .leader && term == earlierTerm
    let leadsTerm = state.role == .known(.leader) && term == earlierTerm
    // A restart ends a leadership.
    if wasLeader, leadsTerm { return nil }

    // A running server keeps its committed entries, and a former leader all of them until its term ends.
    let kept = max(earlier, wasLeader ? before.office?.longest?.value.last ?? .zero : .zero)
    let losesEntries = state.lastLogIndex.value.isKnownBelow(kept)
    let snapshot = event.observedLog?.base.index ?? state.snapshotIndex.value ?? .zero
    let isReset = commit <= snapshot && state.lastApplied.value.mayBeAtMost(snapshot) && !leadsTerm
    self = losesEntries || isReset ? .suggested : .notExcluded
  }
}
