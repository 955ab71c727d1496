import TraceEvents

/// A leader's matchIndex never exceeds the prefix that the follower's log shares with its own.
///
/// Raft §5.3 and Figure 2 (Volatile state on leaders).
///
/// It is checked until the follower enters a later term. Only the entry at matchIndex is compared, because
/// `LogMatching` covers the earlier ones.
package enum MatchSound: Invariant {
  package static let sentence =
    "a leader's matchIndex never exceeds the prefix that the follower's log shares with its own"
  package static let reference = "Raft §5.3, Figure 2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.matchIndex, .log]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server else { return .notConcerned }
    if after[i].role == .leader, context.aspects.contains(.matchIndex) {
      for j in after.allServers where j != i {
        if let reason = refute(leader: i, j, after) { return .violated(reason) }
      }
      return .held
    }
    guard context.aspects.contains(.log) else { return .notConcerned }
    var isChecked = false
    for k in after.allServers
    where k != i && after[k].role == .leader && after[k].currentTerm == after[i].currentTerm {
      isChecked = true
      if let reason = refute(leader: k, i, after) { return .violated(reason) }
    }
    return isChecked ? .held : .notConcerned
  }

  private static func refute(leader i: ServerID, _ j: ServerID, _ state: ClusterState) -> String? {
    let index = state[i].matchIndex[j]
    guard index > .zero, state[j].currentTerm <= state[i].currentTerm,
      !state[i].log.agrees(with: state[j].log, at: index)
    else { return nil }
    return "\(i.modelName) believes that \(j.modelName) matches up to index \(index)"
  }
}
