import TraceEvents

/// A server compacts only applied entries and keeps the entries after them.
///
/// Raft §7 · dissertation §5.1.
package enum CompactionBound: Invariant {
  package static let sentence = "a server compacts only applied entries and keeps the entries after them"
  package static let reference = "Raft §7; dissertation §5.1"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.takeSnapshot]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, case .takeSnapshot = action else { return .notConcerned }
    let position = after[i].log.snapshot.position
    guard position.index <= before[i].lastApplied, position.index > before[i].log.snapshot.position.index
    else {
      return .violated(
        "\(i.modelName) compacts up to index \(position.index) but has applied only up to \(before[i].lastApplied)"
      )
    }
    guard position.term == before[i].log.term(at: position.index) else {
      return .violated(
        "\(i.modelName) compacts up to index \(position.index) and records the incorrect term \(position.term)"
      )
    }
    return Judgement(
      after[i].log.lastIndex == before[i].log.lastIndex
        && after[i].log.keeps(before[i].log, through: before[i].log.lastIndex),
      otherwise: "\(i.modelName) compacts up to index \(position.index) and loses later entries")
  }
}
