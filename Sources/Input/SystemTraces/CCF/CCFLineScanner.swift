import TraceEvents
import TraceIO

/// Parses one line into a `CCFLine`.
struct CCFLineScanner: TaggedLineScanner {
  static let envelope = TaggedLineEnvelope(
    tags: ["raft_trace", "ccf.raft_trace"], timeKey: "h_ts", eventKey: "msg")

  let symbols: TraceSymbols
  let keys = CCFKeys()

  /// A line without a message only logs a driver command.
  func finish(_ line: inout CCFLine, hasEvent: Bool) -> Bool { hasEvent }

  /// The clock is a string of digits or a number.
  func time(_ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout CCFLine) throws(JSONError) {
    switch try json.kind(bytes) {
    case .string: line.time = UInt64(try json.string(bytes).text(in: bytes))
    case .number: line.time = UInt64(bytes.extracting(try json.number(bytes)).decoded)
    case .object, .array, .boolean, .null:
      try json.skipValue(bytes)
      line.time = nil
    }
  }

  func event(_ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout CCFLine) throws(JSONError) {
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch keys.message.value(bytes, key) {
      case .function: line.function = keys.functions.value(bytes, try json.string(bytes)) ?? .other
      case .state: try state(&json, bytes, &line.state)
      case .packet: line.packet = try packet(&json, bytes)
      case .source: line.source = try server(&json, bytes)
      case .destination: line.destination = try server(&json, bytes)
      case .view: line.view = .known(Term(try json.unsignedInteger(bytes)))
      case .index: line.index = .known(LogIndex(try json.unsignedInteger(bytes)))
      case .arguments: try arguments(&json, bytes, &line)
      case .configuration: line.configuration = try configuration(&json, bytes)
      case .configurations: line.configurations = try configurations(&json, bytes)
      case nil: try json.skipValue(bytes)
      }
    }
  }

  private func state(
    _ json: inout JSONScanner, _ bytes: Span<UInt8>, _ state: inout CCFState
  ) throws(JSONError) {
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch keys.state.value(bytes, key) {
      case .server: state.server = try server(&json, bytes)
      case .view: state.view = .known(Term(try json.unsignedInteger(bytes)))
      case .last: state.last = .known(LogIndex(try json.unsignedInteger(bytes)))
      case .commit: state.commit = .known(LogIndex(try json.unsignedInteger(bytes)))
      case .leadership: state.leadership = try leadership(&json, bytes)
      case .membership: state.isRetired = try json.string(bytes).equals("Retired", in: bytes)
      case nil: try json.skipValue(bytes)
      }
    }
  }

  /// Older versions write null for a server that has no role yet.
  private func leadership(_ json: inout JSONScanner, _ bytes: Span<UInt8>) throws(JSONError) -> CCFLeadership?
  {
    guard try json.kind(bytes) != .null else {
      try json.null(bytes)
      return CCFLeadership.none
    }
    return keys.leaderships.value(bytes, try json.string(bytes))
  }

  private func arguments(
    _ json: inout JSONScanner, _ bytes: Span<UInt8>, _ line: inout CCFLine
  ) throws(JSONError) {
    try json.enterObject(bytes)
    while let key = try json.nextKey(bytes) {
      switch keys.arguments.value(bytes, key) {
      case .index: line.index = .known(LogIndex(try json.unsignedInteger(bytes)))
      case .configuration: line.configuration = try configuration(&json, bytes)
      case nil: try json.skipValue(bytes)
      }
    }
  }
}
