import TraceEvents
import TraceIO

/// Parses one line into a `SpeculaLine`.
struct SpeculaLineScanner: TaggedLineScanner {
  static let envelope = TaggedLineEnvelope(tags: ["trace"], timeKey: "ts", eventKey: "event")

  let symbols: TraceSymbols
  private let keys = SpeculaKeys()

  func time(_ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout SpeculaLine) throws(JSONError) {
    line.time = .unknown
    guard try json.kind(bytes) == .string else { return try json.skipValue(bytes) }
    line.time = Observed(Timestamp.moment(try json.string(bytes).utf8(in: bytes)))
  }

  func event(_ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout SpeculaLine) throws(JSONError) {
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch keys.event.value(bytes, key) {
      case .name: line.name = keys.names.value(bytes, try json.string(bytes)) ?? .other
      case .server: line.server = try server(&json, bytes)
      case .state: try state(&json, bytes, &line)
      case .message: line.message = try message(&json, bytes)
      case nil: try json.skipValue(bytes)
      }
    }
  }

  private func state(
    _ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout SpeculaLine
  ) throws(JSONError) {
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch keys.state.value(bytes, key) {
      case .term: line.term = .known(Term(try json.unsignedInteger(bytes)))
      case .role: line.role = Observed(keys.roles.value(bytes, try json.string(bytes)))
      case .commit: line.commit = .known(LogIndex(try json.unsignedInteger(bytes)))
      case .lastLogIndex: line.lastLogIndex = .known(LogIndex(try json.unsignedInteger(bytes)))
      case .lastLogTerm: line.lastLogTerm = .known(Term(try json.unsignedInteger(bytes)))
      case nil: try json.skipValue(bytes)
      }
    }
  }

  private func message(_ json: inout JSONScanner, _ bytes: Span<UInt8>) throws(JSONError) -> SpeculaMessage {
    var message = SpeculaMessage()
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch keys.message.value(bytes, key) {
      case .subtype: message.isHeartbeat = try json.string(bytes).equals("heartbeat", in: bytes)
      case .term: message.term = .known(Term(try json.unsignedInteger(bytes)))
      case .source: message.source = try server(&json, bytes)
      case .destination: message.destination = try server(&json, bytes)
      case .prevLogIndex: message.prevLogIndex = LogIndex(try json.unsignedInteger(bytes))
      case .prevLogTerm: message.prevLogTerm = Term(try json.unsignedInteger(bytes))
      case .entries: message.entries = try json.unsignedInteger(bytes)
      case .commit: message.commit = LogIndex(try json.unsignedInteger(bytes))
      case .success: message.isSuccess = try json.boolean(bytes)
      case .matchIndex: message.matchIndex = LogIndex(try json.unsignedInteger(bytes))
      case .voteGranted: message.isVoteGranted = try json.boolean(bytes)
      case .lastLogIndex: message.lastLogIndex = LogIndex(try json.unsignedInteger(bytes))
      case .lastLogTerm: message.lastLogTerm = Term(try json.unsignedInteger(bytes))
      case nil: try json.skipValue(bytes)
      }
    }
    return message
  }

  /// Consumes an id; nil for an empty one, which stands for none.
  private func server(_ json: inout JSONScanner, _ bytes: Span<UInt8>) throws(JSONError) -> ServerID? {
    let id = try json.string(bytes)
    return id.range.isEmpty ? nil : symbols.server(id, in: bytes)
  }
}
