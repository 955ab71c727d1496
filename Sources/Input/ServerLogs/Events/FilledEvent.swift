import TraceEvents
import TraceIO

/// One event of a line with the fields that the mapping filled.
struct FilledEvent {
  let name: EventName
  let server: ServerID
  let assignments: [LineFacts.Assignment]
  let configuration: ConfigurationID?
  /// Whether the line shows the server's state before the event.
  var showsStateBefore = false

  /// The event in one line: `roleChanged server=7939102d064b6e0 currentTerm=2 role=leader`.
  func description(_ symbols: TraceSymbols) -> String {
    var text = "\(name.rawValue) server=\(ReadingError.quoteless(symbols[server]))"
    for assignment in assignments where assignment.field != .time {
      let value = Self.text(of: assignment, symbols)
      let name = assignment.field.name
      text +=
        " \(showsStateBefore && name.hasPrefix("after.") ? "before." + name.dropFirst(6) : name)=\(value)"
    }
    if let configuration { text += " " + Self.text(of: symbols[configuration], symbols) }
    return text
  }

  private static func text(of assignment: LineFacts.Assignment, _ symbols: TraceSymbols) -> String {
    let value = assignment.value
    let number = UInt32(truncatingIfNeeded: value)
    switch assignment.field.kind {
    case .number, .digest: return "\(value)"
    case .time: return "\(Int64(bitPattern: value))"
    case .duration: return "\(value)ns"
    case .server: return ReadingError.quoteless(symbols[ServerID(number)])
    case .serverOrNobody:
      return value == FieldKind.nobody ? "none" : ReadingError.quoteless(symbols[ServerID(number)])
    case .group: return ReadingError.quoteless(symbols[GroupID(number)])
    case .name: return ReadingError.quoteless(symbols[NameID(number)])
    case .detail: return ReadingError.quote(symbols[NameID(number)])
    case .servers: return ""
    case .boolean, .role, .messageType, .action, .outcome, .trouble:
      return assignment.field.kind.words?.first { $0.value == value }?.word ?? "\(value)"
    }
  }

  private static func text(of configuration: Configuration, _ symbols: TraceSymbols) -> String {
    let lists = [
      ("voters", configuration.voters), ("outgoingVoters", configuration.outgoingVoters),
      ("learners", configuration.learners),
    ]
    return lists.filter { !$0.1.isEmpty }.map { name, servers in
      "\(name)=(" + servers.map { ReadingError.quoteless(symbols[$0]) }.joined(separator: " ") + ")"
    }.joined(separator: " ")
  }
}

extension ReadingError {
  /// Escapes a name from the input for printing, without quotation marks.
  fileprivate static func quoteless(_ text: String) -> String {
    String(quote(text).dropFirst().dropLast())
  }
}
