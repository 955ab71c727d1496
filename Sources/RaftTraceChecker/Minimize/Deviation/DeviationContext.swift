import RaftModel
import TraceFormat

/// The situation of a step, reduced to what Raft's preconditions distinguish.
///
/// A deviation applies only in the situation in which the trace showed it: a vote for a shorter log does not imply a second vote.
struct DeviationContext: Hashable, Sendable {
  private var action: Int
  private var role = Role.follower
  /// Whether the rules enable the step.
  private var isEnabled: Bool
  /// The results of the comparisons that the step's rule makes, in a fixed order; only tested for equality.
  private var atoms: [Int8] = []

  init(_ action: Action, in state: ClusterState, isEnabled: Bool, expected: ClusterState) {
    self.isEnabled = isEnabled
    self.action = action.kindNumber
    guard let i = action.server else { return }
    // What a restart recovers does not depend on the server's earlier state.
    if case .restart = action { return }
    role = state[i].role
    let server = state[i]
    if let packet = action.received {
      atoms.append(Self.order(packet.term, server.currentTerm))
      add(packet, server)
    } else {
      atoms.append(server.votedFor == nil ? 0 : server.votedFor == i ? 1 : 2)
      atoms.append(server.log.count > 0 ? 1 : 0)
      atoms.append(server.log.lastIndex > server.commitIndex ? 1 : 0)
    }
    addOutcome(server, expected[i])
  }

  private mutating func add(_ packet: Packet, _ server: ServerState) {
    switch packet.kind {
    case .requestVoteRequest, .preVoteRequest:
      let isNewTerm = packet.term > server.currentTerm
      atoms.append(
        isNewTerm || server.votedFor == nil
          ? 0 : server.votedFor == packet.source ? 1 : server.votedFor == packet.destination ? 2 : 3)
      // An up-to-date log needs no further distinction; for a stale one, the way in which it is stale may trigger the fault.
      guard packet.lastLog < server.log.last else { return }
      atoms.append(Self.order(packet.lastLog.term, server.log.lastTerm))
      atoms.append(Self.order(packet.lastLog.index, server.log.lastIndex))
    case .requestVoteResponse, .preVoteResponse: atoms.append(packet.voteGranted ? 1 : 0)
    case .appendEntriesRequest:
      let previous = packet.prevLog.index
      atoms.append(
        server.log.contains(packet.prevLog) ? 0 : previous > server.log.lastIndex ? 1 : 2)
      atoms.append(packet.entries.isEmpty ? 0 : packet.firstConflict(with: server.log) == nil ? 1 : 2)
      atoms.append(Self.order(packet.lastNewIndex, server.log.lastIndex))
    case .appendEntriesResponse: atoms.append(packet.success ? 1 : 0)
    case .installSnapshotRequest:
      atoms.append(Self.order(packet.snapshot.position.index, server.log.lastIndex))
      atoms.append(server.log.contains(packet.snapshot.position) ? 1 : 0)
    case .installSnapshotResponse, .timeoutNow: break
    }
  }

  /// Adds the outcome that the rules prescribe.
  private mutating func addOutcome(_ before: ServerState, _ after: ServerState) {
    atoms.append(after.role == before.role ? 0 : 1)
    atoms.append(Self.order(after.commitIndex, before.commitIndex))
    atoms.append(Self.order(after.log.lastIndex, before.log.lastIndex))
  }

  private static func order<Value: Comparable>(_ a: Value, _ b: Value) -> Int8 { a < b ? -1 : a == b ? 0 : 1 }
}
