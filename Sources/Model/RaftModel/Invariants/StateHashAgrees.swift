import TraceEvents

/// State machines that have applied the same entries have the same hash.
///
/// Raft §5.4.3 and Figure 3.
package enum StateHashAgrees: Invariant {
  package static let sentence = "state machines that have applied the same entries have the same hash"
  package static let reference = "Raft §5.4.3, Figure 3"
  package static let layer = InvariantLayer.harm
  package static let concerns: StepAspects = [.applied]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, after[i].lastApplied > .zero else { return .notConcerned }
    var isChecked = false
    for j in after.allServers where j != i && after[j].lastApplied == after[i].lastApplied {
      isChecked = true
      if after[j].machine != after[i].machine {
        return .violated(
          "\(i.modelName) and \(j.modelName) have applied up to index \(after[i].lastApplied), but their state machines differ"
        )
      }
    }
    return isChecked ? .held : .notConcerned
  }
}
