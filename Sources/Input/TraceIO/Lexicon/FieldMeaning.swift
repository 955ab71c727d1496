/// What a field of a record, an argument of a message or a variable of a model holds.
package enum FieldMeaning: UInt8, CaseIterable, Sendable {
  case server, term, role, event, sender, receiver, candidate, leader, vote, index, command
  case granted, success, group, time
  case log, commitIndex, appliedIndex, lastIndex, lastTerm
  /// About where a compacted log begins; programs differ in which index they keep.
  case logOffset
  case messageTerm
  /// The server of the record in some programs, and something else in others.
  case possibleServer
  /// The other end of a message, or else the server of the record.
  case peer
  case isLeader, logLength, snapshotIndex, snapshotTerm, entryTerm
  case prevIndex, prevTerm, leaderCommit, matchIndex, nextIndex, conflictIndex, conflictTerm
  /// The negation of `success` or `granted`.
  case rejected
  case isPreVote
  /// The number of a request, and that of the request which a reply answers.
  case requestID, replyTo
  /// Lists of servers; the outgoing voters are the other half of a joint configuration.
  case voters, outgoingVoters, learners
  /// The user has said that the field means nothing.
  case ignore

  /// The meanings that a user can state.
  package static let statable = allCases.filter { $0 != .possibleServer }

  /// The name for `--field` and for a slot of `--line`.
  package var optionName: String {
    switch self {
    case .sender: "from"
    case .receiver: "to"
    case .commitIndex: "commit"
    case .appliedIndex: "applied"
    default: "\(self)"
    }
  }

  /// The name in a report, without an article.
  package var noun: String {
    switch self {
    case .granted, .success, .rejected: "answer"
    case .commitIndex: "commit index"
    case .appliedIndex: "applied index"
    case .lastIndex: "last index"
    case .lastTerm: "last term"
    case .logOffset, .snapshotIndex: "start of the log"
    case .messageTerm: "message's term"
    case .isLeader: "role"
    case .logLength: "length of the log"
    case .entryTerm: "entry's term"
    case .prevIndex: "previous index"
    case .prevTerm: "previous term"
    case .leaderCommit: "leader's commit index"
    case .matchIndex: "match index"
    case .snapshotTerm: "snapshot's term"
    case .outgoingVoters: "outgoing voters"
    default: "\(self)"
    }
  }

  /// Whether the value is a term, an index or a count.
  package var isNumeric: Bool {
    switch self {
    case .term, .index, .commitIndex, .appliedIndex, .lastIndex, .lastTerm, .logOffset, .messageTerm,
      .logLength, .snapshotIndex, .snapshotTerm, .entryTerm, .prevIndex, .prevTerm, .leaderCommit,
      .matchIndex, .nextIndex, .conflictIndex, .conflictTerm:
      true
    default: false
    }
  }

  /// The meaning of an option's name, or of any name that the lexicon has for it.
  package init?(option name: String) {
    let exact = Self.statable.first { $0.optionName == name }
    guard let meaning = exact ?? Lexicon().sense(of: name)?.meaning else { return nil }
    self = meaning == .possibleServer ? .server : meaning
  }
}
