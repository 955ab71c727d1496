import TraceEvents

/// A message from an earlier term is rejected or ignored.
///
/// Raft §5.1 and Figure 2 (receiver implementations, rule 1).
package enum StaleIgnored: Invariant {
  package static let sentence = "a message from an earlier term is rejected or ignored"
  package static let reference = "Raft §5.1, Figure 2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = .receivedAny

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, let packet = action.received, packet.term < before[i].currentTerm
    else { return .notConcerned }
    guard context.aspects.isDisjoint(with: changes) else {
      return .violated(
        "\(i.modelName), in term \(before[i].currentTerm), acts on a \(packet.kind) of term \(packet.term)")
    }
    let consent = context.firstSent(in: after) {
      $0.flag || ($0.kind == .installSnapshotResponse && $0.matchIndex > .zero)
    }
    return Judgement(
      consent == nil,
      otherwise:
        "\(i.modelName), in term \(before[i].currentTerm), accepts a \(packet.kind) of term \(packet.term)"
    )
  }

  private static let changes: StepAspects = [
    .term, .vote, .role, .log, .commitIndex, .votesGranted, .nextIndex, .matchIndex, .transferTarget,
  ]
}
