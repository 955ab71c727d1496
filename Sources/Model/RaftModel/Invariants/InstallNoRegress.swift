import TraceEvents

/// Installing a snapshot never undoes progress, and keeps a log that matches the snapshot.
///
/// Raft §7 and Figure 13 (receiver implementation 6 and 7).
package enum InstallNoRegress: Invariant {
  package static let sentence =
    "installing a snapshot never undoes progress, and keeps a log that matches the snapshot"
  package static let reference = "Raft §7, Figure 13"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.received(.installSnapshotRequest)]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, let request = action.received, request.kind == .installSnapshotRequest
    else { return .notConcerned }
    let position = request.snapshot.position
    guard after[i].commitIndex >= before[i].commitIndex, after[i].lastApplied >= before[i].lastApplied else {
      return .violated("\(i.modelName) rolls back to a snapshot up to index \(position.index)")
    }
    guard context.aspects.contains(.log) else { return .held }
    guard request.term == after[i].currentTerm, position.index > before[i].commitIndex else {
      return .violated("\(i.modelName) installs a stale snapshot up to index \(position.index)")
    }
    if before[i].log.term(at: position.index) == position.term {
      return Judgement(
        after[i].log.keeps(before[i].log, through: before[i].log.lastIndex),
        otherwise: "\(i.modelName) loses entries after index \(position.index) that agree with the snapshot")
    }
    return Judgement(
      after[i].log.lastIndex == position.index,
      otherwise: "\(i.modelName) keeps entries after index \(position.index) that do not follow the snapshot"
    )
  }
}
