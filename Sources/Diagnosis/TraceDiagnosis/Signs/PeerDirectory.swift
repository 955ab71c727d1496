import LoggedErrors
import TraceEvents
import TraceHistory
import TraceIO

/// Finds the servers that the words of an error name, and compares their addresses.
struct PeerDirectory {
  /// An error with one of these words is about the cluster, even if it names no known server.
  private static let clusterWords = [
    "raft", "peer", "vote", "append", "heartbeat", "route", "member", "quorum", "leader", "join", "cluster",
    "controller", "node", "keeper", "dqlite", "replica", "store", "prober",
  ]

  private let symbols: TraceSymbols
  /// The server for each name and each host; the value is nil for a host that several servers share.
  private var servers: [String: ServerID?] = [:]
  private var serversOfFiles: [String: [ServerID]] = [:]
  /// For a peer that is not a known server: the address that stands for each of its IDs and hosts.
  private var strangers: [String: String] = [:]
  /// For each side log, the main log of its server.
  private var mainLogs: [FileID: FileID] = [:]
  private var hasRemoteAddress = false
  /// The usual ports of the programs' peers, and those of the members and of the errors about the cluster.
  private var peerPorts: Set<String> = []

  /// A directory without servers, for a group without errors.
  init(_ symbols: TraceSymbols) { self.symbols = symbols }

  init(_ group: GroupRecord, _ logs: [FileErrors]) {
    let files = group.servers.flatMap { record in record.files.map { ($0, record.server) } }
    let formerLeaders = group.servers.flatMap {
      $0.signs.filter { $0.trouble == .leaderLost }.compactMap(\.peer)
    }
    self.init((group.participants + formerLeaders).uniqued, files: files, logs, group.symbols)
  }

  /// A directory of the servers that have lines in any group.
  init(_ tracks: [ServerTrack], _ logs: [FileErrors], _ symbols: TraceSymbols) {
    let writers = tracks.map { symbols.canonical($0.server) }
    self.init(writers.uniqued, files: Array(zip(tracks.map(\.file), writers)), logs, symbols)
  }

