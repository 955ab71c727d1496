/// The first few servers of a trace, which can be looked up by name faster than in `TraceSymbols`.
struct KnownServers {
  private static var maximum: Int { 16 }

  private var names: [String] = []
  private(set) var numbers = KeyNumbers([])
  /// Indexed by the numbers in `numbers`.
  private(set) var servers: [ServerID] = []

  func hasCapacity(for server: ServerID) -> Bool { servers.count < Self.maximum && !servers.contains(server) }

  /// Adds a server whose name needs no escapes.
  mutating func add(_ server: ServerID, named name: String) {
    names.append(name)
    servers.append(server)
    numbers = KeyNumbers(names)
  }
}
