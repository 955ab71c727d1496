import TraceEvents

/// A server sends every message that a step requires, such as the response to a request.
///
/// Raft Figure 2 and Figure 13 · dissertation §3.10, §9.6.
///
/// It is not judged if the network is full, because the message may have been lost.
package enum MessageSent: Invariant {
  package static let sentence =
    "a server sends every message that a step requires, such as the response to a request"
  package static let reference = "Raft Figure 2"
  package static let layer = InvariantLayer.progress
  package static let concerns: StepAspects = [
    .receivedAny, .sendAppendEntries, .sendHeartbeat, .sendInstallSnapshot, .transferLeadership,
  ]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server, after.messageCount < Network.capacity, let wanted = wanted(action)
    else { return .notConcerned }
    for k in 0..<after.messageCount {
      let packet = after.message(at: k)
      if packet.kind == wanted.kind, packet.source == i, packet.destination == wanted.to { return .held }
    }
    return .violated("\(i.modelName) sends no \(wanted.kind) to \(wanted.to.modelName)")
  }

  private static func wanted(_ action: Action) -> (kind: Packet.Kind, to: ServerID)? {
    switch action {
    case .sendAppendEntries(from: _, let j), .sendHeartbeat(from: _, let j): (.appendEntriesRequest, j)
    case .sendInstallSnapshot(from: _, let j): (.installSnapshotRequest, j)
    case .transferLeadership(from: _, let j): (.timeoutNow, j)
    case .receive(let packet, again: _): packet.kind.response.map { ($0, packet.source) }
    case .electionTimeout, .clientAppend, .lose, .restart, .stepDown, .apply, .takeSnapshot,
      .changeMembership,
      .leaveJointMembership, .abortTransfer, .requestRead:
      nil
    }
  }
}
