import TraceEvents

/// The state of one server that is needed to interpret its next line.
struct CCFServerView {
  /// False until a line of the server was read.
  var isKnown = false
  var role: Observed<Role> = .unknown
  /// The last log index, including the effect of the latest line.
  var last: Observed<LogIndex> = .unknown
  var terms = CCFEntryTerms()
  /// The configurations in force, oldest first.
  var configurations: [CCFConfiguration] = []
  /// The entry that the server's last line appended.
  var appended: LogIndex?
  /// The latest request, whose entries are the ones being appended.
  var request: CCFPacket?

  mutating func append(_ entries: [LogEntry]) {
    for entry in entries {
      terms.append(entry.term, at: entry.index)
      last = .known(entry.index)
    }
  }

  /// Drops the entries after an index and their configurations; returns whether the configurations in force changed.
  mutating func truncate(after index: LogIndex) -> Bool {
    last = .known(index)
    terms.truncate(from: index.next)
    let count = configurations.count
    while let newest = configurations.last, newest.index > index { configurations.removeLast() }
    return configurations.count != count
  }

  /// Adds a configuration, unless it equals the newest; returns whether it did.
  mutating func add(_ configuration: CCFConfiguration) -> Bool {
    if configurations.last?.servers == configuration.servers { return false }
    configurations.append(configuration)
    return true
  }

  /// Drops the configurations that a committed later one replaces; returns whether there were any.
  mutating func commit(_ index: LogIndex) -> Bool {
    let count = configurations.count
    while configurations.count > 1, configurations[1].index <= index { configurations.removeFirst() }
    return configurations.count != count
  }

  /// The configuration in force; unknown if there are more than two, which no joint configuration can express.
  func configuration(_ symbols: TraceSymbols) -> Observed<ConfigurationID> {
    guard configurations.count <= 2 else { return .unknown }
    return Observed(necessaryConfiguration(symbols))
  }

  /// Joins the oldest and the newest configuration in force; every decision needs at least their quorums.
  func necessaryConfiguration(_ symbols: TraceSymbols) -> ConfigurationID? {
    guard let newest = configurations.last, !newest.servers.isEmpty else { return nil }
    let oldest = configurations.count > 1 ? configurations[0].servers : []
    return symbols.configuration(Configuration(voters: newest.servers, outgoingVoters: oldest))
  }
}
