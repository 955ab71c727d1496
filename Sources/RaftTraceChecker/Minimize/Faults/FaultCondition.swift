import RaftModel
import TraceFormat

/// One input on which Raft's rule for a step decides.
///
/// A trace that shows a fault under one value of a condition says nothing about the other values. A server that voted for a
/// shorter log with the same last term, for example, may well reject a log with an older last term.
enum FaultCondition: Hashable, Sendable {
  /// The place of a server in a configuration.
  enum Standing: Hashable, Sendable {
    case voter, learner, outsider

    init(of server: ServerID, in membership: Membership) {
      self =
        membership.allVoters.contains(server)
        ? .voter : membership.learners.contains(server) ? .learner : .outsider
    }
  }

  /// How the receiver's log relates to the entry that a request names.
  enum Match: Hashable, Sendable {
    case present, compacted, missing, otherTerm

    init(_ position: LogPosition, in log: ServerLog) {
      if position.index < log.snapshot.position.index {
        self = .compacted
      } else if position.index > log.lastIndex {
        self = .missing
      } else {
        self = log.contains(position) ? .present : .otherTerm
      }
    }
  }

  /// The kind of action or message, by its `Action.kindNumber`.
  case action(Int)
  case role(Role)
  case standing(Standing)
  case senderStanding(Standing)
  /// The term of the message compared with the receiver's.
  case messageTerm(Ordering)
  /// Whether a response grants or accepts, or a vote request belongs to a leadership transfer.
  case messageFlag(Bool)
  case ballot(VoteChoice)
  /// The end of a candidate's log that is not up to date, compared with the end of the voter's.
  case staleLog(term: Ordering, index: Ordering)
  case match(Match)
  /// The entries of a request: whether there are any, whether one conflicts, and their end compared with the log's.
  case entries(isEmpty: Bool, conflict: Bool, end: Ordering)
  case leaderCommit(toOwn: Ordering, exceedsLastNewEntry: Bool)
  /// A snapshot that a server receives: whether it reaches past the commit index, and its end compared with the log's.
  case snapshot(isNews: Bool, end: Ordering)
  case membershipChange(isJoint: Bool, isPending: Bool, hasCommittedInTerm: Bool, changesSeveralVoters: Bool)
  /// How many voters of a configuration support a decision. A joint configuration has one for each half.
  case support(Int, of: Int, isOutgoing: Bool)
  case commitsOwnTerm(Bool)

  /// The conditions of a step whose outcome is wrong in the given aspects.
  static func all(of step: ExaminedStep, affecting aspects: Set<FaultEffect.Aspect>) -> Set<FaultCondition> {
    var all: Set<FaultCondition> = [.action(step.action.kindNumber)]
    if case .restart = step.action {
      // A server's own vote and a vote for another server are saved by different code.
      if aspects.contains(.vote) { all.insert(.ballot(VoteChoice(step.before.votedFor, of: step))) }
      return all
    }
    all.insert(.role(step.before.role))
    all.insert(.standing(Standing(of: step.server, in: step.before.membership)))
    if let packet = step.received { all.formUnion(ofMessage(packet, step, aspects)) }
    if let change = ofMembershipChange(step) { all.insert(change) }
    if step.commitsAsLeader {
      all.insert(.commitsOwnTerm(step.after.log.term(at: step.after.commitIndex) == step.after.currentTerm))
    }
    return all
  }

  private static func ofMessage(
    _ packet: Packet, _ step: ExaminedStep, _ aspects: Set<FaultEffect.Aspect>
  ) -> [FaultCondition] {
    let server = step.before
    var all: [FaultCondition] = [
      .messageTerm(Ordering(packet.term, server.currentTerm)), .messageFlag(packet.flag),
      .senderStanding(Standing(of: packet.source, in: server.membership)),
    ]
    if aspects.contains(.vote), packet.term <= server.currentTerm {
      all.append(.ballot(VoteChoice(server.votedFor, of: step)))
    }
    switch packet.kind {
    case .requestVoteRequest, .preVoteRequest:
      if packet.term == server.currentTerm { all.append(.ballot(VoteChoice(server.votedFor, of: step))) }
      guard packet.lastLog < server.lastLog else { break }
      all.append(
        .staleLog(
          term: Ordering(packet.lastLog.term, server.log.lastTerm),
          index: Ordering(packet.lastLog.index, server.log.lastIndex)))
    case .appendEntriesRequest:
      all.append(.match(Match(packet.prevLog, in: server.log)))
      all.append(
        .entries(
          isEmpty: packet.entries.isEmpty, conflict: packet.firstConflict(with: server.log) != nil,
          end: Ordering(packet.lastNewIndex, server.log.lastIndex)))
      guard aspects.contains(.commitIndex) else { break }
      all.append(
        .leaderCommit(
          toOwn: Ordering(packet.leaderCommit, server.commitIndex),
          exceedsLastNewEntry: packet.leaderCommit > packet.lastNewIndex))
    case .installSnapshotRequest:
      let end = packet.snapshot.position
      all.append(.match(Match(end, in: server.log)))
      all.append(
        .snapshot(isNews: end.index > server.commitIndex, end: Ordering(end.index, server.log.lastIndex)))
    case .requestVoteResponse, .preVoteResponse, .appendEntriesResponse, .installSnapshotResponse,
      .timeoutNow:
      break
    }
    return all
  }

  private static func ofMembershipChange(_ step: ExaminedStep) -> FaultCondition? {
    let server = step.before
    var changedCount = 0
    if case .changeMembership(_, let target) = step.action {
      changedCount = server.membership.votersChanged(to: target).count
    } else if step.action != .leaveJointMembership(step.server) {
      return nil
    }
    return .membershipChange(
      isJoint: server.membership.isJoint, isPending: server.log.membershipIndex > server.commitIndex,
      hasCommittedInTerm: server.log.term(at: server.commitIndex) == server.currentTerm,
      changesSeveralVoters: changedCount > 1)
  }
}

extension ExaminedStep {
  /// Whether a leader advances its commit index further than Raft allows.
  var commitsAsLeader: Bool {
    (before.role == .leader || after.role == .leader) && appendRequest == nil
      && after.commitIndex > max(expected.commitIndex, before.commitIndex)
  }
}
