package import TraceEvents

/// A value of a field.
package enum ComparedValue: Hashable, Sendable {
  case number(UInt64)
  case flag(Bool)
  case role(Role)
  case server(ServerID?)
  case configuration(ConfigurationID)
  case hash(PayloadHash)
  case name(NameID)
  case entries([LogEntry])
  /// The first entry in which two logs differ.
  case entry(LogEntry)
  /// A leader's index for one follower.
  case index(LogIndex, of: ServerID)
  case servers([ServerID])
  /// The name of a case of an enum.
  case word(String)
}

extension ComparedValue {
  /// The value that a word stands for in this field.
  init(_ word: UInt64, of field: ComparedField) {
    self =
      switch field {
      case _ where FieldSet.servers.contains(field): .server(ServerID?(word: word))
      case _ where FieldSet.configurations.contains(field): .configuration(ConfigurationID(word: word))
      case _ where FieldSet.names.contains(field): .name(NameID(word: word))
      case .stateHash, .content, .context, .payload, .value, .expected: .hash(PayloadHash(word))
      case .role, .newRole: .role(Role(word: word))
      case .isLeadershipTransfer, .voteGranted, .success, .isDone, .termAndVote: .flag(Bool(word: word))
      case .action: .word("\(ClientAction(word: word))")
      case .outcome: .word("\(ClientOperation.Outcome(word: word))")
      case .readMethod: .word(ClientOperation.ReadMethod(word: word).rawValue)
      default: .number(word)
      }
  }
}
