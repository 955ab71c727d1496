import TraceEvents
import TraceIO

/// Parses one line into an `EtcdRaftLine`.
struct EtcdRaftLineScanner: TaggedLineScanner {
  static let envelope = TaggedLineEnvelope(tags: ["trace"], timeKey: "ts", eventKey: "event")

  let symbols: TraceSymbols
  private let keys = EtcdRaftKeys()
  private var configurations = EtcdRaftConfigurations()

  init(symbols: TraceSymbols) {
    self.symbols = symbols
  }

  /// Adds the learners, which have a key of their own, to the configuration.
  func finish(_ line: inout EtcdRaftLine, hasEvent: Bool) -> Bool {
    guard !line.learners.isEmpty, let shown = line.configuration.value.map({ symbols[$0] }) else {
      return true
    }
    line.configuration = .known(
      symbols.configuration(
        Configuration(voters: shown.voters, outgoingVoters: shown.outgoingVoters, learners: line.learners)))
    return true
  }

  /// The time is in seconds, or in RFC 3339 in Specula's extension.
  func time(_ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout EtcdRaftLine) throws(JSONError) {
    switch try json.kind(bytes) {
    case .string: line.time = Observed(Timestamp.moment(try json.string(bytes).utf8(in: bytes)))
    case .number: line.time = Observed(WallTime(decimalSeconds: bytes.extracting(try json.number(bytes))))
    case .object, .array, .boolean, .null:
      try json.skipValue(bytes)
      line.time = .unknown
    }
  }

  mutating func event(
    _ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout EtcdRaftLine
  ) throws(JSONError) {
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch keys.event.value(bytes, key) {
      case .name: line.name = keys.events.value(bytes, try json.string(bytes)) ?? .other
      case .server: line.server = try Self.server(&json, bytes, symbols)
      case .state: try state(&json, bytes, &line)
      case .role: line.role = Observed(keys.roles.value(bytes, try json.string(bytes)))
      case .log: line.log = .known(LogIndex(try json.unsignedInteger(bytes)))
      case .configuration: line.configuration = try configurations.read(&json, bytes, symbols)
      case .learners: line.learners = try EtcdRaftConfigurations.servers(&json, bytes, symbols)
      case .message: line.message = try message(&json, bytes)
      case .properties: try properties(&json, bytes, &line)
      case nil: try json.skipValue(bytes)
      }
    }
  }

  private func state(
    _ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout EtcdRaftLine
  ) throws(JSONError) {
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch keys.state.value(bytes, key) {
      case .term: line.term = .known(Term(try json.unsignedInteger(bytes)))
      case .vote: line.vote = .known(try Self.server(&json, bytes, symbols))
      case .commit: line.commit = .known(LogIndex(try json.unsignedInteger(bytes)))
      case .snapshotIndex: line.snapshotIndex = .known(LogIndex(try json.unsignedInteger(bytes)))
      case .snapshotTerm: line.snapshotTerm = .known(Term(try json.unsignedInteger(bytes)))
      case nil: try json.skipValue(bytes)
      }
    }
  }

  private func message(_ json: inout JSONScanner, _ bytes: Span<UInt8>) throws(JSONError) -> EtcdRaftMessage {
    var message = EtcdRaftMessage()
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch keys.message.value(bytes, key) {
      case .type: message.type = keys.messageTypes.value(bytes, try json.string(bytes)) ?? .other
      case .term: message.term = .known(Term(try json.unsignedInteger(bytes)))
      case .source: message.source = try Self.server(&json, bytes, symbols)
      case .destination: message.destination = try Self.server(&json, bytes, symbols)
      case .entries: message.entries = .known(try json.unsignedInteger(bytes))
      case .logTerm: message.logTerm = .known(Term(try json.unsignedInteger(bytes)))
      case .index: message.index = .known(LogIndex(try json.unsignedInteger(bytes)))
      case .commit: message.commit = .known(LogIndex(try json.unsignedInteger(bytes)))
      case .reject: message.isRejection = .known(try json.boolean(bytes))
      case .rejectHint: message.rejectHint = .known(LogIndex(try json.unsignedInteger(bytes)))
      case nil: try json.skipValue(bytes)
      }
    }
    return message
  }

  private func properties(
    _ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout EtcdRaftLine
  ) throws(JSONError) {
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch keys.property.value(bytes, key) {
      case .change: try change(&json, bytes, &line)
      case .applied: line.applied = .known(LogIndex(try json.unsignedInteger(bytes)))
      case nil: try json.skipValue(bytes)
      }
    }
  }

  /// Looks for `changes` in a proposal.
  private func change(
    _ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout EtcdRaftLine
  ) throws(JSONError) {
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      if key.equals("changes", in: bytes) {
        try changes(&json, bytes, &line.changes)
      } else {
        try json.skipValue(bytes)
      }
    }
  }

  private func changes(
    _ json: inout JSONScanner, _ bytes: Span<UInt8>, _ changes: inout [EtcdRaftChange]
  ) throws(JSONError) {
    try json.enterArray(bytes)
    while try json.nextElement(bytes) {
      var change = EtcdRaftChange()
      try json.enterObject(bytes)
      while let key = try json.nextKey(bytes) {
        switch keys.change.value(bytes, key) {
        case .server: change.server = try Self.server(&json, bytes, symbols)
        case .action: change.action = keys.actions.value(bytes, try json.string(bytes)) ?? .other
        case nil: try json.skipValue(bytes)
        }
      }
      changes.append(change)
    }
  }

  /// Consumes an ID; nil for "0", which the library uses for none.
  static func server(
    _ json: inout JSONScanner, _ bytes: Span<UInt8>, _ symbols: TraceSymbols
  ) throws(JSONError) -> ServerID? {
    let id = try json.string(bytes)
    if id.range.count == 1, bytes[id.range.lowerBound] == UInt8(ascii: "0") { return nil }
    return symbols.server(id, in: bytes)
  }
}
