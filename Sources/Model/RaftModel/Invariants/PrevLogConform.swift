import TraceEvents

/// A follower acknowledges entries only if it holds the entry before them.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, receiver implementation 1 and 2).
///
/// Rejections are checked too: a follower that holds that entry must accept a request of its term.
package enum PrevLogConform: Invariant {
  package static let sentence = "a follower acknowledges entries only if it holds the entry before them"
  package static let reference = "Raft §5.3, Figure 2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.sent(.appendEntriesResponse)]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, let request = action.received, request.kind == .appendEntriesRequest,
      let answer = context.firstSent(in: after, where: { $0.kind == .appendEntriesResponse })
    else { return .notConcerned }
    let isHeld = before[i].log.contains(request.prevLog)
    let mayAccept = isHeld && request.term == after[i].currentTerm
    return Judgement(
      answer.success == mayAccept,
      otherwise: """
        \(i.modelName) \(answer.success ? "accepts" : "rejects") entries of term \(request.term) after index \
        \(request.prevLog.index) of term \(request.prevLog.term), which it \(isHeld ? "holds" : "does not hold")
        """)
  }
}
