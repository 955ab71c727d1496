/// The first servers of a trace by their names, which are found faster than in `TraceSymbols`.
struct KnownServers {
  private static var maximum: Int { 16 }

  private var names: [String] = []
  private(set) var numbers = KeyNumbers([])
  /// By the numbers of their names.
  private(set) var servers: [ServerID] = []

  func hasRoom(for server: ServerID) -> Bool { servers.count < Self.maximum && !servers.contains(server) }

  /// Adds a server whose name needs no escapes.
  mutating func add(_ server: ServerID, named name: String) {
    names.append(name)
    servers.append(server)
    numbers = KeyNumbers(names)
  }
}
