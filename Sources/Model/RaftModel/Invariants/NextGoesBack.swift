import TraceEvents

/// After a rejection, a leader decreases nextIndex unless it is already matchIndex + 1.
///
/// Raft §5.3 and Figure 2 (Leaders).
package enum NextGoesBack: Invariant {
  package static let sentence =
    "after a rejection, a leader decreases nextIndex unless it is already matchIndex + 1"
  package static let reference = "Raft §5.3, Figure 2"
  package static let layer = InvariantLayer.progress
  package static let concerns: StepAspects = [.received(.appendEntriesResponse)]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, let packet = action.received, packet.kind == .appendEntriesResponse,
      !packet.success,
      packet.term == after[i].currentTerm, after[i].stillLeads(since: before[i])
    else { return .notConcerned }
    let j = packet.source
    return Judgement(
      after[i].nextIndex[j] < before[i].nextIndex[j] || after[i].nextIndex[j] == after[i].matchIndex[j].next,
      otherwise:
        "\(i.modelName) is rejected by \(j.modelName) but leaves nextIndex at \(after[i].nextIndex[j])")
  }
}