  private init(
    _ members: [ServerID], files: [(FileID, ServerID)], _ logs: [FileErrors], _ symbols: TraceSymbols
  ) {
    self.symbols = symbols
    for log in logs {
      if let file = log.first?.position.file { mainLogs[file] = log.mainLog }
    }
    let errors = logs.flatMap(\.groups)
    let programs = logs.compactMap(\.program)
    let addresses =
      members.flatMap(symbols.everyName) + errors.filter(Self.isAboutCluster).compactMap(\.address)
    peerPorts = Set(
      addresses.compactMap(Self.port) + programs.flatMap(\.peerPorts))
    var hosts: [String: Set<ServerID>] = [:]
    for server in members {
      for name in Self.names(of: server, in: errors, symbols) {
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
        let peer = named(in: error, besides: reporter(of: error).server).sole, error.showsLinkError
      else { continue }
      hosts[Self.host(of: address), default: []].insert(peer)
    }
    for (host, owners) in hosts where servers[host] == nil { servers[host] = .some(owners.sole) }
    let connections = errors.filter { $0.match?.cause.effect == .connected }
    joinStrangers(errors.filter { $0.showsLinkError && !isAboutOtherService($0) }, connections: connections)
  }

  /// The names by which errors may call a server; a file's name counts only if another log calls a peer exactly so.
  private static func names(of server: ServerID, in errors: [ErrorGroup], _ symbols: TraceSymbols) -> [String]
  {
    let names = symbols.everyName(of: server)
    let display = symbols.displayName(server)
    guard symbols.isNamedByFile(server) else { return names + [display] }
    let isCalled = errors.contains { $0.address == display && $0.server.map(symbols.canonical) != server }
    return isCalled ? names + [display] : names
  }

  /// Gives one name to a peer that some lines call by its ID, and others by its address with or without a port.
  private mutating func joinStrangers(_ errors: [ErrorGroup], connections: [ErrorGroup]) {
    let addresses = errors.compactMap(\.address)
    for address in addresses.filter({ $0.contains(":") }) + addresses where !Self.isOwnHost(address) {
      if strangers[Self.host(of: address)] == nil { strangers[Self.host(of: address)] = address }
    }
    let identities = Set((addresses + connections.compactMap(\.address)).filter(Self.isBareID))
    for error in errors {
      // The lines that lack a peer's address call it by its ID, and a short one with a noun, as in "peer 2".
      let own = identities.filter { error.names.contains(String($0.split(separator: " ").last ?? "")) }
      guard let address = error.address, !identities.contains(address), let identity = Array(own).sole
      else { continue }
      strangers[identity] = strangers[Self.host(of: address), default: address]
    }
  }

  /// The servers whose lines a file holds.
  func writers(of file: FileID) -> [ServerID] {
    serversOfFiles[symbols[file]] ?? serversOfFiles[symbols[mainLog(of: file)], default: []]
  }

  /// The file by which the server of a log is known, if no line names it.
  func mainLog(of file: FileID) -> FileID { mainLogs[file] ?? file }

  func reporter(of error: ErrorGroup) -> Party {
    if let server = error.server.map(symbols.canonical) { return .server(server) }
    let file = error.first.position.file
    return writers(of: file).sole.map(Party.server) ?? .file(mainLog(of: file))
  }

  /// The other server that an error is about.
  func peer(of error: ErrorGroup) -> Party? {
    if isAboutOtherService(error) { return error.address.map(Party.address) }
    let own = reporter(of: error).server
    let byAddress = error.address.flatMap(server(named:))
    if let byAddress, byAddress != own { return .server(byAddress) }
    if let server = named(in: error, besides: own).first { return .server(server) }
    guard byAddress == nil, let address = error.address else { return nil }
    return .address(strangers[Self.host(of: address), default: address])
  }

  /// The first server that an error names, which may be its reporter, or an Erlang node that is not known otherwise.
  func firstServer(in error: ErrorGroup) -> Party? {
    named(in: error, besides: nil).first.map(Party.server)
      ?? error.names.first { $0.contains("@") }.map(Party.address)
  }

  /// Whether something shows that a link's other end is a peer: its name, its port, or the words of the error.
  func isWithinCluster(_ error: ErrorGroup, peer: Party?) -> Bool {
    if peer?.server != nil { return true }
    let target = error.address.flatMap { servers[$0] ?? nil }
    let isOwnAddress = target != nil && target == reporter(of: error).server
    if isOwnAddress, error.showsNetworkFailure { return false }
    if Self.isAboutCluster(error) { return true }
    guard error.showsNetworkFailure, let port = error.address.flatMap(Self.port) else { return false }
    return peerPorts.contains(port)
  }

  private static func isAboutCluster(_ error: ErrorGroup) -> Bool {
    // The operating system's "reset by peer" is about any connection.
    let lowercased = error.text.lowercased()
    let text = lowercased.includes("by peer") ? lowercased.replacing("by peer", with: "") : lowercased
    return clusterWords.contains(where: text.includes)
  }

  /// Whether an attempt to connect failed at a port that no peer uses, even if a server runs on that host.
  private func isAboutOtherService(_ error: ErrorGroup) -> Bool {
    guard let effect = error.match?.cause.effect, [.refused, .silent].contains(effect),
      let port = error.address.flatMap(Self.port)
    else { return false }
    return !peerPorts.contains(port) && !error.names.contains { servers[$0] != nil }
  }

  /// The hosts of a server's addresses, and of those in the errors of other servers that name it.
  static func hosts(of server: ServerID, in errors: [ErrorGroup], _ symbols: TraceSymbols) -> [String] {
    let names = symbols.everyName(of: server)
    let naming = errors.filter {
      $0.showsNetworkFailure && $0.server.map(symbols.canonical) != server
        && $0.names.contains(where: names.contains)
    }
    return (names + naming.compactMap(\.address)).compactMap(remoteHost).uniqued
  }

  /// The host of `host:port`; nil for another name, and if only the port tells servers apart.
  static func remoteHost(of address: String) -> String? {
    guard port(of: address) != nil, !isOwnHost(address) else { return nil }
    return host(of: address)
  }

  private static func port(of address: String) -> String? {
    guard let parts = address.split(separator: "/").last?.split(separator: ":"), parts.count == 2,
      UInt16(parts[1]) != nil
    else { return nil }
    return String(parts[1])
  }

  /// Whether an address leads to the reporter's own host, although other servers have addresses that do not.
  func isMisplacedLoopback(_ address: String) -> Bool { hasRemoteAddress && Self.isLoopback(address) }

  private func named(in error: ErrorGroup, besides own: ServerID?) -> [ServerID] {
    error.names.compactMap(server(named:)).filter { $0 != own }.uniqued
  }

  func server(named name: String) -> ServerID? {
    servers[name] ?? servers[Self.host(of: name)] ?? nil
  }

  /// The host of `https://host:2380` or `rabbit@host`.
  static func host(of name: String) -> String {
    let rest = Array(name.utf8).split { $0.isOne(of: "/@") }.last ?? []
    return String(decoding: rest.prefix { !$0.is(":") }, as: UTF8.self)
  }

  /// Whether an address has neither a domain nor a port, so that it may be a peer's ID.
  static func isBareID(_ address: String) -> Bool { !address.contains(".") && !address.contains(":") }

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

extension ErrorGroup {
  fileprivate var showsLinkError: Bool { match?.cause.effect.isAboutLink == true }
  fileprivate var showsNetworkFailure: Bool { match?.cause.effect.isNetworkFailure == true }
}
