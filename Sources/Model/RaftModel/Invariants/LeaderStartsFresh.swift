import TraceEvents

/// A new leader initializes matchIndex to 0 and nextIndex to its last log index + 1.
///
/// Raft §5.3 and Figure 2 (Volatile state on leaders).
package enum LeaderStartsFresh: Invariant {
  package static let sentence =
    "a new leader initializes matchIndex to 0 and nextIndex to its last log index + 1"
  package static let reference = "Raft §5.3, Figure 2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.role, .term]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, after[i].isElected(since: before[i]) else { return .notConcerned }
    let next = before[i].log.lastIndex.next
    // Only the cluster's servers count, because the encoding of a state omits the rest of each table.
    let isReset = after.allServers.allSatisfy {
      after[i].matchIndex[$0] == .zero && after[i].nextIndex[$0] == next
    }
    return Judgement(
      isReset && after[i].transferTarget == nil && !after[i].read.isPending,
      otherwise:
        "\(i.modelName), elected in term \(after[i].currentTerm), does not reinitialize its leader state")
  }
}
