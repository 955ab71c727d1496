import RaftModel
import TraceFormat

/// A message that Raft would not have sent in a step.
///
/// It holds only how the message compares with its sender's state, and no terms or indices. The same fault is therefore equal in
/// the original run and in a shorter one.
struct MessageFault: Hashable, Sendable {
  /// What the message says, compared with the state of its sender.
  private enum Content: Hashable {
    case none
    case lastLog(term: Ordering, index: Ordering)
    /// An entry that is missing from the sender's log has no ordering.
    case entries(previousTerm: Ordering?, firstWrongTerm: Ordering?, exceedsCommitIndex: Bool)
    case acknowledgement(toRequest: Ordering?, exceedsLog: Bool)
    case snapshot(term: Ordering?, exceedsCommitIndex: Bool, hasOwnMembership: Bool)

    /// Whether a leader's request contains only what the leader has.
    var isTruthfulRequest: Bool {
      self == .entries(previousTerm: .equal, firstWrongTerm: .equal, exceedsCommitIndex: false)
        || self == .snapshot(term: .equal, exceedsCommitIndex: false, hasOwnMembership: true)
    }
  }

  private var kind: Packet.Kind
  /// The message's `Packet.flag`, such as `voteGranted` or `success`.
  private var flag: Bool
  /// The message's term compared with its sender's.
  private var term: Ordering
  private var content: Content

  /// The faults in the messages of a step.
  ///
  /// Raft §5.3 lets a leader choose which of its entries to send, so a request is faulty only if it misstates the leader's
  /// state.
  static func all(of step: ExaminedStep) -> [MessageFault] {
    step.sentMessages.compactMap { packet in
      if step.expectedMessages.contains(where: { $0.isSame(as: packet) || $0.hasMore(than: packet) }) {
        return nil
      }
      let fault = MessageFault(
        kind: packet.kind, flag: packet.flag, term: Ordering(packet.term, step.after.currentTerm),
        content: content(of: packet, step))
      let isLeadersChoice =
        step.after.role == .leader && fault.term == .equal && fault.content.isTruthfulRequest
      return isLeadersChoice ? nil : fault
    }
  }

  private static func content(of packet: Packet, _ step: ExaminedStep) -> Content {
    let sender = step.after
    let log = step.after.log
    func termOrdering(_ position: LogPosition) -> Ordering? {
      log.term(at: position.index).map { Ordering(position.term, $0) }
    }
    switch packet.kind {
    case .requestVoteRequest, .preVoteRequest:
      return .lastLog(
        term: Ordering(packet.lastLog.term, log.lastTerm),
        index: Ordering(packet.lastLog.index, log.lastIndex))
    case .appendEntriesRequest:
      let terms = (0..<packet.entries.count).map {
        termOrdering(LogPosition(term: packet.entries[$0].term, index: packet.index(ofEntry: $0)))
      }
      return .entries(
        previousTerm: termOrdering(packet.prevLog), firstWrongTerm: terms.first { $0 != .equal } ?? .equal,
        exceedsCommitIndex: packet.leaderCommit > sender.commitIndex)
    case .appendEntriesResponse, .installSnapshotResponse:
      guard packet.acknowledges else { return .none }
      return .acknowledgement(
        toRequest: step.received.map { Ordering(packet.matchIndex, $0.lastNewIndex) },
        exceedsLog: packet.matchIndex > log.lastIndex)
    case .installSnapshotRequest:
      let end = packet.snapshot.position
      return .snapshot(
        term: termOrdering(end), exceedsCommitIndex: end.index > sender.commitIndex,
        hasOwnMembership: packet.snapshot.membership == log.membership(at: end.index))
    case .requestVoteResponse, .preVoteResponse, .timeoutNow: return .none
    }
  }
}
