import TraceEvents

/// A candidate reports its own last log entry when it requests votes.
///
/// Raft §5.4.1 and Figure 2 (RequestVote RPC, arguments).
package enum ClaimTruthful: Invariant {
  package static let sentence = "a candidate reports its own last log entry when it requests votes"
  package static let reference = "Raft §5.4.1, Figure 2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.sent(.requestVoteRequest), .sent(.preVoteRequest)]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server else { return .notConcerned }
    let end = before[i].lastLog
    let lie = context.firstSent(in: after) {
      ($0.kind == .requestVoteRequest || $0.kind == .preVoteRequest) && $0.lastLog != end
    }
    guard let lie else { return .held }
    return .violated(
      """
      \(i.modelName) claims that its log ends at index \(lie.lastLog.index) of term \(lie.lastLog.term); it ends at index \
      \(end.index) of term \(end.term)
      """)
  }
}
