/// Assigns a slot, which is a dense number, to each history: the lines of one server in one group and file.
///
/// Lines of one server in two files are not ordered, so each file has a history of its own.
struct ServerSlots {
  typealias Key = HistoryKey

  private let symbols: TraceSymbols
  private var slots: [Key: Int] = [:]
  private var latest: (key: Key, slot: Int)?
  private var groups: Set<GroupID> = []

  init(symbols: TraceSymbols) { self.symbols = symbols }

  var groupCount: Int { groups.count }

  /// The servers, each under one name, ordered by display name so that the order of the files does not matter.
  var servers: [ServerID] { ordered(Set(slots.keys.map { symbols.canonical($0.server) })) }

  /// The servers whose lines are in several files.
  var serversInSeveralFiles: [ServerID] { ordered(serversInSeveral { symbols[$0] }) }

  /// The servers whose lines are in one file, but in parts without a known order.
  var serversInParts: [ServerID] {
    ordered(serversInSeveral { $0 }.subtracting(serversInSeveral { symbols[$0] }))
  }

  /// The histories of one input, in a fixed order.
  func keys(ofInput input: Int) -> [Key] {
    slots.keys.filter { $0.input == input }.sorted {
      ($0.group, $0.server, $0.file) < ($1.group, $1.server, $1.file)
    }
  }

  /// The slot of an event's server; nil if it has none yet.
  func knownSlot(of event: TraceEvent, input: Int) -> Int? {
    slots[Key(event, input: input)]
  }

  mutating func slot(of event: TraceEvent, input: Int) -> Int {
    let key = Key(event, input: input)
    if let latest, latest.key == key { return latest.slot }
    if let slot = slots[key], groups.contains(event.group) {
      latest = (key, slot)
      return slot
    }
    let slot = slots[key] ?? slotOfNamesake(key) ?? slots.count
    slots[key] = slot
    // A line that only names the process does not show that its group exists.
    if event.name == .serverNamed { return slot }
    groups.insert(event.group)
    latest = (key, slot)
    return slot
  }

  /// The slot of a server that was known by another name before a line identified it.
  private func slotOfNamesake(_ key: Key) -> Int? {
    for other in symbols.namesakes(of: key.server) {
      var known = key
      known.server = other
      if let slot = slots[known] { return slot }
    }
    return nil
  }

  private func serversInSeveral<Part: Hashable>(_ part: (FileID) -> Part) -> Set<ServerID> {
    var parts: [ServerID: Set<Part>] = [:]
    for key in slots.keys { parts[symbols.canonical(key.server), default: []].insert(part(key.file)) }
    return Set(parts.filter { $0.value.count > 1 }.keys)
  }

  private func ordered(_ servers: Set<ServerID>) -> [ServerID] {
    servers.sorted { symbols.sortingName($0) < symbols.sortingName($1) }
  }
}

extension TraceSymbols {
  /// What servers are sorted by in a report.
  func sortingName(_ server: ServerID) -> (String, String) { (displayName(server), self[server]) }
}
