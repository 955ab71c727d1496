import TraceEvents

/// A removed leader steps down exactly when the configuration without it is committed.
///
/// Raft §6 · dissertation §4.2.2.
///
/// A removed leader must step down only when its commit index advances, because a server that was removed
/// earlier may still be elected.
package enum RemovedBehaves: Invariant {
  package static let sentence =
    "a removed leader steps down exactly when the configuration without it is committed"
  package static let reference = "Raft §6; dissertation §4.2.2"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.role, .commitIndex]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, before[i].role == .leader, before[i].currentTerm == after[i].currentTerm
    else { return .notConcerned }
    let isRemoved = !after[i].membership.allVoters.contains(i)
    let isCommitted = after[i].log.membershipIndex <= after[i].commitIndex
    if after[i].role == .leader {
      guard isRemoved, after[i].commitIndex > before[i].commitIndex else { return .notConcerned }
      return Judgement(
        !isCommitted,
        otherwise:
          "\(i.modelName) leads term \(after[i].currentTerm) after a configuration without it was committed")
    }
    switch action {
    case .restart, .stepDown: return .notConcerned
    case .electionTimeout, .clientAppend, .sendAppendEntries, .sendHeartbeat, .receive, .lose, .apply,
      .takeSnapshot,
      .sendInstallSnapshot, .changeMembership, .leaveJointMembership, .transferLeadership, .abortTransfer,
      .requestRead:
      return Judgement(
        isRemoved && isCommitted,
        otherwise:
          "\(i.modelName) steps down in term \(after[i].currentTerm), but no committed configuration removes it"
      )
    }
  }
}
