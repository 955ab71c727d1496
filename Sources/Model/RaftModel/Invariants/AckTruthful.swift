import TraceEvents

/// A follower acknowledges an index only if it stores the leader's entries up to that index.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, Leaders) · §7 and Figure 13.
///
/// A rejection must carry the `prevLogIndex` of the rejected request.
package enum AckTruthful: Invariant {
  package static let sentence =
    "a follower acknowledges an index only if it stores the leader's entries up to that index"
  package static let reference = "Raft §5.3, Figure 2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.sent(.appendEntriesResponse), .sent(.installSnapshotResponse)]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, let request = action.received else { return .notConcerned }
    let lie = context.firstSent(in: after) { !isTruthful($0, to: request, after[i]) }
    guard let lie else { return .held }
    return .violated(
      "\(i.modelName) responds to \(request.source.modelName) with the incorrect index \(lie.matchIndex)")
  }

  private static func isTruthful(_ answer: Packet, to request: Packet, _ follower: ServerState) -> Bool {
    if answer.kind == .appendEntriesResponse, request.kind == .appendEntriesRequest {
      guard answer.success else { return answer.matchIndex == request.prevLog.index }
      return answer.matchIndex <= request.lastNewIndex && request.lastNewIndex <= follower.log.lastIndex
        && follower.log.contains(request.lastNew)
    }
    if answer.kind == .installSnapshotResponse, request.kind == .installSnapshotRequest {
      guard answer.matchIndex > .zero else { return true }
      return request.term == follower.currentTerm && answer.matchIndex <= request.snapshot.position.index
        && request.snapshot.position.index <= follower.log.lastIndex
        && follower.log.contains(request.snapshot.position)
    }
    return true
  }
}
