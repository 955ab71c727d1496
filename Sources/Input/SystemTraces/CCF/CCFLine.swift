import TraceEvents

/// The raw fields of one trace line, which `CCFInterpreter` interprets.
struct CCFLine: TaggedLine {
  var function: CCFFunction?
  /// The global logical clock of the process that ran all servers.
  var time: UInt64?
  var state = CCFState()
  var packet: CCFPacket?
  /// The sender of a received or dropped message.
  var source: ServerID?
  var destination: ServerID?
  /// The view (CCF's name for a term) and the index of a leader's new entry.
  var view: Observed<Term> = .unknown
  var index: Observed<LogIndex> = .unknown
  /// The configuration that `add_configuration` adds.
  var configuration: CCFConfiguration?
  /// The configurations in force, oldest first; nil if the line has no such field.
  var configurations: [CCFConfiguration]?

  var identifiesFormat: Bool { function != nil && function != .other && state.server != nil }
}

/// What a line shows of its server.
struct CCFState {
  var server: ServerID?
  var view: Observed<Term> = .unknown
  var last: Observed<LogIndex> = .unknown
  var commit: Observed<LogIndex> = .unknown
  var leadership: CCFLeadership?
  /// Whether the server has seen the entry that removes it.
  var isRetired = false

  /// Whether the server is still in its initial state.
  var isBlank: Bool { view == .known(.zero) && last == .known(.zero) && commit == .known(.zero) }
}

/// A configuration with the index of its entry, which is 0 if no entry carries it.
struct CCFConfiguration: Equatable {
  var index: LogIndex
  var servers: [ServerID]
}
