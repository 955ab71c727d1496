import TraceEvents

/// A read is served after a quorum has confirmed the leader, and reflects all earlier commits.
///
/// Dissertation §6.4.
///
/// A step served a read if `history.readCount` changed. The read must reflect `PendingRead.requirement`.
package enum ReadIndexRule: Invariant {
  package static let sentence =
    "a read is served after a quorum has confirmed the leader, and reflects all earlier commits"
  package static let reference = "Dissertation §6.4"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [.read, .requestRead]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server else { return .notConcerned }
    let isServed = before.history.readCount != after.history.readCount
    if case .requestRead = action {
      if let reason = refuteRequest(i, before, after, isServed) {
        return .violated("\(i.modelName) \(reason)")
      }
      return .held
    }
    if isServed {
      if let reason = refuteService(i, before, action, after) { return .violated("\(i.modelName) \(reason)") }
      return .held
    }
    guard context.aspects.contains(.read), after[i].stillLeads(since: before[i]) else { return .notConcerned }
    let old = before[i].read
    let new = after[i].read
    let isSame =
      old.isPending && new.isPending && old.round == new.round && old.readIndex == new.readIndex
      && old.requirement == new.requirement && before[i].heartbeatRound == after[i].heartbeatRound
    guard isSame else { return .violated("\(i.modelName) changes a pending read") }
    let counted = new.acknowledgedBy.subtracting(old.acknowledgedBy)
    return Judgement(
      counted.subtracting(confirmers(i, before, action)).isEmpty,
      otherwise: "\(i.modelName) counts \(counted.modelNames), which did not confirm round \(new.round)")
  }

  /// The server whose message confirms the round of the pending read; none for other steps.
  private static func confirmers(_ i: ServerID, _ before: ClusterState, _ action: Action) -> ServerSet {
    guard let packet = action.received, packet.kind == .appendEntriesResponse,
      packet.term == before[i].currentTerm, before[i].read.isConfirmed(byRound: packet.round)
    else { return ServerSet() }
    return ServerSet([packet.source])
  }

  private static func refuteRequest(
    _ i: ServerID, _ before: ClusterState, _ after: ClusterState, _ isServed: Bool
  ) -> String? {
    guard before[i].role == .leader else { return "accepts a read but is not the leader" }
    guard !before[i].read.isPending else { return "accepts a read while another is pending" }
    guard before[i].log.term(at: before[i].commitIndex) == before[i].currentTerm else {
      return "accepts a read before it has committed in term \(before[i].currentTerm)"
    }
    guard after[i].heartbeatRound == before[i].nextHeartbeatRound else {
      return "accepts a read without starting a new heartbeat round"
    }
    let committed = before.history.lastCommitted
    if isServed {
      guard before[i].membership.hasQuorum(ServerSet([i])) else {
        return "serves a read that nobody confirmed"
      }
      return after[i].lastApplied >= committed ? nil : "serves a read that misses index \(committed)"
    }
    let read = after[i].read
    guard read.isPending, read.round == after[i].heartbeatRound, read.acknowledgedBy.isEmpty,
      read.requirement == committed
    else { return "accepts a read and records it incorrectly" }
    return read.readIndex >= before[i].commitIndex
      ? nil : "accepts a read with index \(read.readIndex) but has committed up to \(before[i].commitIndex)"
  }

  private static func refuteService(
    _ i: ServerID, _ before: ClusterState, _ action: Action, _ after: ClusterState
  ) -> String? {
    let read = before[i].read
    guard read.isPending, after[i].stillLeads(since: before[i]) else {
      return "serves a read that is not pending"
    }
    let confirmed = read.acknowledgedBy.union(confirmers(i, before, action)).inserting(i)
    guard after[i].membership.hasQuorum(confirmed) else {
      return "serves a read that only \(confirmed.modelNames) confirmed"
    }
    guard after[i].lastApplied >= read.readIndex, after[i].lastApplied >= read.requirement else {
      return "serves a read at index \(after[i].lastApplied) that must see index \(read.requirement)"
    }
    return nil
  }
}
