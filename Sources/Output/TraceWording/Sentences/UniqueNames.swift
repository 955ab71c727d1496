package import TraceFormat

/// A unique name for each server: its display name, or else its identity.
///
/// If two servers have the same display name, or one has the identity of another, they keep their identities. A server that is
/// named only after its file yields the name to any other server.
package struct UniqueNames {
  private let names: [String]

  /// - Parameter yielding: the servers that may share their name with another.
  package init(_ symbols: TraceSymbols, yielding: Set<ServerID> = []) {
    let servers = symbols.servers
    var claims: [String: Set<ServerID>] = [:]
    for server in servers where !symbols.isNamedByFile(server) && !yielding.contains(server) {
      let known = symbols.canonical(server)
      claims[symbols.displayName(server), default: []].insert(known)
      claims[symbols[server], default: []].insert(known)
    }
    for server in servers where symbols.isNamedByFile(server) {
      let name = symbols.displayName(server)
      if claims[name]?.allSatisfy(symbols.isNamedByFile) ?? true {
        claims[name, default: []].insert(symbols.canonical(server))
      }
    }
    names = servers.map { server in
      let name = symbols.displayName(server)
      let known = symbols.canonical(server)
      return claims[name] == [known] ? name : symbols[known]
    }
  }

  package subscript(server: ServerID) -> String { names[Int(server.rawValue)] }
}
