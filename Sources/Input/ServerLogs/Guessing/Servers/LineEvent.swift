import TraceEvents
import TraceIO

/// An event of a line while its fields can still be completed or withheld.
struct LineEvent {
  private static let usualFieldCount = 8

  var name: EventName
  private(set) var assignments: [LineFacts.Assignment] = []
  /// The entries that it appends or sends.
  var entries: EntryBatch?
  var rpc: UInt64?
  /// Whether its values stand in the fields of a message, so that its term is the message's.
  var isExact = false

  init(_ name: EventName, term: UInt64? = nil) {
    self.name = name
    assignments.reserveCapacity(Self.usualFieldCount)
    self[.ownTerm] = term
  }

  init(role: Role, term: UInt64?) {
    self.init(.roleChanged, term: term)
    self[.event(.role)] = UInt64(role.rawValue)
  }

  subscript(field: MappingField) -> UInt64? {
    get { assignments.first { $0.field == field }?.value }
    set {
      if let place = assignments.firstIndex(where: { $0.field == field }) { assignments.remove(at: place) }
      if let newValue { assignments.append(LineFacts.Assignment(field: field, value: newValue)) }
    }
  }

  func role(_ field: MappingField) -> Role? { self[field].flatMap { Role(rawValue: UInt8($0)) } }

  var messageType: MessageType? { self[.message(.type)].map { MessageType.allCases[Int($0)] } }

  /// The candidate and the term of a granted vote, or of a vote request that was received.
  var candidacy: (server: ServerID, term: UInt64)? {
    let isRequest = name == .messageReceived && messageType == .requestVoteRequest
    guard isRequest || name == .voteGranted,
      let server = self[isRequest ? .message(.from) : .event(.candidate)],
      let term = self[isRequest ? .message(.term) : .event(.term)]
    else { return nil }
    return (ServerID(UInt32(server)), term)
  }

  /// The change of a log that it shows, also by the entries of a message or by a commit index beside another step.
  var changeOfLog: EventName? {
    if [.entriesAppended, .logTruncated, .committed].contains(name) { return name }
    if entries?.entries.isEmpty == false { return .entriesAppended }
    return self[.state(.commitIndex, .after)] == nil ? nil : .committed
  }

  /// Removes some fields, and returns their values.
  mutating func take(_ fields: [MappingField]) -> [LineFacts.Assignment] {
    guard assignments.contains(where: { fields.contains($0.field) }) else { return [] }
    defer { assignments.removeAll { fields.contains($0.field) } }
    return assignments.filter { fields.contains($0.field) }
  }

  /// Nil if a required field is missing.
  func finished(of owner: LineOwner, at position: SourcePosition, time: WallTime?) -> TraceEvent? {
    var draft = EventDraft()
    draft.name = name
    // The contents of a message would be taken for those of its server's present term.
    let lacksTerm = name.hasMessage && self[.message(.term)] == nil && isExact
    for assignment in assignments where !lacksTerm || !assignment.field.describesLog {
      draft.set(assignment.field, to: assignment.value)
    }
    if let entries, !lacksTerm {
      draft.entries = entries
      draft.message.entries = entries
    }
    draft.server = .known(owner.server)
    draft.group = owner.group
    draft.time = Observed(time)
    draft.completeMessage()
    draft.settleMoment()
    var event = try? draft.finish(at: position)
    event?.rpc = rpc == OpenRequests.paired ? nil : rpc
    return event
  }
}

/// What is known about a line besides its event.
struct LineContext {
  /// Stands for all lines that show a role as a state, and not as a change.
  static let shapeOfState = -1

  /// The line's server, as the value of a field.
  let server: UInt64
  let number: Int
  var shape: Int
  /// Whether its fields have names, so that each value means what its name says.
  let isRecord: Bool
  /// The highest of its terms, whosever that is.
  var highestTerm: UInt64?
  var isAboutElection = false
  var time: Int64?
  /// Whether a test is running, whose killed servers may go on printing.
  var isInTest = false
  /// Whether a sender of AppendEntries that has not announced its win may be left from an earlier run.
  var mayBeLeftOver = false
  /// Whether its shape begins an election and shows the term before it.
  var showsEarlierTerm = false
  /// The term of the campaign that its vote belongs to, if the line has none.
  var termOfVote: UInt64?
}

extension LineContext {
  init(_ match: RuleMatch, _ line: GuessedLine, number: Int, of server: ServerID) {
    self.init(
      server: UInt64(server.rawValue), number: number, shape: line.shape.digest,
      isRecord: line.fields.isRecord && (line.fields[.term] != nil || line.fields[.index] != nil))
    time = line.time?.nanoseconds
    for (slot, text) in zip(match.rule.slots, match.values) where slot.isTerm {
      if let term = UInt64(count: text) { highestTerm = max(highestTerm ?? 0, term) }
    }
    let type = match.rule.constant(.message(.type)).map { MessageType.allCases[Int($0)] }
    isAboutElection = match.rule.slots.contains(.mention(.election)) || type == .requestVoteResponse
  }
}
