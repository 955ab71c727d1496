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
}

extension ComparedValue {
  /// The value that a word stands for in this field.
  init(_ word: UInt64, of field: ComparedField) {
    self =
      switch field {
      case _ where FieldSet.servers.contains(field): .server(ServerID?(word: word))
      case _ where FieldSet.configurations.contains(field): .configuration(ConfigurationID(word: word))
      case _ where FieldSet.names.contains(field): .name(NameID(word: word))
      case .stateHash, .content, .context, .payload, .value: .hash(PayloadHash(word))
      case .role, .newRole: .role(Role(word: word))
      case .isLeadershipTransfer, .voteGranted, .success, .isDone, .termAndVote: .flag(Bool(word: word))
      default: .number(word)
      }
  }
}
