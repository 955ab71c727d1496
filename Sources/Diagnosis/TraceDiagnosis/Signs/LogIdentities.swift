package import LoggedErrors
package import TraceEvents
package import TraceHistory

/// Finds the servers of the logs that never name their own, because they begin after its start.
///
/// Other logs know such a server by its ID or address. This runs after the check, so no verdict rests on it.
package struct LogIdentities {
  /// The lines of one server.
  private struct Log {
    let server: ServerID
    var tracks: [ServerTrack] = []
    var files: [FileErrors] = []

    var failures: [Sign] { tracks.flatMap(\.signs.linkFailures) }
    var errors: [ErrorGroup] { files.flatMap(\.groups) }
    var lastTime: WallTime? { files.compactMap { $0.last?.time }.max() }

    /// The times at which its processes ended.
    var exits: [WallTime] {
      let stops = tracks.flatMap(\.milestones).filter {
        switch $0.kind {
        case .stop, .crash: true
        default: false
        }
      }
      let panics = tracks.flatMap(\.signs.all).filter { $0.trouble == .panic }
      return (stops.map(\.stamp) + panics.map(\.first)).compactMap(\.time.value)
        + files.flatMap(\.exits).map(\.latestTime)
    }
  }

  /// A server that others fail to reach, and that has no log under that name.
  private struct Peer {
    let server: ServerID
    let hosts: Set<String>
    let failures: [Sign]
    /// The servers whose logs mention it, none of which it can be.
    let reporters: Set<ServerID>
  }

  private let symbols: TraceSymbols
  private var logs: [Log] = []
  private var peers: [Peer] = []
  /// The servers whose logs were found by a guess.
  package private(set) var presumed: Set<ServerID> = []
  package private(set) var addressChanges: [AddressChange] = []
  /// A track for each identified log that has no events.
  package private(set) var addedTracks: [ServerTrack] = []

  /// Unites the server of each such log with the peer that it is.
  package init(
    _ tracks: [ServerTrack], _ files: [FileID: FileErrors], _ lifetimes: ClusterLifetimes, hasGuesses: Bool,
    _ symbols: TraceSymbols
  ) {
    self.symbols = symbols
    guard !files.isEmpty, files.count <= Thresholds.clockServers, lifetimes.later.isEmpty,
      !hasGuesses
    else { return }
    let byPath = Dictionary(grouping: tracks) { symbols[$0.file] }
    for (file, errors) in files.sorted(by: { $0.key < $1.key })
    where (files.count > 1 || errors.host != nil) && !symbols.filesOfSeveralSources.contains(file) {
      joinAcrossRestart(byPath[symbols[file], default: []], errors)
    }
    let machines = files.keys.sorted().filter { !symbols.filesOfSeveralSources.contains($0) }
    addressChanges = AddressChanges(machines.compactMap { byPath[symbols[$0]] }, symbols).all
    matchFailedPeers(tracks, byPath, files)
    joinLeaders(tracks, byPath, files)
    presumed = Set(presumed.map(symbols.canonical))
  }

  /// Whether a server has only the name of its file, and no guess has named it.
  private func isUnidentified(_ server: ServerID) -> Bool {
    symbols.isNamedByFile(server) && !symbols.isNamedByGuess(server)
  }

  /// A leader that other logs call exactly like a log's host or file is the server of that log.
  private func joinLeaders(
    _ tracks: [ServerTrack], _ byPath: [String: [ServerTrack]], _ files: [FileID: FileErrors]
  ) {
    func leaders(_ tracks: [ServerTrack]) -> Set<ServerID> {
      Set(tracks.flatMap { $0.segments.compactMap(\.leader) }.map(symbols.canonical))
    }
    let writers = (tracks + addedTracks).map { symbols.canonical($0.server) }
    for leader in leaders(tracks).subtracting(writers).sorted()
    where symbols[leader].contains(where: \.isLetter) {
      let namesakes = files.filter { file, errors in
        let stem = symbols[file].split(separator: "/").last?.prefix { $0 != "." }
        return errors.host == symbols[leader] || stem == symbols[leader][...]
      }
      let own = namesakes.keys.flatMap { byPath[symbols[$0], default: []] }
      let servers = own.map { symbols.canonical($0.server) }.uniqued
      guard servers.count == 1, !leaders(own).contains(leader) else { continue }
      // A start gives the server's name, unless the log begins in the middle of it.
      let hasOtherName =
        own.flatMap(\.milestones).contains(where: \.isStart)
        && !symbols[servers[0]].hasPrefix(FileServers.prefix)
      guard !hasOtherName else { continue }
      symbols.unite(servers[0], leader)
    }
  }

  private mutating func matchFailedPeers(
    _ tracks: [ServerTrack], _ byPath: [String: [ServerTrack]], _ files: [FileID: FileErrors]
  ) {
    guard tracks.contains(where: { !$0.signs.linkFailures.isEmpty }) else { return }
    findLogs(tracks, byPath, files)
    guard logs.contains(where: { symbols.isNamedByFile($0.server) }) else { return }
    findPeers()
    match(isGuess: false, by: sharesHost)
    match(isGuess: true, by: endsWithConnections)
    match(isGuess: true, by: isOnlyOneLeft)
  }

  /// The lines before a log's first start are those of the server that then starts with stored state.
  private func joinAcrossRestart(_ tracks: [ServerTrack], _ errors: FileErrors) {
    let servers = tracks.map { symbols.canonical($0.server) }.uniqued
    guard servers.count == 2, isUnidentified(servers[0]),
      !symbols.isNamedByFile(servers[1]),
      !errors.groups.contains(where: { $0.match?.cause.effect == .empty }),
      let named = tracks.first(where: { symbols.canonical($0.server) == servers[1] }),
      case .start(let state)? = named.milestones.first(where: \.isStart)?.kind,
      state.currentTerm != .known(.zero), state.lastLogIndex != .known(.zero),
      let start = named.first?.time.value,
      (tracks[0].last?.time.value ?? errors.first?.time).isAtOrBefore(start)
    else { return }
    symbols.unite(servers[0], servers[1])
  }

  private mutating func findLogs(
    _ tracks: [ServerTrack], _ byPath: [String: [ServerTrack]], _ files: [FileID: FileErrors]
  ) {
    var found: [ServerID: Log] = [:]
    for track in tracks {
      let server = symbols.canonical(track.server)
      found[server, default: Log(server: server)].tracks.append(track)
    }
    let names = ServerAliases(symbols: symbols)
    for file in files.keys { names.addFile(symbols[file]) }
    for (_, errors) in files.sorted(by: { $0.key < $1.key }) {
      guard let file = errors.mainLog ?? errors.first?.position.file,
        !symbols.filesOfSeveralSources.contains(file)
      else {
        continue
      }
      let writers = byPath[symbols[file]]?.map(\.server) ?? [names.serverOfFile(symbols[file])]
      guard case let servers = writers.map(symbols.canonical).uniqued, servers.count == 1 else { continue }
      found[servers[0], default: Log(server: servers[0])].files.append(errors)
    }
    logs = found.values.sorted { $0.server < $1.server }
  }

  private mutating func findPeers() {
    let symbols = symbols
    let failures = Dictionary(grouping: logs.flatMap(\.failures)) { $0.peer.map(symbols.canonical) }
    let mentions = logs.map { log in
      let named = log.tracks.flatMap { $0.signs.all.compactMap(\.peer) }
      return Set(named.map(symbols.canonical))
    }
    let strangers = Set(failures.keys.compactMap { $0 }).subtracting(logs.map(\.server)).sorted()
    guard strangers.count <= Thresholds.clockServers else { return }
    let errors = logs.flatMap(\.errors)
    peers = strangers.map { server in
      Peer(
        server: server, hosts: Set(PeerDirectory.hosts(of: server, in: errors, symbols)),
        failures: failures[server, default: []],
        reporters: Set(zip(logs, mentions).filter { $0.1.contains(server) }.map(\.0.server)))
    }
  }

  /// Unites a log and a peer if each fits only the other.
  private mutating func match(isGuess: Bool, by fits: (Log, Peer) -> Bool) {
    let pairs = logs.flatMap { log in
      peers.filter { !$0.reporters.contains(log.server) && fits(log, $0) }.map { (log: log, peer: $0) }
    }
    for (log, peer) in pairs where isUnidentified(log.server) {
      guard pairs.count(where: { $0.log.server == log.server || $0.peer.server == peer.server }) == 1 else {
        continue
      }
      if log.tracks.isEmpty, let last = log.files.last?.last?.position, let time = last.time,
        let other = logs.first(where: { peer.reporters.contains($0.server) })?.tracks.first
      {
        var track = ServerTrack(
          group: other.group, server: log.server, file: last.file, dialect: other.dialect, symbols: symbols)
        track.noteLastLine(Stamp(position: LineNumbers(symbols: symbols).turned(last), time: .known(time)))
        addedTracks.append(track)
      }
      let name = symbols.name(symbols.displayName(log.server))
      symbols.unite(log.server, peer.server)
      symbols.offerDisplayName(name, of: peer.server)
      if isGuess { presumed.insert(peer.server) }
      peers.removeAll { $0.server == peer.server }
    }
  }

  /// Whether the peer's address has the log's host, by the name of its file or source, or the local end of a connection.
  private func sharesHost(_ log: Log, _ peer: Peer) -> Bool {
    let localEnds = log.errors.compactMap { error in
      error.text.firstRange(of: "->").flatMap { error.text[..<$0.lowerBound].split(separator: " ").last }
    }
    let names =
      [symbols.displayName(log.server)] + log.files.compactMap(\.host)
      + localEnds.map { PeerDirectory.host(of: String($0)) }
    // The same host may run a reporter, and then further servers.
    let isShared = peer.reporters.flatMap(symbols.everyName).map(PeerDirectory.host).contains(
      where: peer.hosts.contains)
    return !isShared
      && peer.hosts.contains { host in
        names.contains(host)
          || names.contains(
            PeerDirectory.isIP(host)
              ? "ip-" + host.replacing(".", with: "-") : String(host.prefix { $0 != "." }))
      }
  }

  /// Whether a process of the log ended just when others lost their connections to the peer.
  private func endsWithConnections(_ log: Log, _ peer: Peer) -> Bool {
    let losses = peer.failures.filter { $0.symptom == .closed }.compactMap(\.first.time.value)
    let exits = log.exits.sorted()
    return losses.contains { loss in
      exits[exits.partitioningIndex { $0 >= loss - Thresholds.reaction }...].first.isAtOrBefore(
        loss + Thresholds.reaction)
    }
  }

  /// Whether all other logs miss the peer, and this one neither ends before they begin nor goes on as if nothing had happened.
  private func isOnlyOneLeft(_ log: Log, _ peer: Peer) -> Bool {
    let others = logs.filter { $0.server != log.server }
    guard peer.reporters.count > 1, others.allSatisfy({ peer.reporters.contains($0.server) }),
      let last = log.lastTime,
      others.flatMap(\.files).contains(where: { ($0.first?.time).isAtOrBefore(last) })
    else { return false }
    let refusals = peer.failures.filter { $0.symptom == .refused }
    return !log.exits.isEmpty
      || refusals.allSatisfy { $0.first.time.value.isAtOrAfter(last - Thresholds.reaction) }
  }
}
