package import LoggedErrors
package import TraceEvents

/// What the logs show about the servers' processes, whichever of their groups a line is about.
package struct HostEvidence {
  /// The last line of each server.
  private(set) var lastLines: [ServerID: Stamp] = [:]
  /// The failed connections that processes report outside of any group, by the peer.
  private(set) var linkFailures: [ServerID: [(reporter: ServerID, failure: Sign)]] = [:]
  /// The servers that have lines outside of any group.
  private(set) var hosts: Set<ServerID> = []

  /// The lines that show a working connection, by the peer.
  let connections: [ServerID: [(reporter: ServerID, stamp: Stamp)]]

  /// The ends of each server's processes that systemd or the kernel logged, in order.
  private(set) var exits: [ServerID: [ProcessExit]] = [:]

  package init(
    _ tracks: [ServerTrack], connections: [ServerID: [(reporter: ServerID, stamp: Stamp)]],
    exits: [ProcessExit] = [], _ symbols: TraceSymbols
  ) {
    self.connections = connections
    var writers: [FileID: Set<ServerID>] = [:]
    for track in tracks where !exits.isEmpty {
      writers[track.file, default: []].insert(symbols.canonical(track.server))
    }
    for exit in exits {
      let only = writers[exit.position.file]?.sole
      guard let server = exit.server.map(symbols.canonical) ?? only else { continue }
      self.exits[server, default: []].append(exit.relocated(LineNumbers(symbols: symbols).turned))
    }
    for track in tracks where !track.isFromDisk {
      guard let line = track.lastLine else { continue }
      let server = symbols.canonical(track.server)
      if lastLines[server].map({ $0.isBefore(line) }) ?? true { lastLines[server] = line }
    }
    let outside = tracks.filter { $0.group == TraceSymbols.defaultGroup && !$0.showsRaft }
    hosts = Set(outside.map { symbols.canonical($0.server) })
    let owners = Self.owners(ofHostsAmong: hosts, symbols)
    for track in outside {
      for var failure in track.signs.linkFailures {
        guard let peer = failure.peer.map({ owners[symbols[$0]] ?? symbols.canonical($0) }) else { continue }
        failure.peer = peer
        linkFailures[peer, default: []].append((symbols.canonical(track.server), failure))
      }
    }
  }

  /// The server of each host that has only one, because some programs name a peer's host without its port.
  private static func owners(ofHostsAmong servers: Set<ServerID>, _ symbols: TraceSymbols) -> [String:
    ServerID]
  {
    var claims: [String: Set<ServerID>] = [:]
    for server in servers {
      for name in symbols.everyName(of: server) {
        if let colon = name.lastIndex(of: ":") { claims[String(name[..<colon]), default: []].insert(server) }
      }
    }
    return claims.compactMapValues(\.sole)
  }
}

extension Stamp {
  /// Whether this line precedes another one of the same server: by its timestamp, or else by its place in the same file.
  func isBefore(_ other: Stamp) -> Bool {
    if let time = time.value, let later = other.time.value, time != later { return time < later }
    return isAbove(other)
  }
}

extension TraceSymbols {
  /// The IDs, addresses and names under which lines mention a server.
  package func everyName(of server: ServerID) -> [String] {
    ([server] + namesakes(of: server)).flatMap(allNames).filter { !$0.hasPrefix("file:") }.uniqued
  }
}
