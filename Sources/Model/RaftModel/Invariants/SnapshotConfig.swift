import TraceEvents

/// A snapshot stores the configuration in effect at its last entry, and compaction preserves it.
///
/// Raft §7 and Figure 13 · dissertation §5.1.
package enum SnapshotConfig: Invariant {
  package static let sentence =
    "a snapshot stores the configuration in effect at its last entry, and compaction preserves it"
  package static let reference = "Raft §7, Figure 13"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.snapshot]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, context.aspects.contains(.snapshot) else { return .notConcerned }
    let snapshot = after[i].log.snapshot
    // An installed snapshot has the configuration of the message, and a local one has that of the log.
    let expected =
      action.received?.snapshot.membership ?? before[i].log.membership(at: snapshot.position.index)
    guard snapshot.membership == expected, !expected.voters.isEmpty else {
      return .violated(
        "the snapshot of \(i.modelName) up to index \(snapshot.position.index) has a wrong configuration")
    }
    return Judgement(
      action.received != nil || after[i].membership == before[i].membership,
      otherwise: "\(i.modelName) compacts its log and then uses a different configuration")
  }
}
