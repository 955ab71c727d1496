import TraceEvents

/// The raw fields of one trace line, which `SpeculaInterpreter` interprets.
struct SpeculaLine: TaggedLine {
  var name: SpeculaEventName?
  var server: ServerID?
  var time: Observed<WallTime> = .unknown
  var term: Observed<Term> = .unknown
  var role: Observed<Role> = .unknown
  var commit: Observed<LogIndex> = .unknown
  var lastLogIndex: Observed<LogIndex> = .unknown
  var lastLogTerm: Observed<Term> = .unknown
  var message: SpeculaMessage?

  var identifiesFormat: Bool { name != nil && name != .other && server != nil && role.isKnown }
}

/// The fields of `msg`; the writer omits zeros and false values.
struct SpeculaMessage {
  var isHeartbeat = false
  var term: Observed<Term> = .unknown
  var source: ServerID?
  var destination: ServerID?
  var prevLogIndex = LogIndex.zero
  var prevLogTerm = Term.zero
  var entries: UInt64 = 0
  var commit = LogIndex.zero
  var isSuccess = false
  var matchIndex = LogIndex.zero
  var isVoteGranted = false
  var lastLogIndex = LogIndex.zero
  var lastLogTerm = Term.zero

  /// Whether the request is not a heartbeat; the receiver's line shows a heartbeat only by its omitted fields.
  var isAboutLog: Bool { !isHeartbeat && (prevLogIndex > .zero || entries > 0 || commit > .zero) }

  var request: AppendEntriesRequest {
    AppendEntriesRequest(
      prevLogIndex: .known(prevLogIndex), prevLogTerm: .known(prevLogTerm),
      entries: EntryBatch(count: Observed(Int(exactly: entries)), entries: []),
      leaderCommit: isAboutLog ? .known(commit) : .unknown)
  }

  /// The arrival of this message with a body.
  func received(_ body: MessageBody, from sender: ServerID, by server: ServerID) -> EventKind {
    .messageReceived(Message(source: sender, destination: .known(server), term: term, body: body))
  }

  /// The index that a successful response acknowledges; unknown for a heartbeat.
  var reach: Observed<LogIndex> {
    guard isAboutLog else { return .unknown }
    let (reach, overflows) = prevLogIndex.rawValue.addingReportingOverflow(entries)
    return overflows ? .unknown : .known(LogIndex(reach))
  }
}
