import TraceEvents

/// The raw fields of one trace line, which `EtcdRaftInterpreter` interprets.
struct EtcdRaftLine: TaggedLine {
  /// Nil if the line has no name, which no version of the library writes.
  var name: EtcdRaftEventName?
  var server: ServerID?
  var time: Observed<WallTime> = .unknown
  var term: Observed<Term> = .unknown
  var vote: Observed<ServerID?> = .unknown
  var commit: Observed<LogIndex> = .unknown
  var role: Observed<Role> = .unknown
  /// The index of the last entry.
  var log: Observed<LogIndex> = .unknown
  /// Also unknown if no voters are shown, as while the library loads or restores a configuration.
  var configuration: Observed<ConfigurationID> = .unknown
  /// The members that do not vote; only traces from the Specula project's extended instrumentation have them.
  var learners: [ServerID] = []
  /// Specula's extension: the last entry that the server's snapshot covers; 0 if it has none.
  var snapshotIndex: Observed<LogIndex> = .unknown
  var snapshotTerm: Observed<Term> = .unknown
  /// Specula's extension: the applied index, in lines about applying entries.
  var applied: Observed<LogIndex> = .unknown
  var message: EtcdRaftMessage?
  /// What `prop.cc.changes` proposes; empty for all events but ChangeConf.
  var changes: [EtcdRaftChange] = []

  var identifiesFormat: Bool { name != nil && name != .other && server != nil && role.isKnown }
}

/// One step of a proposed change of membership.
struct EtcdRaftChange: Equatable {
  /// Nil if the library has voided the step by setting the ID to 0.
  var server: ServerID?
  var action: EtcdRaftChangeAction = .other
}
