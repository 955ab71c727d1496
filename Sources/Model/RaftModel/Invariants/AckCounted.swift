import TraceEvents

/// A leader records every acknowledgement from its current term.
///
/// Raft §5.3 and Figure 2 (Leaders).
package enum AckCounted: Invariant {
  package static let sentence = "a leader records every acknowledgement from its current term"
  package static let reference = "Raft §5.3, Figure 2"
  package static let layer = InvariantLayer.progress
  package static let concerns: StepAspects = [
    .received(.appendEntriesResponse), .received(.installSnapshotResponse),
  ]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, let packet = action.received, after[i].stillLeads(since: before[i])
    else { return .notConcerned }
    let index = packet.acknowledged(in: after[i].currentTerm)
    guard index > .zero else { return .notConcerned }
    return Judgement(
      after[i].matchIndex[packet.source] >= index,
      otherwise: "\(i.modelName) does not record that \(packet.source.modelName) matches up to index \(index)"
    )
  }
}
