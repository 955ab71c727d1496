/// The servers of a trace under all their names: identities, addresses, names for people.
///
/// One for all files of an input, as `TraceSymbols`: what one file tells of a name holds for the others.
public final class ServerAliases {
  package let symbols: TraceSymbols
  private var names = NameTable()
  /// What is known of each name of `names`.
  private var meanings: [Meaning] = []
  private var files = FileServers()
  package var clusters = ServerClusters()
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
  package func server(_ name: Span<UInt8>) -> ServerID {
    let number = number(of: name)
    switch meanings[number] {
    case .itself(let server), .declared(let server): return server
    case .none:
      let server = symbols.server(name)
      meanings[number] = .itself(server)
      return server
    }
  }

  package func server(_ name: String) -> ServerID { server(Array(name.utf8).span) }

  /// Remembers that a name means a server; without effect where the name was declared to mean another one.
  ///
  /// Where the name was used before, what it was taken for and the server are one from now on. But two that have such names already
  /// are two: an address goes from one machine to another.
  package func declare(_ name: Int, as server: ServerID) {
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
  package func declareOwn(_ name: Int, as server: ServerID) {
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
  package func addFile(_ path: String) { files.add(path) }

  /// The server that a file is the log of, or one of several sources in it, as long as it has not said who it is.
  package func serverOfFile(_ path: String, source: LineSource? = nil) -> ServerID {
    // An Erlang node has the same name in its peers' lines.
    if let source, source.name.contains(UInt8(ascii: "@")), source.program.isEmpty {
      return self.server(String(decoding: source.name, as: UTF8.self))
    }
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
  package func serverOfProcess(_ path: String, from position: SourcePosition) -> ServerID {
    let line = symbols.located(position).line
    let file = FileServers.prefix + files.name(of: path)
    let server = symbols.server("\(file)?\(position.line)")
    symbols.setDisplayName(symbols.name("\(FileServers.displayName(file))@\(line)"), of: server)
    return server
  }

  /// Whether a file is the log of an Erlang node: it is called as the node.
  package func isOfNode(_ path: String) -> Bool {
    let name = FileServers.displayName(FileServers.prefix + files.name(of: path))
    return name.contains("@") && !name.contains("/")
  }

  /// Remembers who the server is that a file is the log of; of two logs under one name, the first to say so.
  package func identify(_ fileServer: ServerID, as server: ServerID) {
    guard identities[fileServer] == .some(nil) else { return }
    identities[fileServer] = server
    symbols.setDisplayName(nil, of: fileServer)
    symbols.unite(fileServer, server)
  }

  package func number(of name: Span<UInt8>) -> Int {
    let number = Int(names.intern(name))
    if number == meanings.count { meanings.append(.none) }
    return number
  }
}
