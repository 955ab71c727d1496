/// Turns `--voters`, or the servers that are shown, into the configuration of each group whose lines show none.
struct VoterSurvey {
  private struct Members {
    var servers: Set<ServerID> = []
    var showsConfiguration = false
    var hasLearner = false
  }

  private let symbols: TraceSymbols
  private var groups: [GroupID: Members] = [:]
  private var hasChanged = false
  /// What `--voters` says, or said when the trace was converted.
  var declared: DeclaredVoters?
  private var configurations: [GroupID: ConfigurationID] = [:]

  init(declaring declared: DeclaredVoters?, symbols: TraceSymbols) {
    self.declared = declared
    self.symbols = symbols
  }

  mutating func consider(_ event: TraceEvent) {
    guard !symbols.areClients(event.server) else { return }
    note(event.server, in: event.group)
    if let message = event.message {
      note(message.source, in: event.group)
      if let destination = message.destination.value { note(destination, in: event.group) }
    }
    if case .voteDecided(let vote) = event.kind { note(vote.candidate, in: event.group) }
    if QuorumRecord.Report(event) != nil, groups[event.group]?.showsConfiguration == false {
      groups[event.group]?.showsConfiguration = true
      hasChanged = true
    }
    if event.shownRole == .learner, groups[event.group]?.hasLearner == false {
      groups[event.group]?.hasLearner = true
      hasChanged = true
    }
  }

  /// Declares the configurations that follow from the lines so far.
  mutating func declare() -> [Note] {
    hasChanged = false
    var notes: [Note] = []
    for (group, members) in groups.sorted(by: { $0.key < $1.key }) {
      guard let voters = voters(among: members) else { continue }
      configurations[group] = symbols.configuration(Configuration(voters: voters))
      notes.append(.configuration(configurations[group], of: group))
    }
    return notes
  }

  /// Takes back each declaration that later lines contradict.
  mutating func withdrawContradicted() -> [Note] {
    guard hasChanged else { return [] }
    hasChanged = false
    var notes: [Note] = []
    for (group, configuration) in configurations.sorted(by: { $0.key < $1.key }) {
      let current = groups[group].flatMap { voters(among: $0) }
      if current.map(Set.init) == Set(symbols[configuration].voters) { continue }
      configurations[group] = nil
      notes.append(.configuration(nil, of: group))
    }
    return notes
  }

  private mutating func note(_ server: ServerID, in group: GroupID) {
    if groups[group, default: Members()].servers.insert(server).inserted { hasChanged = true }
  }

  /// Nil if the trace names the voters itself, or if the declaration does not fit the servers.
  private func voters(among members: Members) -> [ServerID]? {
    let hasOneNameEach = members.servers.allSatisfy { symbols.canonical($0) == $0 }
    guard !members.showsConfiguration, hasOneNameEach else { return nil }
    switch declared {
    case .names(let names)?:
      let named = Set(names.compactMap(symbols.knownServer))
      return named.count == names.count ? named.sorted() : nil
    case .count(let count)?:
      return count == members.servers.count && !members.hasLearner ? members.servers.sorted() : nil
    case nil:
      return members.servers.count > 1 && !members.hasLearner ? members.servers.sorted() : nil
    }
  }
}
