/// The fields of one server's printed state.
struct StateRecord {
  var values: [StateField: PrintedValue] = [:]
  /// The key of each field, as the program writes it.
  var keys: [StateField: String] = [:]
  /// The fields whose keys may mean something else.
  var vagueFields: Set<StateField> = []
  /// The keys that have the meaning of another one, and another value.
  var rivals: [NamedField] = []
  /// The keys that seem to describe the log or the commit index, and are not read.
  var unreadKeys: [String] = []
  /// Whether it also describes a message, a vote or a command.
  var describesStep = false

  var server: String? { values[.server]?.text }
  var role: Role? { values[.role].flatMap { Role(constant: $0.text) } }
  var isDown: Bool { values[.role].map { RecordSplitter.absences.contains($0.text.lowercased()) } ?? false }
  var isState: Bool { values[.role] != nil && (values[.term] != nil || isDown) }

  subscript(field: StateField) -> Int? { values[field]?.number }
}
