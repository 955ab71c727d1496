import TraceEvents

/// A leader's nextIndex for a server is greater than matchIndex and at most its last log index + 1.
///
/// Raft §5.3 and Figure 2 (Volatile state on leaders).
package enum NextGtMatch: Invariant {
  package static let sentence =
    "a leader's nextIndex for a server is greater than matchIndex and at most its last log index + 1"
  package static let reference = "Raft Figure 2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.nextIndex, .matchIndex, .role, .log]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, after[i].role == .leader else { return .notConcerned }
    let end = after[i].log.lastIndex.next
    for j in after.allServers where j != i {
      let match = after[i].matchIndex[j]
      let next = after[i].nextIndex[j]
      if next <= match || next > end {
        return .violated("\(i.modelName) has nextIndex \(next) and matchIndex \(match) for \(j.modelName)")
      }
    }
    return .held
  }
}
