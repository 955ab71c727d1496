import TraceEvents

/// A server clears its candidate or leader state when it leaves that role.
///
/// Raft Figure 2 (Volatile state on leaders).
///
/// Stale values would otherwise count in its next campaign or its next term as leader.
package enum NothingLeftOver: Invariant {
  package static let sentence = "a server clears its candidate or leader state when it leaves that role"
  package static let reference = "Raft Figure 2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [
    .role, .term, .restart, .votesGranted, .nextIndex, .matchIndex, .transferTarget, .read,
  ]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server else { return .notConcerned }
    let role = after[i].role
    if role != .candidate, role != .preCandidate, !after[i].votesGranted.isEmpty {
      return .violated("\(i.modelName), \(role), still has votes from \(after[i].votesGranted.modelNames)")
    }
    guard role != .leader else { return .held }
    let isForgotten =
      after[i].nextIndex == ServerTable() && after[i].matchIndex == ServerTable()
      && after[i].transferTarget == nil && after[i].heartbeatRound == 0 && !after[i].read.isPending
    return Judgement(isForgotten, otherwise: "\(i.modelName), \(role), still has leader state")
  }
}
