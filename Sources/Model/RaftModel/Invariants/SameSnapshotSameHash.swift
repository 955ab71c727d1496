import TraceEvents

/// Snapshots that end at the same index and term are equal.
///
/// Raft §7 and §5.4.3.
///
/// It compares content and configuration, both of stored snapshots and of snapshots in flight.
package enum SameSnapshotSameHash: Invariant {
  package static let sentence = "snapshots that end at the same index and term are equal"
  package static let reference = "Raft §7"
  package static let layer = InvariantLayer.harm
  package static let concerns: StepAspects = [.snapshot, .sent(.installSnapshotRequest)]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, after[i].log.snapshot.position.index > .zero else { return .notConcerned }
    let snapshot = after[i].log.snapshot
    var isChecked = false
    for j in after.allServers where j != i && after[j].log.snapshot.position == snapshot.position {
      isChecked = true
      if after[j].log.snapshot != snapshot {
        return .violated(
          "the snapshots of \(i.modelName) and \(j.modelName) up to index \(snapshot.position.index) differ")
      }
    }
    for k in 0..<after.network.count
    where after.network[k].kind == .installSnapshotRequest
      && after.network[k].snapshot.position == snapshot.position
    {
      isChecked = true
      if after.network[k].snapshot != snapshot {
        return .violated(
          "the snapshot of \(i.modelName) and one in flight up to index \(snapshot.position.index) differ")
      }
    }
    return isChecked ? .held : .notConcerned
  }
}
