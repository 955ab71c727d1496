import TraceEvents

/// No two servers ever apply or commit different entries at the same index.
///
/// Raft §5.4.3 and Figure 3.
package enum StateMachineSafety: Invariant {
  package static let sentence = "no two servers ever apply or commit different entries at the same index"
  package static let reference = "Raft §5.4.3, Figure 3"
  package static let layer = InvariantLayer.harm
  package static let concerns: StepAspects = [.commitIndex, .log]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server else { return .notConcerned }
    var isChecked = false
    if context.aspects.contains(.snapshot) {
      let position = after[i].log.snapshot.position
      if let known = before.history.committedEntry(at: position.index) {
        isChecked = true
        if known.entry.term != position.term { return violation(i, position.index, known.term) }
      }
    }
    // If the log changed, all committed entries are compared again; otherwise only the newly committed ones.
    var index = context.aspects.contains(.log) ? after[i].log.snapshot.position.index : before[i].commitIndex
    while index < after[i].commitIndex {
      index = index.next
      guard let entry = after[i].log[index], let known = before.history.committedEntry(at: index) else {
        continue
      }
      isChecked = true
      if known.entry != entry { return violation(i, index, known.term) }
    }
    return isChecked ? .held : .notConcerned
  }

  private static func violation(_ i: ServerID, _ index: LogIndex, _ term: Term) -> Judgement {
    .violated(
      "\(i.modelName) commits an entry at index \(index) that differs from the one committed there in term \(term)"
    )
  }
}
