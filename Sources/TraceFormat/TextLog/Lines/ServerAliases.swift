/// The servers of a trace under all their names: identities, addresses, names for people.
///
/// One for all files of an input, as `TraceSymbols`: what one file tells of a name holds for the others.
public final class ServerAliases {
  let symbols: TraceSymbols
  private var names = NameTable()
  /// What is known of each name of `names`.
  private var meanings: [Meaning] = []
  private var files = FileServers()
  var clusters = ServerClusters()
  /// The servers that are named by files, and of those that have said who they are, who.
  private var identities: [ServerID: ServerID?] = [:]

  private enum Meaning {
    /// Only being declared.
    case none
    /// Used as a server before anything said whose name it is.
    case itself(ServerID)
    case declared(ServerID)
  }

  public init(symbols: TraceSymbols) {
    self.symbols = symbols
  }

  /// The server of a name, new where the name was never seen.
  func server(_ name: Span<UInt8>) -> ServerID {
    let number = number(of: name)
    switch meanings[number] {
    case .itself(let server), .declared(let server): return server
    case .none:
      let server = symbols.server(name)
      meanings[number] = .itself(server)
      return server
    }
  }

  func server(_ name: String) -> ServerID { server(Array(name.utf8).span) }

  /// Remembers that a name means a server; without effect where the name was declared to mean another one.
  ///
  /// Where the name was used before, what it was taken for and the server are one from now on. But two that have such names already
  /// are two: an address goes from one machine to another.
  func declare(_ name: Int, as server: ServerID) {
    switch meanings[name] {
    case .declared(let other):
      if symbols.canonical(other) != symbols.canonical(server) { symbols.doubt(other, server) }
      return
    case .none: break
    case .itself(let used):
      if symbols.canonical(used) != symbols.canonical(server), symbols.hasOtherName(used),
        symbols.hasOtherName(server)
      {
        return symbols.doubt(used, server)
      }
      symbols.unite(used, server)
    }
    meanings[name] = .declared(server)
    symbols.addOtherName(names[UInt32(name)], of: server)
  }

  /// Remembers another name of the server whose log a file is; two logs whose servers have one such name are of one server.
  func declareOwn(_ name: Int, as server: ServerID) {
    if case .declared(let other) = meanings[name] {
      if identities[other] != nil, identities[server] != nil {
        symbols.unite(other, server)
      } else if identities[server] == .some(nil), !symbols.hasOtherName(server) {
        // As if the file's lines named their server so.
        return identify(server, as: other)
      }
    }
    declare(name, as: server)
  }

  /// Takes note of a file that is the log of one server, before any is read.
  func addFile(_ path: String) { files.add(path) }

  /// The server that a file is the log of, or one of several sources in it, as long as it has not said who it is.
  func serverOfFile(_ path: String, source: LineSource? = nil) -> ServerID {
    let file = FileServers.prefix + files.name(of: path)
    let server =
      source == nil && isOfNode(path)
      ? self.server(FileServers.displayName(file))
      : symbols.server(file + (source.map(FileServers.part) ?? ""))
    if identities[server] == nil {
      identities[server] = .some(nil)
      if let source, !source.displayName.isEmpty {
        symbols.setDisplayName(symbols.name(source.displayName), of: server)
      }
    }
    return server
  }

  /// The server that stands for a process which no line names: it may be any other of the trace.
  func serverOfProcess(_ path: String, from position: SourcePosition) -> ServerID {
    let line = symbols.located(position).line
    let file = FileServers.prefix + files.name(of: path)
    let server = symbols.server("\(file)?\(position.line)")
    symbols.setDisplayName(symbols.name("\(FileServers.displayName(file))@\(line)"), of: server)
    return server
  }

  /// Whether a file is the log of an Erlang node: it is called as the node.
  func isOfNode(_ path: String) -> Bool {
    let name = FileServers.displayName(FileServers.prefix + files.name(of: path))
    return name.contains("@") && !name.contains("/")
  }

  /// Remembers who the server is that a file is the log of; of two logs under one name, the first to say so.
  func identify(_ fileServer: ServerID, as server: ServerID) {
    guard identities[fileServer] == .some(nil) else { return }
    identities[fileServer] = server
    symbols.setDisplayName(nil, of: fileServer)
    symbols.unite(fileServer, server)
  }

  private func number(of name: Span<UInt8>) -> Int {
    let number = Int(names.intern(name))
    if number == meanings.count { meanings.append(.none) }
    return number
  }
}

/// Values of captured text.
extension ServerAliases {
  /// The value of a field's kind; nil where the text stands for nobody and the field cannot say so.
  func value(of capture: Capture, as kind: FieldKind, _ type: HoleType, in text: Span<UInt8>) -> UInt64? {
    switch kind {
    case .number, .time, .duration, .boolean, .role, .messageType, .action, .outcome, .trouble, .servers:
      return capture.number
    case .server: return server(of: capture, type, in: text).map { UInt64($0.rawValue) }
    case .serverOrNobody:
      if let server = server(of: capture, type, in: text) { return UInt64(server.rawValue) }
      return text.extracting(capture.range).isUnknown ? nil : FieldKind.nobody
    case .group:
      let name = text.extracting(content(of: capture, type))
      return UInt64(symbols.group(name.extracting(name.rangeOfGroup)).rawValue)
    case .name: return UInt64(symbols.name(text.extracting(content(of: capture, type))).rawValue)
    case .detail:
      return symbols.detail(text.extracting(content(of: capture, type))).map { UInt64($0.rawValue) }
    case .digest:
      return symbols.payloadTexts.digest(command: text.extracting(content(of: capture, type))).rawValue
    }
  }

  /// The servers of a list.
  func servers(of capture: Capture, _ type: HoleType, in text: Span<UInt8>) -> [ServerID] {
    var servers: [ServerID] = []
    var position = capture.start
    while position < capture.end {
      let end = text.endOfElement(type.element, from: position)
      servers.append(server(type.element, text.extracting(position..<end)))
      position = text.endOfSeparator(from: end)
    }
    return servers
  }

  /// The number of a captured name, for `declare`; nil where it is nobody's.
  func number(of capture: Capture, _ type: HoleType, in text: Span<UInt8>) -> Int? {
    let name = text.extracting(content(of: capture, type))
    guard !name.isNobody, !name.isZero, !name.isUnknown else { return nil }
    if type.element == .hex { return number(of: name.plainHexadecimal.span) }
    if type.element == .decimalAsHex { return number(of: name.decimalAsHexadecimal.span) }
    return number(of: name)
  }

  /// The server that a capture names; nil where it says that there is none, or that it is unknown.
  private func server(of capture: Capture, _ type: HoleType, in text: Span<UInt8>) -> ServerID? {
    let name = text.extracting(content(of: capture, type))
    if name.isNobody || name.isUnknown || (type.mayBeNobody && name.isZero) { return nil }
    return server(type.element, name)
  }

  private func server(_ element: HoleType.Element, _ name: Span<UInt8>) -> ServerID {
    switch element {
    case .hex:
      if name.isPlainHexadecimal { return server(name) }
      let digits = name.plainHexadecimal
      return server(digits.span)
    case .decimalAsHex:
      let digits = name.decimalAsHexadecimal
      return server(digits.span)
    case .int, .word, .quoted, .text, .rest, .date, .seconds, .milliseconds, .microseconds, .nanoseconds,
      .duration, .table:
      return server(name)
    }
  }

  /// The place of a capture's text without quotation marks.
  private func content(of capture: Capture, _ type: HoleType) -> Range<Int> {
    type.element == .quoted ? capture.start + 1..<capture.end - 1 : capture.range
  }
}
