import TraceEvents

/// A follower that accepts entries stores exactly those entries at their indices.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, receiver implementation 3 and 4).
package enum AppendExact: Invariant {
  package static let sentence =
    "a follower that accepts entries stores exactly those entries at their indices"
  package static let reference = "Raft §5.3, Figure 2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.received(.appendEntriesRequest)]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, let request = action.received, request.kind == .appendEntriesRequest else {
      return .notConcerned
    }
    let isAccepted = request.term == after[i].currentTerm && before[i].log.contains(request.prevLog)
    guard isAccepted else {
      return context.aspects.contains(.log)
        ? .violated(
          "\(i.modelName) changes its log for entries of term \(request.term) that it must reject")
        : .notConcerned
    }
    for k in 0..<request.entries.count {
      let index = request.index(ofEntry: k)
      guard index > after[i].log.snapshot.position.index else { continue }
      if after[i].log[index] != request.entries[k] {
        return .violated("\(i.modelName) does not have the entry that its leader sent for index \(index)")
      }
    }
    // A conflict truncates the log. Without one, entries beyond the request must remain.
    let isReplaced = request.firstConflict(with: before[i].log) != nil
    let end = isReplaced ? request.lastNewIndex : max(before[i].log.lastIndex, request.lastNewIndex)
    return Judgement(
      after[i].log.lastIndex == end,
      otherwise: "the log of \(i.modelName) ends at index \(after[i].log.lastIndex) instead of \(end)")
  }
}
