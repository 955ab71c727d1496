import TraceCore

/// Finds the servers that the words of an error name, and compares their addresses.
struct PeerDirectory {
  /// An error with one of these words is about the cluster, even if it names no known server.
  private static let clusterWords = [
    "raft", "peer", "vote", "append", "heartbeat", "route", "member", "quorum", "leader", "join", "cluster",
    "controller", "node", "keeper", "dqlite", "rejected connection", "replica", "store", "prober",
  ]

  private let symbols: TraceSymbols
  /// The server for each name and each host; the value is nil for a host that several servers share.
  private var servers: [String: ServerID?] = [:]
  private var serversOfFiles: [String: [ServerID]] = [:]
  /// For a peer that is not a known server: the address that stands for each of its IDs and hosts.
  private var strangers: [String: String] = [:]
  private var hasRemoteAddress = false

  /// A directory without servers, for a group without errors.
  init(_ symbols: TraceSymbols) { self.symbols = symbols }

  init(_ group: GroupRecord, _ errors: [ErrorGroup]) {
    let files = group.servers.flatMap { record in record.files.map { ($0, record.server) } }
    self.init(group.participants, files: files, errors, group.symbols)
  }

  /// A directory of the servers that have lines in any group.
  init(_ tracks: [ServerTrack], _ errors: [ErrorGroup], _ symbols: TraceSymbols) {
    let writers = tracks.map { symbols.canonical($0.server) }
    self.init(writers.uniqued, files: Array(zip(tracks.map(\.file), writers)), errors, symbols)
  }

  private init(
    _ members: [ServerID], files: [(FileID, ServerID)], _ errors: [ErrorGroup], _ symbols: TraceSymbols
  ) {
    self.symbols = symbols
    var hosts: [String: Set<ServerID>] = [:]
    for server in members {
      // A file's name counts only if another log calls a peer exactly so.
      let isCalled =
        symbols.isNamedByFile(server)
        && errors.contains {
          $0.address == symbols.displayName(server) && $0.server.map(symbols.canonical) != server
        }
      let display = symbols.isNamedByFile(server) && !isCalled ? [] : [symbols.displayName(server)]
      for name in symbols.everyName(of: server) + display {
        servers[name] = server
        hosts[Self.host(of: name), default: []].insert(server)
        if Self.isIP(Self.host(of: name)), !Self.isLoopback(name) { hasRemoteAddress = true }
      }
    }
    for (file, server) in files where serversOfFiles[symbols[file]]?.contains(server) != true {
      serversOfFiles[symbols[file], default: []].append(server)
    }
    // A line that names one peer and one address shows the peer's address.
    for error in errors {
      guard let address = error.address,
        case let named = named(in: error, besides: reporter(of: error).server),
        named.count == 1, error.match?.cause.effect.isAboutLink == true
      else { continue }
      hosts[Self.host(of: address), default: []].insert(named[0])
    }
    for (host, owners) in hosts where servers[host] == nil {
      servers[host] = owners.count == 1 ? owners.first : .some(nil)
    }
    joinStrangers(errors.filter { $0.match?.cause.effect.isAboutLink == true })
  }

  /// Gives one name to a peer that some lines call by its ID, and others by its address with or without a port.
  private mutating func joinStrangers(_ errors: [ErrorGroup]) {
    let addresses = errors.compactMap(\.address)
    for address in addresses.filter({ $0.contains(":") }) + addresses where !Self.isOwnHost(address) {
      if strangers[Self.host(of: address)] == nil { strangers[Self.host(of: address)] = address }
    }
    let identities = Set(addresses.filter { $0.count >= 14 && !$0.contains(".") && !$0.contains(":") })
    for error in errors {
      guard let address = error.address, !identities.contains(address),
        case let named = error.names.filter(identities.contains),
        named.count == 1
      else { continue }
      strangers[named[0]] = strangers[Self.host(of: address)] ?? address
    }
  }

  /// The servers whose lines a file holds.
  func writers(of file: FileID) -> [ServerID] { serversOfFiles[symbols[file]] ?? [] }

  func reporter(of error: ErrorGroup) -> Party {
    if let server = error.server.map(symbols.canonical) { return .server(server) }
    let file = error.first.position.file
    let owners = writers(of: file)
    return owners.count == 1 ? .server(owners[0]) : .file(file)
  }

  /// The other server that an error is about.
  func peer(of error: ErrorGroup) -> Party? {
    let own = reporter(of: error).server
    let byAddress = error.address.flatMap(server(named:))
    if let server = byAddress == own
      ? named(in: error, besides: own).first : byAddress ?? named(in: error, besides: own).first
    {
      return .server(server)
    }
    return byAddress == nil ? error.address.map { .address(strangers[Self.host(of: $0)] ?? $0) } : nil
  }

  /// The first server that an error names, which may be its reporter, or an Erlang node that is not known otherwise.
  func firstServer(in error: ErrorGroup) -> Party? {
    named(in: error, besides: nil).first.map(Party.server)
      ?? error.names.first { $0.contains("@") }.map(Party.address)
  }

  func isWithinCluster(_ error: ErrorGroup, peer: Party?) -> Bool {
    let text = error.text.lowercased()
    if text.contains("client endpoint") { return false }
    if peer?.server != nil { return true }
    return Self.clusterWords.contains(where: text.contains)
  }

  /// Whether an address leads to the reporter's own host, although other servers have addresses that do not.
  func isMisplacedLoopback(_ address: String) -> Bool { hasRemoteAddress && Self.isLoopback(address) }

  private func named(in error: ErrorGroup, besides own: ServerID?) -> [ServerID] {
    error.names.compactMap(server(named:)).filter { $0 != own }.uniqued
  }

  private func server(named name: String) -> ServerID? {
    servers[name] ?? servers[Self.host(of: name)] ?? nil
  }

  /// The host of `https://host:2380` or `rabbit@host`.
  static func host(of name: String) -> String {
    let rest = name.split { $0 == "/" || $0 == "@" }.last ?? ""
    return String(rest.prefix { $0 != ":" })
  }

  static func isIP(_ host: String) -> Bool {
    host.split(separator: ".").count == 4 && host.allSatisfy { $0.isNumber || $0 == "." }
  }

  /// Whether several servers may share the address's host, and differ only in their ports.
  private static func isOwnHost(_ name: String) -> Bool {
    ["localhost", "127.0.0.1"].contains(host(of: name))
  }

  private static func isLoopback(_ name: String) -> Bool {
    let host = host(of: name)
    return host == "localhost" || host.hasPrefix("127.") && isIP(host)
  }
}
