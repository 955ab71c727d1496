import TraceEvents

/// A follower acknowledges every entry of the request that it stores.
///
/// Raft §5.3, Figure 2 (Leaders) and Figure 13.
package enum AckComplete: Invariant {
  package static let sentence = "a follower acknowledges every entry of the request that it stores"
  package static let reference = "Raft §5.3, Figure 2"
  package static let layer = InvariantLayer.progress
  package static let concerns: StepAspects = [.sent(.appendEntriesResponse), .sent(.installSnapshotResponse)]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, let request = action.received else { return .notConcerned }
    let short = context.firstSent(in: after) { answer in
      if answer.kind == .appendEntriesResponse, request.kind == .appendEntriesRequest, answer.success {
        return answer.matchIndex < request.lastNewIndex
      }
      return answer.kind == .installSnapshotResponse && request.kind == .installSnapshotRequest
        && request.term == after[i].currentTerm && answer.matchIndex < request.snapshot.position.index
    }
    guard let short else { return .held }
    return .violated(
      "\(i.modelName) acknowledges only index \(short.matchIndex) to \(request.source.modelName)")
  }
}
