import TraceEvents

/// A server campaigns only when it knows a configuration.
///
/// Raft §6 · dissertation §4.2.2.
package enum CampaignerKnown: Invariant {
  package static let sentence = "a server campaigns only when it knows a configuration"
  package static let reference = "Raft §6; dissertation §4.2.2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.role, .term]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, after[i].role != .follower,
      before[i].role != after[i].role || before[i].currentTerm != after[i].currentTerm
    else { return .notConcerned }
    return Judgement(
      !before[i].membership.voters.isEmpty,
      otherwise: "\(i.modelName) campaigns in term \(after[i].currentTerm) without a configuration")
  }
}
