import TraceEvents

/// A leader's matchIndex for a server never decreases.
///
/// Raft Figure 2 (Volatile state on leaders).
package enum MatchMonotonic: Invariant {
  package static let sentence = "a leader's matchIndex for a server never decreases"
  package static let reference = "Raft Figure 2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.matchIndex]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, after[i].stillLeads(since: before[i]) else { return .notConcerned }
    for j in after.allServers where after[i].matchIndex[j] < before[i].matchIndex[j] {
      return .violated(
        """
        matchIndex of \(i.modelName) for \(j.modelName) decreases from \(before[i].matchIndex[j]) to \
        \(after[i].matchIndex[j])
        """)
    }
    return .held
  }
}
