import TraceEvents

/// A log changes only when a server creates entries as leader, receives entries, or takes or installs a
/// snapshot.
///
/// Raft §5.3 and §7 · Figure 2 (Persistent state).
package enum LogChangesExplained: Invariant {
  package static let sentence =
    "a log changes only when a server creates entries as leader, receives entries, or takes or installs a snapshot"
  package static let reference = "Raft §5.3, §7"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.log]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, context.aspects.contains(.log) else { return .notConcerned }
    let mayChange: Bool
    switch action {
    case .clientAppend, .changeMembership, .leaveJointMembership: mayChange = before[i].role == .leader
    case .takeSnapshot: mayChange = true
    case .receive(let packet, again: _):
      mayChange =
        after[i].isElected(since: before[i])
        || (packet.term == after[i].currentTerm
          && (packet.kind == .appendEntriesRequest || packet.kind == .installSnapshotRequest))
    case .electionTimeout: mayChange = after[i].isElected(since: before[i])
    case .sendAppendEntries, .sendHeartbeat, .lose, .restart, .stepDown, .apply, .sendInstallSnapshot,
      .transferLeadership,
      .abortTransfer, .requestRead:
      mayChange = false
    }
    return Judgement(
      mayChange, otherwise: "the log of \(i.modelName) changes in a step that must not change it")
  }
}
