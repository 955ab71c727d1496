import TraceEvents

/// The kind of value that a mapping field holds.
///
/// While a line is read, every kind except `servers` is encoded in 64 bits: a number directly, a name as its interned ID, and an
/// enumeration case as its ordinal.
enum FieldKind: Hashable, Sendable {
  case number
  case server
  /// A server or none (`FieldKind.nobody`), as in `votedFor`.
  case serverOrNobody
  case servers
  case group
  /// Any other name that is interned.
  case name
  /// Text whose beginning is interned.
  case detail
  /// Text of which only a digest is kept.
  case digest
  case time
  /// A length of time, in nanoseconds.
  case duration
  case boolean
  case role
  case messageType
  case action
  case outcome
  case trouble

  /// The `serverOrNobody` value that means no server.
  static let nobody = UInt64.max

  /// The words of an enumeration and their values; nil for kinds that have no words of their own.
  var words: [(word: String, value: UInt64)]? {
    switch self {
    case .boolean: [("true", 1), ("false", 0)]
    case .role: Self.roles
    case .messageType: MessageType.allCases.enumerated().map { ($1.rawValue, UInt64($0)) }
    case .action: ClientOperation.Action.allCases.map { ("\($0)", UInt64($0.rawValue)) }
    case .outcome: ClientOperation.Outcome.allCases.map { ("\($0)", UInt64($0.rawValue)) }
    case .trouble: Self.troubles
    case .number, .server, .serverOrNobody, .servers, .group, .name, .detail, .digest, .time, .duration: nil
    }
  }

  // Cached, because naming a case uses reflection and many rules need these words.
  private static let roles = Role.allCases.map { (word: "\($0)", value: UInt64($0.rawValue)) }
  private static let troubles = Diagnostic.Topic.allCases.map {
    (word: $0.word, value: UInt64($0.rawValue))
  }

  /// The description of the kind in error messages.
  var title: String {
    switch self {
    case .number: "a number"
    case .server: "a server"
    case .serverOrNobody: "a server or none"
    case .servers: "a list of servers"
    case .group: "a group"
    case .name: "a name"
    case .detail, .digest: "a string"
    case .time: "a time"
    case .duration: "a duration"
    case .boolean: "true or false"
    case .role: "a role"
    case .messageType: "a message type"
    case .action: "a client action"
    case .outcome: "an outcome"
    case .trouble: "a trouble name"
    }
  }
}

extension MappingField {
  var kind: FieldKind {
    switch self {
    case .time: .time
    case .event(let field): field.kind
    case .message(let field): field.kind
    case .state(let field, _): field.kind
    }
  }
}

extension MappingField.EventField {
  fileprivate var kind: FieldKind {
    switch self {
    case .server, .candidate, .leader, .peer: .server
    case .group: .group
    case .role: .role
    case .name, .client, .key: .name
    case .term, .index, .lastLogIndex, .lastLogTerm, .count, .request: .number
    case .payload, .value: .digest
    case .termAndVote: .boolean
    case .voters, .outgoingVoters, .learners: .servers
    case .action: .action
    case .outcome: .outcome
    case .begin, .end: .time
    case .duration: .duration
    case .detail: .detail
    case .trouble: .trouble
    }
  }
}

extension MappingField.MessageField {
  fileprivate var kind: FieldKind {
    switch self {
    case .type: .messageType
    case .from, .to: .server
    case .term, .lastLogIndex, .lastLogTerm, .prevLogIndex, .prevLogTerm, .count, .leaderCommit, .matchIndex,
      .conflictIndex, .conflictTerm, .lastIncludedIndex, .lastIncludedTerm, .readIndex:
      .number
    case .isLeadershipTransfer, .voteGranted, .success, .isDone: .boolean
    case .content, .context: .digest
    }
  }
}

extension MappingField.StateField {
  fileprivate var kind: FieldKind {
    switch self {
    case .currentTerm, .lastLogIndex, .lastLogTerm, .commitIndex, .lastApplied, .durableIndex, .snapshotIndex:
      .number
    case .votedFor, .leader: .serverOrNobody
    case .role: .role
    case .stateHash: .digest
    }
  }
}
