import RaftModel
import TraceFormat

/// How a step deviates from the rules, described by relations that carry over to another run.
///
/// A trace shows what an implementation did, not why. An unexplained value may equal several inputs of the step, such as the last
/// index of the log and of the message. Each such explanation is a relation. All relations that fit are kept,
/// and intersected across steps in the same situation. A rerun applies the first relation of each list. An
/// empty list means that the field follows the rules.
package struct StepDeviation: Hashable, Sendable {
  /// The situation in which it was seen; in any other, the rules apply.
  var context: DeviationContext
  var term: [TermRelation] = []
  var vote: [VoteRelation] = []
  var role: Role?
  var log: [LogRelation] = []
  /// How far the log is compacted.
  var compaction: [IndexRelation] = []
  var commitIndex: [IndexRelation] = []
  var lastApplied: [IndexRelation] = []
  /// The configuration in use.
  var membership: [MembershipRelation] = []
  /// The messages that replace those of the rules; nil if they are the same.
  var sent: [PacketRelation]?

  var isEmpty: Bool {
    term.isEmpty && vote.isEmpty && role == nil && log.isEmpty && compaction.isEmpty && commitIndex.isEmpty
      && lastApplied.isEmpty && membership.isEmpty && sent == nil
  }

  /// The relations that fit both this step and another in the same situation; nil if there are none.
  func common(with other: StepDeviation) -> StepDeviation? {
    guard context == other.context, role == other.role else { return nil }
    var result = self
    guard Self.intersect(&result.term, other.term), Self.intersect(&result.vote, other.vote),
      Self.intersect(&result.log, other.log), Self.intersect(&result.commitIndex, other.commitIndex),
      Self.intersect(&result.lastApplied, other.lastApplied),
      Self.intersect(&result.compaction, other.compaction),
      Self.intersect(&result.membership, other.membership)
    else { return nil }
    guard let sent, let others = other.sent else { return sent == nil && other.sent == nil ? result : nil }
    guard sent.count == others.count else { return nil }
    var common: [PacketRelation] = []
    for (a, b) in zip(sent, others) {
      guard let both = a.common(with: b) else { return nil }
      common.append(both)
    }
    result.sent = common
    return result
  }

  /// - Returns: false if exactly one list is empty, or if they share no relation.
  static func intersect<Relation: Equatable>(_ mine: inout [Relation], _ others: [Relation]) -> Bool {
    if mine.isEmpty, others.isEmpty { return true }
    mine.removeAll { !others.contains($0) }
    return !mine.isEmpty
  }
}

/// The inputs of a step, from which its results may derive.
struct StepKnowledge {
  let server: ServerID
  let before: ServerState
  /// The server after the step according to the rules; unchanged if they do not enable it.
  let expected: ServerState
  let received: Packet?

  /// The handled message, if it is of this kind.
  func received(_ kind: Packet.Kind) -> Packet? { received?.kind == kind ? received : nil }
}

/// Where the term of a step comes from.
enum TermRelation: Hashable, Sendable {
  case unchanged
  case ofMessage
  case next
  case zero
  /// Lower than before by this amount.
  case lower(by: UInt64)
  case exact(Term)

  static let all: [TermRelation] = [.unchanged, .ofMessage, .next, .zero]

  func value(_ step: StepKnowledge) -> Term? {
    switch self {
    case .unchanged: step.before.currentTerm
    case .ofMessage: step.received?.term
    case .next: Term(step.before.currentTerm.rawValue + 1)
    case .zero: .zero
    case .lower(let difference):
      Term(step.before.currentTerm.rawValue - min(difference, step.before.currentTerm.rawValue))
    case .exact(let term): term
    }
  }

  static func fitting(_ term: Term, _ step: StepKnowledge) -> [TermRelation] {
    var found = all.filter { $0.value(step) == term }
    let before = step.before.currentTerm
    if term < before { found.append(.lower(by: before.rawValue - term.rawValue)) }
    return found.isEmpty ? [.exact(term)] : found
  }
}

/// Where the vote after a step comes from.
enum VoteRelation: Hashable, Sendable {
  case unchanged
  case none
  case sender
  case own
  case exact(ServerID)

  static let all: [VoteRelation] = [.unchanged, .none, .sender, .own]

  func value(_ step: StepKnowledge) -> ServerID?? {
    switch self {
    case .unchanged: .some(step.before.votedFor)
    case .none: .some(nil)
    case .sender: step.received.map { .some($0.source) } ?? nil
    case .own: .some(step.server)
    case .exact(let server): .some(server)
    }
  }

  static func fitting(_ vote: ServerID?, _ step: StepKnowledge) -> [VoteRelation] {
    let found = all.filter { $0.value(step) == .some(vote) }
    return found.isEmpty ? [vote.map { .exact($0) } ?? .none] : found
  }
}

/// Which of a step's inputs an index equals.
enum IndexRelation: Hashable, Sendable {
  case unchanged
  case lastIndex
  case lastIndexBefore
  case leaderCommit
  /// leaderCommit, capped at the end of the log.
  case leaderCommitWithinLog
  /// The index of the last entry of the received request.
  case lastNew
  /// The prevLogIndex of the received request.
  case previous
  case matchIndex
  case commitIndex
  case snapshot
  /// An offset from the value that the rules prescribe.
  case offset(Int)
  case exact(LogIndex)

  static let all: [IndexRelation] = [
    .unchanged, .leaderCommit, .leaderCommitWithinLog, .lastNew, .matchIndex, .previous, .lastIndex,
    .lastIndexBefore, .commitIndex,
    .snapshot,
  ]

  /// - Parameters:
  ///   - mine: the value before the step.
  ///   - expected: the value by the rules.
  ///   - log: the log after the step.
  ///   - commit: the index that `commitIndex` stands for.
  func value(_ step: StepKnowledge, mine: LogIndex, expected: LogIndex, log: ServerLog, commit: LogIndex)
    -> LogIndex?
  {
    switch self {
    case .unchanged: mine
    case .lastIndex: log.lastIndex
    case .lastIndexBefore: step.before.log.lastIndex
    case .leaderCommit: step.received(.appendEntriesRequest)?.leaderCommit
    case .leaderCommitWithinLog:
      step.received(.appendEntriesRequest).map { min($0.leaderCommit, log.lastIndex) }
    case .lastNew: step.received(.appendEntriesRequest)?.lastNewIndex
    case .previous: step.received(.appendEntriesRequest)?.prevLog.index
    case .matchIndex: step.received(.appendEntriesResponse)?.matchIndex
    case .commitIndex: commit
    case .snapshot: step.received(.installSnapshotRequest)?.snapshot.position.index
    case .offset(let difference):
      LogIndex(UInt64(clamping: Int(clamping: expected.rawValue) + difference))
    case .exact(let index): index
    }
  }

  static func fitting(
    _ index: LogIndex, _ step: StepKnowledge, mine: LogIndex, expected: LogIndex, log: ServerLog,
    commit: LogIndex
  ) -> [IndexRelation] {
    var found = all.filter {
      $0.value(step, mine: mine, expected: expected, log: log, commit: commit) == index
    }
    let difference = Int(clamping: index.rawValue) - Int(clamping: expected.rawValue)
    if abs(difference) <= 2 { found.append(.offset(difference)) }
    return found.isEmpty ? [.exact(index)] : found
  }
}
