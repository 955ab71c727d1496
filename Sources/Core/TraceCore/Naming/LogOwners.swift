/// Records which servers have events in which file, to name a server after its own log.
package struct LogOwners {
  /// A file with more identities than this is not the log of one server under several names.
  private static let identityMaximum = 8

  private var servers: [FileID: [ServerID]] = [:]

  /// Records the server and the file of each event.
  package mutating func note(_ events: ArraySlice<TraceEvent>) {
    var file: FileID?
    var known: [ServerID] = []
    for i in events.indices {
      // Any log may give the names of other servers.
      if case .serverNamed = events[i].kind { continue }
      let (next, server) = (events[i].position.file, events[i].server)
      if next != file { (file, known) = (next, servers[next] ?? []) }
      guard known.count <= Self.identityMaximum, !known.contains(server) else { continue }
      known.append(server)
      servers[next] = known
    }
  }

  /// The servers that wrote a line, as far as they are recorded.
  package var writers: [ServerID] { servers.values.flatMap { $0 } }

  /// The short name of each server's log, such as `n1` for `logs/n1.log.gz`, by canonical server.
  ///
  /// Only a server with exactly one log that it shares with no other server has a name. A single log says nothing about its
  /// server, so the result is empty unless several servers have one.
  package func names(_ symbols: TraceSymbols) -> [ServerID: String] {
    var files = FileServers()
    let inOrder = servers.sorted { $0.key < $1.key }
    for (file, _) in inOrder { files.add(symbols[file]) }
    var owners: [String: Set<ServerID>] = [:]
    for (file, identities) in inOrder {
      let name = FileServers.displayName(FileServers.prefix + files.name(of: symbols[file]))
      let all = identities.filter { !symbols.areClients($0) }.map(symbols.canonical)
      owners[name, default: []].formUnion(all)
    }
    var logs: [ServerID: [String]] = [:]
    for (name, servers) in owners where servers.count == 1 {
      for server in servers { logs[server, default: []].append(name) }
    }
    let names = logs.compactMapValues { $0.count == 1 ? $0[0] : nil }
    return names.count > 1 ? names : [:]
  }
}
