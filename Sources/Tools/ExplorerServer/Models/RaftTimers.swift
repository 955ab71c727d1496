import RaftModel
import RaftTraceChecker
import TraceFormat

/// Chooses the steps that clocks, clients and the network would cause in a cluster that runs by itself.
///
/// It only proposes actions. The model decides whether they are enabled and what they do.
struct RaftTimers {
  /// A client sends a command only after this many steps without one, so that the log does not fill at once.
  private static let commandDistance = 16
  /// Clients leave this much of a log's capacity to the user.
  private static let logReserve = 4

  let model: RaftModel
  let state: ClusterState
  let faults: Faults
  /// The actions so far.
  let past: [Action]

  /// Groups of actions, the most urgent first: messages, housekeeping, and then timers and clients.
  var urgencies: [[Action]] {
    let packets = state.network.packets
    let running = state.allServers.subtracting(faults.down)
    let blocked = packets.filter { faults.obstacle(at: $0.destination, from: $0.source) != nil }
    let housekeeping = running.flatMap { i -> [Action] in
      let isLong = state[i].log.count >= ServerLog.capacity / 2
      return [.apply(i), .leaveJointMembership(i)] + (isLong ? [.takeSnapshot(i)] : [])
    }
    return [
      // Blocked messages are lost first. A deliverable message is lost only if the model cannot receive any.
      blocked.map { .lose($0) }, packets.map { .receive($0) }, packets.map { .lose($0) }, housekeeping,
      running.flatMap {
        state[$0].role == .leader ? duties(of: $0) : isLeaderless($0) ? [.electionTimeout($0)] : []
      },
    ]
  }

  private func duties(of i: ServerID) -> [Action] {
    let membership = model.rules.membershipInUse(by: i, in: state)
    var actions = membership.members.removing(i).map { j -> Action in
      state[i].nextIndex[j] <= state[i].log.snapshot.position.index
        ? .sendInstallSnapshot(from: i, to: j) : .sendAppendEntries(from: i, to: j)
    }
    if !membership.hasQuorum(faults.reach(of: i)) { actions.append(.stepDown(i)) }
    if state[i].transferTarget != nil { actions.append(.abortTransfer(i)) }
    let isDue = !past.suffix(Self.commandDistance).contains(.clientAppend(i)) || actions.isEmpty
    if isDue, state[i].log.count < ServerLog.capacity - Self.logReserve { actions.append(.clientAppend(i)) }
    return actions
  }

  /// Whether a server reaches no leader.
  ///
  /// A leader of an older term counts, because its next heartbeat ends its leadership.
  private func isLeaderless(_ i: ServerID) -> Bool {
    model.rules.membershipInUse(by: i, in: state).members.contains(i)
      && !faults.reach(of: i).contains { state[$0].role == .leader }
  }
}
