import TraceEvents

/// Log indices are contiguous, and entry terms never decrease or exceed the server's term.
///
/// Raft §5.3 and §5.4.1.
///
/// Only the terms are checked, because a modelled log cannot have gaps.
package enum LogWellFormed: Invariant {
  package static let sentence =
    "log indices are contiguous, and entry terms never decrease or exceed the server's term"
  package static let reference = "Raft §5.3, §5.4.1"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.log, .term]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, context.aspects.contains(.log) || context.aspects.contains(.term)
    else { return .notConcerned }
    var term = after[i].log.snapshot.position.term
    var index = after[i].log.snapshot.position.index
    while index < after[i].log.lastIndex {
      index = index.next
      guard let entry = after[i].log[index], entry.term >= term, entry.term > .zero else {
        return .violated("the terms in the log of \(i.modelName) drop below \(term) at index \(index)")
      }
      term = entry.term
    }
    return Judgement(
      term <= after[i].currentTerm,
      otherwise: "\(i.modelName), in term \(after[i].currentTerm), has an entry of term \(term)")
  }
}
