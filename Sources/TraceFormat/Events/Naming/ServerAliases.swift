/// The servers of a trace under all their names: identities, addresses, display names.
///
/// All files of an input share one, as they share `TraceSymbols`, so what one file shows about a name holds for the others.
package final class ServerAliases {
  package let symbols: TraceSymbols
  private var names = NameTable()
  /// The server that each name refers to, indexed by its number in `names`.
  private var meanings: [Meaning] = []
  private var clusters = ServerClusters()
  /// What the aliases of all scopes share.
  private let shared: Shared
  /// The label that qualifies the names of these servers and groups, such as a namespace; nil if there is none.
  private let scope: String?
  private var scopes = ClusterScopes()
  private var scopedGroups: [GroupID: GroupID] = [:]
  /// The real identity of each server that is named after a file; `.some(nil)` until its log states it.
  private var identities: [ServerID: ServerID?] = [:]

  private enum Meaning {
    /// Not resolved yet.
    case none
    /// Used as a server before any line declared it as an alias.
    case itself(ServerID)
    case declared(ServerID)
  }

  private final class Shared {
    var files = FileServers()
  }

  private var files: FileServers { shared.files }

  package convenience init(symbols: TraceSymbols) {
    self.init(symbols: symbols, shared: Shared(), scope: nil)
  }

  private init(symbols: TraceSymbols, shared: Shared, scope: String?) {
    self.symbols = symbols
    self.shared = shared
    self.scope = scope
  }

  /// Registers a scope that has lines about Raft; names are clearest if this happens before any line is read.
  package func expect(scope: [UInt8]) { scopes.expect(representative(of: scope)) }

  /// The canonical spelling of a scope, the collector's labels that identify a cluster.
  package func representative(of scope: [UInt8]) -> [UInt8] { scopes.representative(of: scope) }

  /// The aliases for the lines of a scope; `self` unless the input has several scopes.
  ///
  /// - Parameter isAboutRaft: whether the line shows that the scope holds a cluster.
  package func names(in scope: [UInt8], isAboutRaft: Bool) -> ServerAliases {
    let symbols = symbols
    let shared = shared
    return scopes.aliases(of: scope, isAboutRaft: isAboutRaft) {
      ServerAliases(symbols: symbols, shared: shared, scope: $0)
    } ?? self
  }

  /// The labels of the clusters that are kept apart; empty if there is only one.
  package var separateScopes: [String] { scopes.separate }

  private func qualified(_ name: String) -> String { scope.map { "\($0)/\(name)" } ?? name }

  /// A display name that differs from the same name in another scope.
  package func qualified(_ name: NameID) -> NameID {
    scope == nil ? name : symbols.name(qualified(symbols[name]))
  }

  /// Records the cluster that a server reports.
  package func put(_ server: ServerID, into cluster: NameID) {
    clusters.put(server, into: cluster)
    symbols.note(server, inCluster: group(nil, of: server), of: group(TraceSymbols.defaultGroup, of: server))
  }

  /// The group of a server's line: the one that the line names, or else that of the server's cluster.
  @inline(__always)
  package func group(_ named: GroupID?, of server: ServerID) -> GroupID {
    let group = named ?? clusters.group(of: server, symbols)
    return scope == nil ? group : scoped(group)
  }

  private func scoped(_ group: GroupID) -> GroupID {
    if let known = scopedGroups[group] { return known }
    let scoped = symbols.group(group == TraceSymbols.defaultGroup ? scope ?? "" : qualified(symbols[group]))
    scopedGroups[group] = scoped
    return scoped
  }

  /// The server with a name, which is created if the name is new.
  package func server(_ name: Span<UInt8>) -> ServerID {
    let number = number(of: name)
    switch meanings[number] {
    case .itself(let server), .declared(let server): return server
    case .none:
      let server = scope == nil ? symbols.server(name) : symbols.server(qualified(names[UInt32(number)]))
      meanings[number] = .itself(server)
      return server
    }
  }

  package func server(_ name: String) -> ServerID { server(name.utf8.span) }

  /// Declares a name as an alias of a server; if it is already another server's alias, both are marked as ambiguous.
  ///
  /// If the name was already used as a server, the two are merged, unless both have aliases: an address can move between
  /// machines.
  package func declare(_ name: Int, as server: ServerID) {
    switch meanings[name] {
    case .declared(let other):
      guard symbols.canonical(other) != symbols.canonical(server) else { return }
      // A log may show only its server's address, and a later line the ID at that address.
      let isUnidentified =
        identities[other] == .some(nil) && identities[server] == nil
        && symbols[symbols.canonical(other)].hasPrefix(FileServers.prefix)
      return isUnidentified ? identify(other, as: server) : symbols.doubt(other, server)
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
    symbols.addOtherName(qualified(names[UInt32(name)]), of: server)
  }

  /// Declares an alias of the server that wrote a log; two logs with the same alias belong to one server.
  package func declareOwn(_ name: Int, as server: ServerID) {
    if case .declared(let other) = meanings[name] {
      if identities[other] != nil, identities[server] != nil {
        symbols.unite(other, server)
      } else if identities[server] == .some(nil), !symbols.hasOtherName(server) {
        // Treat the alias as the identity of the file's server.
        return identify(server, as: other)
      }
    }
    declare(name, as: server)
  }

  /// Registers the log file of one server, before any file is read.
  package func addFile(_ path: String) { shared.files.add(path) }

  /// Records that a file continues another log, so that it is not used to name servers.
  package func removeFile(_ path: String, continuing other: String) {
    shared.files.remove(path, continuing: other)
  }

  /// The placeholder server of a file, or of one source in it, until its lines state its identity.
  package func serverOfFile(_ path: String, source: LineSource? = nil) -> ServerID {
    // An Erlang node has the same name in its peers' lines.
    if let source, source.name.contains(UInt8(ascii: "@")), source.program.isEmpty {
      return self.server(String(decoding: source.name, as: UTF8.self))
    }
    let file = FileServers.prefix + files.name(of: path)
    let server =
      source == nil && isNamedAfterNode(path)
      ? self.server(FileServers.displayName(file))
      : symbols.server(file + (source.map { (scope.map { "/" + $0 } ?? "") + FileServers.part($0) } ?? ""))
    if identities[server] == nil {
      identities[server] = .some(nil)
      if let source, !source.displayName.isEmpty {
        symbols.setDisplayName(symbols.name(qualified(source.displayName)), of: server)
      }
    }
    return server
  }

  /// The placeholder server of a process that no line names; it may be any other server of the trace.
  package func serverOfProcess(_ path: String, from position: SourcePosition) -> ServerID {
    let line = symbols.located(position).line
    let file = FileServers.prefix + files.name(of: path)
    let server = symbols.server("\(file)?\(position.line)")
    symbols.setDisplayName(symbols.name("\(FileServers.displayName(file))@\(line)"), of: server)
    return server
  }

  /// Whether a file is named after an Erlang node.
  package func isNamedAfterNode(_ path: String) -> Bool {
    let name = FileServers.displayName(FileServers.prefix + files.name(of: path))
    return name.contains("@") && !name.contains("/")
  }

  /// Records the real identity of a file's server; if two logs have the same name, the first one wins.
  package func identify(_ fileServer: ServerID, as server: ServerID) {
    guard identities[fileServer] == .some(nil) else { return }
    identities[fileServer] = server
    symbols.setDisplayName(nil, of: fileServer)
    symbols.unite(fileServer, server)
  }

  /// Interns a name, and returns the number that `declare` and `declareOwn` take.
  package func number(of name: Span<UInt8>) -> Int {
    let number = Int(names.intern(name))
    if number == meanings.count { meanings.append(.none) }
    return number
  }
}
