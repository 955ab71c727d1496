/// Records which servers have events in which file, to name a server after its own log.
package struct LogOwners {
  /// A file with more identities than this is not the log of one server under several names.
  private static let identityMaximum = 8

  private var servers: [FileID: [ServerID]] = [:]
  /// The files in which two servers write during the same time, so that they are not those of one machine.
  private var shared: Set<FileID> = []
  /// The time of the last event of each file, apart from the one that is being read.
  private var lastTimes: [FileID: WallTime] = [:]

  /// Records the server and the file of each event.
  package mutating func note(_ events: ArraySlice<TraceEvent>) {
    var file: FileID?
    var known: [ServerID] = []
    var isShared = false
    var lastTime: WallTime?
    defer { if let file { lastTimes[file] = lastTime } }
    for i in events.indices {
      // Any log may give the names of other servers.
      if case .serverNamed = events[i].kind { continue }
      let next = events[i].position.file
      let server = events[i].server
      if next != file {
        if let file { lastTimes[file] = lastTime }
        file = next
        known = servers[next] ?? []
        isShared = shared.contains(next)
        lastTime = lastTimes[next]
      }
      let earlier = lastTime
      let time = events[i].position.time
      lastTime = time
      guard known.last != server, known.count <= Self.identityMaximum else { continue }
      let isLater = earlier.flatMap { earlier in time.map { $0 >= earlier } } ?? known.isEmpty
      if !isShared, known.contains(server) || !isLater { isShared = shared.insert(next).inserted }
      guard !known.contains(server) else { continue }
      known.append(server)
      servers[next] = known
    }
  }

  /// The servers that wrote a line, as far as they are recorded.
  package var writers: [ServerID] { servers.values.flatMap { $0 } }

  /// For each server that a later member has succeeded in its log, the last member in that log; by canonical server.
  ///
  /// A single file may hold the logs of several machines, one after another, so the result is then empty.
  package func successors(_ symbols: TraceSymbols) -> [ServerID: ServerID] {
    var successors: [ServerID: ServerID] = [:]
    for (file, identities) in servers.sorted(by: { $0.key < $1.key })
    where servers.count > 1 && !shared.contains(file) && !symbols.filesOfSeveralSources.contains(file) {
      let members = identities.filter { !symbols.areClients($0) }.map(symbols.canonical)
      guard let last = members.last, members.count <= Self.identityMaximum else { continue }
      // Servers with names of their own are different machines, whose logs were joined.
      guard Set(members.compactMap(symbols.declaredDisplayName)).count <= 1 else { continue }
      for member in members where member != last { successors[member] = last }
    }
    return successors
  }

  /// The short name of each server's log, such as `n1` for `logs/n1.log.gz`, by canonical server.
  ///
  /// Only a server with exactly one log that it shares with no other machine has a name. A single log says nothing about its
  /// server, so the result is empty unless several servers have one.
  ///
  /// - Parameter machine: the server that stands for all members on the machine of one.
  package func names(_ symbols: TraceSymbols, machine: (ServerID) -> ServerID) -> [ServerID: String] {
    var files = FileServers()
    let inOrder = servers.sorted { $0.key < $1.key }
    for (file, _) in inOrder { files.add(symbols[file]) }
    var owners: [String: Set<ServerID>] = [:]
    for (file, identities) in inOrder {
      let name = FileServers.displayName(FileServers.prefix + files.name(of: symbols[file]))
      let all = identities.filter { !symbols.areClients($0) }.map(machine)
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
