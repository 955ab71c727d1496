import TraceEvents

/// A field of an event that two traces are compared by, named as in the native format.
///
/// One bit each in a `FieldSet`. The fields of the server's state come first, then its volatile state, then the fields
/// of the event. `ServerHistoryTests` fails if a stored property of an event has no field.
package enum ComparedField: UInt8, CaseIterable, Sendable {
  case currentTerm, votedFor, role, leader, lastLogIndex, lastLogTerm, commitIndex, lastApplied
  case durableIndex, snapshotIndex, stateHash, configuration, log

  case nextIndex, followersMatchIndex, transferTarget, votesGranted

  case newRole, newLeader
  case candidate, campaignTerm, candidateLogIndex, candidateLogTerm
  case from, to, messageTerm, isLeadershipTransfer, voteGranted
  case prevLogIndex, prevLogTerm, count, leaderCommit, success, matchIndex, conflictIndex, conflictTerm
  case lastIncludedIndex, lastIncludedTerm, content, isDone, context, readIndex
  case members, index, entryTerm, payload, termAndVote, entries
  case client, request, action, key, value, expected, outcome, readMethod, begin, end
  case trouble, peer, duration, detail
  /// The number of the state, if a line holds several states.
  case state

  /// The field's name in the native format; fields of different events may share one.
  package var name: String {
    switch self {
    case .newRole: "role"
    case .newLeader: "leader"
    case .campaignTerm, .messageTerm, .entryTerm: "term"
    case .candidateLogIndex: "lastLogIndex"
    case .candidateLogTerm: "lastLogTerm"
    case .members: "configuration"
    case .followersMatchIndex: "matchIndex"
    default: "\(self)"
    }
  }

  /// The field's bit in a `FieldSet`.
  var bit: UInt64 { 1 << UInt64(rawValue) }

  /// The fields of that name; empty where there is none.
  package static func named(_ name: String) -> [ComparedField] {
    allCases.filter { $0.name == name && !FieldSet.never.contains($0) }
  }
}

/// A set of fields, with one bit for each.
package struct FieldSet: Hashable, Sendable, BitwiseCopyable, ExpressibleByArrayLiteral {
  var bits: UInt64 = 0

  package init(arrayLiteral fields: ComparedField...) {
    for field in fields { insert(field) }
  }

  init(bits: UInt64) { self.bits = bits }

  package mutating func insert(_ field: ComparedField) { bits |= field.bit }
  package func contains(_ field: ComparedField) -> Bool { bits & field.bit != 0 }
  func union(_ other: FieldSet) -> FieldSet { FieldSet(bits: bits | other.bits) }
  func intersection(_ other: FieldSet) -> FieldSet { FieldSet(bits: bits & other.bits) }
  func subtracting(_ other: FieldSet) -> FieldSet { FieldSet(bits: bits & ~other.bits) }

  /// In the order of their declaration.
  package var fields: [ComparedField] { ComparedField.allCases.filter(contains) }

  /// The names of the fields, each once.
  var names: [String] { fields.map(\.name).uniqued }

  static let all = FieldSet(bits: .max)
  /// What an event shows of its server's state.
  static let observation = FieldSet(bits: 1 << (UInt64(ComparedField.log.rawValue) + 1) - 1)
  /// What a leader or a candidate knows about the other servers after an event.
  static let volatile: FieldSet = [.nextIndex, .followersMatchIndex, .transferTarget, .votesGranted]
  /// The fields whose word is the number of a value that the `ServerHistory` keeps.
  static let stored: FieldSet = [.log, .nextIndex, .followersMatchIndex, .votesGranted]
  /// Timestamps, file positions and free text, which two runs never share.
  static let never: FieldSet = [.begin, .end, .duration, .detail, .state]
  /// The values that each run generates for itself, and their digests.
  static let payloads: FieldSet = [
    .stateHash, .content, .context, .payload, .value, .expected, .client, .request,
  ]
  static let servers: FieldSet = [
    .votedFor, .leader, .transferTarget, .newLeader, .candidate, .from, .to, .peer,
  ]
  static let configurations: FieldSet = [.configuration, .members]
  static let names: FieldSet = [.client, .key, .detail]
}
