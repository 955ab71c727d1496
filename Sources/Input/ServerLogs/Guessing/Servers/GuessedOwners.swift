import TraceEvents
import TraceIO

/// Decides to which server each line of an unknown log belongs, and turns the line's values into those of fields.
final class GuessedOwners {
  /// What is known about a value that names a server.
  private struct PrintedName {
    let canonical: String
    /// Whether it is a word that means nobody, as 0 does unless a server has that name.
    let meansNobody: Bool
  }

  let authors: LogAuthors
  /// The servers of the pods or hosts that a collector names.
  private(set) var serversOfSources: [LineSource: ServerID] = [:]
  private let logs: UnknownLogs
  private let names: ServerAliases
  private let path: String
  private var serverOfFile: ServerID?
  private var printedNames = DigestTable<PrintedName>()

  private var symbols: TraceSymbols { names.symbols }

  init(ofLog number: Int, path: String, _ logs: UnknownLogs, _ names: ServerAliases) {
    authors = logs.authors(ofLog: number)
    self.logs = logs
    self.names = names
    self.path = path
  }

  /// Nil if the line names no server although several write the log, or if it is about another server's step.
  func server(of match: RuleMatch, source: LineSource?) -> ServerID? {
    let named = match[.event(.server)].map { name($0) }
    switch authors.kind {
    case .several:
      return (named ?? match.impliedServer.map { name($0) } ?? authors.ownName).map { names.server($0) }
    case .sources:
      guard let source else { return nil }
      let own = server(of: source.place)
      if let named, match.rule.showsRole, authors.names.count > 1 {
        names.identify(own, as: names.server(named))
      }
      return symbols.canonical(own)
    case .one:
      guard let named, !authors.names.contains(named) else { return ownServer() }
      if match.rule.role == .leader { return names.server(named) }
      return logs.directory.names.contains(named) || match.rule.showsRole ? nil : ownServer()
    }
  }

  func server(of source: LineSource) -> ServerID {
    let server = serversOfSources[source] ?? names.serverOfFile(path, source: source)
    serversOfSources[source] = server
    return server
  }

  private func ownServer() -> ServerID {
    let server = serverOfFile ?? (authors.ownName ?? authors.nameOfFile).map { names.server($0) }
    let own = server ?? names.serverOfFile(path)
    serverOfFile = own
    return own
  }

  private func name(_ value: String) -> String { printedName(value).canonical }

  private func printedName(_ text: String) -> PrintedName {
    let digest = Int(truncatingIfNeeded: PayloadHash(of: text.utf8.span).rawValue)
    if let known = printedNames[digest] { return known }
    if printedNames.count == RuleBook.shapeCountMaximum { printedNames.removeAll() }
    let canonical = logs.directory.name(text, logs.style)
    let isNegative = logs.style.prefix.count == 1 && text == logs.style.prefix + "-1"
    let isUnusedZero = text == "0" && !logs.directory.names.contains(canonical)
    let name = PrintedName(canonical: canonical, meansNobody: isNegative || isUnusedZero || text.meansNobody)
    printedNames.insert(name, for: digest)
    return name
  }

  /// The event of a rule with the values of a line; nil for a message that does not concern the server.
  func event(_ rule: EventRule, _ match: RuleMatch, of server: ServerID) -> LineEvent? {
    var event = LineEvent(rule.name)
    for case (.field(let field), let text) in zip(match.rule.slots, match.values)
    where rule.takes(field) && field != .event(.server) && field != .event(.group) {
      event[field] =
        field.isIndex ? logs.habits.index(text, as: field, of: rule.name) : value(text, as: field.kind)
    }
    event.rpc = match.details.rpc
    event.isExact = match.rule.isFromFields
    if let printed = match.details.entries { event.entries = logs.habits.batch(printed, of: event, symbols) }
    let own = UInt64(server.rawValue)
    for setting in rule.settings {
      if case .constant(let value) = setting.source {
        event[setting.field] = value
      } else {
        event[setting.field] = own
      }
    }
    // Two names of one server must not look like two leaders.
    if let leader = match[.event(.leader)], event[.event(.leader)] != own,
      logs.directory.mayBeAlias(name(leader))
    {
      return nil
    }
    guard rule.name == .messageSent || rule.name == .messageReceived else { return event }
    let sender = event[.message(.from)]
    let receiver = event[.message(.to)]
    if sender == own { event.name = .messageSent } else if receiver == own { event.name = .messageReceived }
    let (near, far) = event.name == .messageSent ? (sender, receiver) : (receiver, sender)
    guard near.mayEqual(own), far != own else { return nil }
    if sender != own, let text = match[.message(.from)], logs.directory.mayBeAlias(name(text)) {
      event[.message(.term)] = nil
    }
    return event
  }

  private func value(_ text: String, as kind: FieldKind) -> UInt64? {
    switch kind {
    case .number: return UInt64(count: text)
    case .server: return peer(text)
    case .serverOrNobody: return peer(text) ?? FieldKind.nobody
    case .name, .detail: return UInt64(symbols.name(text).rawValue)
    case .digest:
      symbols.printedCommands.keep(text.utf8.span)
      if Redaction.isActive { Redaction.learn(command: PrintedValue(text: text)) }
      return symbols.payloadTexts.digest(command: text.utf8.span).rawValue
    case .role where Role(word: text) != nil: return Role(word: text).map { UInt64($0.rawValue) }
    default: return kind.words?.first { $0.word == text }?.value
    }
  }

  /// Nil for a word that means nobody.
  private func peer(_ text: String) -> UInt64? {
    let name = printedName(text)
    return name.meansNobody ? nil : UInt64(symbols.canonical(names.server(name.canonical)).rawValue)
  }
}

extension UInt64 {
  /// Nil for a number that is too large to be a term or an index.
  init?(count digits: String) {
    guard digits.utf8.count < 19 else { return nil }
    self.init(digits)
  }
}
