import TraceFormat

/// The names by which operators know their servers: a host or file name before an address, and an address before an ID.
///
/// The members that follow each other on one machine have one name. A bare number becomes "server 4". JSON reports keep the trace's own names.
struct FamiliarNames {
  /// A log's name replaces an ID or an address only if it has at most this length, or is no longer than that.
  private static let logNameMaximum = 24

  private let names: [String]

  init(_ symbols: TraceSymbols) {
    // A server with a log keeps its name if other lines only mention that word.
    let writers = Set(symbols.logOwners.writers.map(symbols.canonical))
    let mentions = Set(
      symbols.servers.filter {
        !writers.isEmpty && !writers.contains(symbols.canonical($0)) && symbols.displayName($0) == symbols[$0]
          && !Self.isID(symbols[$0])
      })
    let own = UniqueNames(symbols, yielding: mentions)
    let successors = Self.successors(symbols)
    func machine(_ server: ServerID) -> ServerID {
      successors[symbols.canonical(server)] ?? symbols.canonical(server)
    }
    let logs = symbols.logOwners.names(symbols, machine: machine)
    // Beside a server that is called db-1, db-0.internal:8201 is db-0.
    let series = Set(symbols.servers.compactMap { Self.series(of: own[$0][...]) })
    let wanted = symbols.servers.map { member -> String in
      let server = successors[symbols.canonical(member)] ?? member
      let name = own[server]
      let known = symbols.canonical(server)
      let label = name.prefix { $0 != "." }
      if name.dropFirst(label.count).contains(":"), Self.series(of: label).map(series.contains) == true {
        return String(label)
      }
      guard Self.isID(name) || Self.hasNumericAddress(name) else { return name }
      // A host keeps its name when it joins the cluster again under another ID.
      if !successors.isEmpty || !symbols.lifetimeNames.numbers.isEmpty,
        let host = symbols.declaredDisplayName(server).map({ symbols[$0] }), host != name
      {
        return host
      }
      // A file such as 3.ndjson only repeats the ID.
      if let log = logs[known], log.count <= max(name.count, Self.logNameMaximum), !Self.isID(log),
        !log.hasPrefix(name + ".")
      {
        return log
      }
      let aliases = ([known] + symbols.namesakes(of: known)).flatMap(symbols.allNames)
      return Self.isID(name) && name.count > 8
        ? aliases.first { !Self.isID($0) && $0.contains(":") && !$0.hasPrefix(FileServers.prefix) } ?? name
        : name
    }
    var claims: [String: Set<ServerID>] = [:]
    // Servers named only after a file claim no name, so an identified server can use the file's name.
    for (server, name) in zip(symbols.servers, wanted)
    where !symbols.isNamedByFile(server) && !mentions.contains(server) {
      for claimed in [name, own[server]] { claims[claimed, default: []].insert(machine(server)) }
    }
    names = zip(symbols.servers, wanted).map { server, wanted in
      let name = claims[wanted]?.count == 1 ? wanted : own[server]
      if name.hasPrefix(FileServers.prefix), symbols.isNamedByFile(server) {
        return "the server of \(name.dropFirst(FileServers.prefix.count))"
      }
      let isNumber = !name.isEmpty && name.count < 4 && name.allSatisfy { $0.isASCII && $0.isNumber }
      return isNumber && claims["server \(name)"] == nil ? "server \(name)" : name
    }
  }

  subscript(server: ServerID) -> String { names[Int(server.rawValue)] }

  /// For each member whose ID was given up, the member that runs on its machine now; by canonical server.
  private static func successors(_ symbols: TraceSymbols) -> [ServerID: ServerID] {
    var successors = symbols.logOwners.successors(symbols).filter { isID(symbols[$0.key]) }
    successors.merge(symbols.lifetimeNames.strays) { $1 }
    let former = symbols.lifetimeNames.formerServers
    for server in former {
      guard let host = symbols.declaredDisplayName(server) else { continue }
      let namesakes = symbols.servers.map(symbols.canonical).filter {
        symbols.declaredDisplayName($0) == host
      }
      let latest = namesakes.last { !former.contains($0) } ?? namesakes.last
      if latest != server { successors[server] = latest }
    }
    return successors
  }

  /// The name without the number that it ends with; nil unless it has both parts.
  private static func series(of name: Substring) -> Substring? {
    name.last?.isNumber == true ? name.lastIndex { !$0.isNumber }.map { name[...$0] } : nil
  }

  /// Whether a name is a number, a hexadecimal ID or a UUID.
  private static func isID(_ name: String) -> Bool {
    name.allSatisfy(\.isNumber) || name.count >= 4 && name.allSatisfy { $0.isHexDigit || $0 == "-" }
  }

  /// Whether a name contains an IPv4 address, as `10.0.0.1:7000` and `rabbit@10.0.0.1` do.
  private static func hasNumericAddress(_ name: String) -> Bool {
    name.split { !$0.isNumber && $0 != "." }.contains { $0.split(separator: ".").count == 4 }
  }
}
