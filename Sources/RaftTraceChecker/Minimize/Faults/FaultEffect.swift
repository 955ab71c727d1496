import RaftModel
import TraceFormat

/// One way in which the outcome of a step differs from the outcome that Raft prescribes.
enum FaultEffect: Hashable, Sendable {
  /// A part of the outcome of a step, which a trace may or may not show.
  enum Aspect: Hashable, Sendable {
    case term, vote, role, log, commitIndex, lastApplied, membership, messages
  }

  /// A term or an index after the step, compared with the expected value and with the value before the step.
  struct Change: Hashable, Sendable {
    private var toExpected: Ordering
    private var toBefore: Ordering

    init<Value: Comparable>(_ value: (ServerState) -> Value, in step: ExaminedStep) {
      toExpected = Ordering(value(step.after), value(step.expected))
      toBefore = Ordering(value(step.after), value(step.before))
    }
  }

  case term(Change)
  case vote(VoteChoice)
  case role(Role)
  case lastIndex(Change)
  /// The log has the expected length, and its last term compares in this way with the expected one.
  case lastTerm(Ordering)
  /// A restart loses every entry after the snapshot.
  case emptiedLog
  case snapshot(Change, exceedsCommitIndex: Bool)
  case commitIndex(Change, exceedsLog: Bool)
  /// A follower's new commit index compared with the leader's.
  case followerCommit(Ordering)
  case lastApplied(Change, exceedsCommitIndex: Bool)
  case membership(isUnchanged: Bool)
  case message(MessageFault)

  var aspect: Aspect {
    switch self {
    case .term: .term
    case .vote: .vote
    case .role: .role
    case .lastIndex, .lastTerm, .emptiedLog, .snapshot: .log
    case .commitIndex, .followerCommit: .commitIndex
    case .lastApplied: .lastApplied
    case .membership: .membership
    case .message: .messages
    }
  }

  /// The effects of a step; empty if it only uses a freedom that Raft leaves to the implementation.
  static func all(of step: ExaminedStep) -> Set<FaultEffect> {
    let deviation = step.deviation
    let after = step.after
    var all = Set(MessageFault.all(of: step).map(FaultEffect.message))
    if !deviation.term.isEmpty { all.insert(.term(Change(\.currentTerm, in: step))) }
    if !deviation.vote.isEmpty { all.insert(.vote(VoteChoice(after.votedFor, of: step))) }
    if let role = deviation.role { all.insert(.role(role)) }
    if !deviation.log.isEmpty || !deviation.compaction.isEmpty { all.formUnion(ofLog(step)) }
    if !deviation.commitIndex.isEmpty {
      all.insert(
        .commitIndex(Change(\.commitIndex, in: step), exceedsLog: after.commitIndex > after.log.lastIndex))
      if let request = step.appendRequest {
        all.insert(.followerCommit(Ordering(after.commitIndex, request.leaderCommit)))
      }
    }
    if !deviation.lastApplied.isEmpty {
      all.insert(
        .lastApplied(
          Change(\.lastApplied, in: step), exceedsCommitIndex: after.lastApplied > after.commitIndex))
    }
    if !deviation.membership.isEmpty {
      all.insert(.membership(isUnchanged: after.membership == step.before.membership))
    }
    return all
  }

  private static func ofLog(_ step: ExaminedStep) -> [FaultEffect] {
    let log = step.after.log
    let expected = step.expected.log
    var all: [FaultEffect] = [.lastIndex(Change(\.log.lastIndex, in: step))]
    if log.lastIndex == expected.lastIndex {
      all.append(.lastTerm(Ordering(log.lastTerm, expected.lastTerm)))
    }
    if case .restart = step.action, log.count == 0 { all.append(.emptiedLog) }
    if log.snapshot.position != expected.snapshot.position {
      all.append(
        .snapshot(
          Change(\.log.snapshot.position.index, in: step),
          exceedsCommitIndex: log.snapshot.position.index > step.after.commitIndex))
    }
    return all
  }
}
