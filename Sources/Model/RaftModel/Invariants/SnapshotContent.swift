import TraceEvents

/// A snapshot holds the state machine as it is after the last entry that it covers.
///
/// Raft §7.
package enum SnapshotContent: Invariant {
  package static let sentence =
    "a snapshot holds the state machine as it is after the last entry that it covers"
  package static let reference = "Raft §7"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.takeSnapshot]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, case .takeSnapshot = action,
      after[i].log.snapshot.position.index == before[i].lastApplied
    else { return .notConcerned }
    return Judgement(
      after[i].log.snapshot.content == before[i].machine,
      otherwise:
        "the snapshot of \(i.modelName) up to index \(before[i].lastApplied) differs from its state machine")
  }
}
