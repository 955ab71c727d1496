import SafetyRules

/// Says who the voters of a group were at a step: by `--voters`, by the trace, or else the servers that are shown.
///
/// Raft §6. It is made once for a `TermRecord`, and gives rules 3 and 6 their `Voters`. Wrong voters would make a correct quorum look
/// short, so it answers nil if the members may have changed without a line, unless an assumption allows a guess. `VotersTests` tests it.
struct Electorate: Sendable {
  /// The configurations that a model's server may be using in a state; none if they are unknown.
  typealias Lookup = @Sendable (ServerID, SourcePosition) -> [Configuration]

  /// The voters that an option names or counts; nil if the lines show a configuration.
  private var declared: Voters?
  private var lookup: Lookup?
  /// One for each set of voters that the lines show.
  private var configurations: [Configuration] = []
  /// Whether `--voters` gives them, and not `--every-step`.
  private var isGivenByOption = false
  /// Whether the members may have changed without a line.
  private var isInDoubt = false
  /// Whether the only line about the members comes after an election.
  private var mayHaveAddedVoter = false
  /// The servers that are shown or named, and no learners.
  private(set) var shown: [ServerID] = []

  init(among servers: [ServerID], _ lookup: @escaping Lookup) {
    shown = servers
    self.lookup = lookup
  }

  init(_ record: TermRecord, _ symbols: TraceSymbols) {
    shown = record.coverage.named.union(record.servers).subtracting(record.coverage.learners).sorted()
    let all = record.configurations.sorted { $0.key.rawValue < $1.key.rawValue }.map(\.value)
    let withCanonicalNames = all.map {
      Configuration(
        voters: $0.voters.map(symbols.canonical), outgoingVoters: $0.outgoingVoters.map(symbols.canonical))
    }
    configurations = withCanonicalNames.uniqued
    let members = Set(all.flatMap { $0.voters + $0.outgoingVoters + $0.learners }.map(symbols.canonical))
    // A line that lists the shown servers only after an election says no more than that one of them may have been added.
    let listsShownServers = configurations.map { Set($0.voters + $0.outgoingVoters) } == [Set(record.servers)]
    let isJoint = configurations.contains { !$0.outgoingVoters.isEmpty }
    mayHaveAddedVoter =
      record.kinds.statesShow(.standing) && listsShownServers && !isJoint && !record.showsInitialConfiguration
    if mayHaveAddedVoter { configurations = [] }
    isInDoubt = record.recording.denies(.configurations) || mayLackConfiguration(in: record, members: members)
    if configurations.isEmpty { declared = declaredVoters(in: record, symbols) }
    isGivenByOption = record.recording.voters != nil
  }

  /// Whether some server may have used a configuration that no line shows.
  ///
  /// - Parameter members: the servers of all configurations that are shown.
  private func mayLackConfiguration(in record: TermRecord, members: Set<ServerID>) -> Bool {
    if record.kinds.hasUnrecordedChange { return true }
    let changesSilently = configurations.count > 1 && !record.kinds.hasConfigurationLines
    if changesSilently || !record.showsInitialConfiguration { return true }
    // A server outside every shown configuration belongs to another one.
    return shown.contains { !members.contains($0) && !record.printsConfigurations(of: $0) }
  }

  /// The voters by `--voters`, or else by `--every-step`.
  private func declaredVoters(in record: TermRecord, _ symbols: TraceSymbols) -> Voters? {
    switch record.recording.voters {
    case .count(let count)?: return .count(count, among: record.coverage.learners.union(shown).sorted())
    case .names(let names)?: return .count(names.count, among: names.compactMap(symbols.knownServer).uniqued)
    case nil:
      guard record.recording.grants(.voters) else { return nil }
      // An excerpt may have no line of a voter that the whole input shows.
      let promised = record.recording.configurations[record.group].map { symbols[$0].voters } ?? []
      let voters = Set(shown + promised.map(symbols.canonical)).subtracting(record.coverage.learners).sorted()
      return .count(voters.count, among: voters)
    }
  }

  /// Whether the voters need no assumption.
  var isDeclared: Bool {
    if declared != nil || lookup != nil { return true }
    return !configurations.isEmpty && !isInDoubt
  }

  /// Whether the servers that count toward a quorum are voters.
  var isExact: Bool {
    if case .count(let count, let named)? = declared { named.count <= count } else { isDeclared }
  }

  /// Nil if they are unknown.
  func voters(at place: TermRecord.Place, in record: TermRecord, _ assumptions: Needs) -> Voters? {
    if let lookup { return .configurations(lookup(record.server(at: place), record[place].position)) }
    if let declared { return allowingForAddedVoter(declared, at: place, in: record, assumptions) }
    guard configurations.isEmpty else { return configurations(at: place, in: record, assumptions) }
    guard assumptions.contains(.voters) else { return nil }
    let present = shown.filter { !joinsLater($0, than: place, in: record) }
    guard present.count > 1 else { return nil }
    let assumesAllShown = !assumptions.isDisjoint(with: [.inference, .lastLines])
    if assumesAllShown, present.count > 2 { return .count(present.count, among: present) }
    // An even number of servers may lack one that has no lines.
    let oddCount = present.count | 1
    return .count(oddCount, among: present)
  }

  /// A quorum was smaller before an even number of voters was reached, so a proof must allow for that one.
  private func allowingForAddedVoter(
    _ voters: Voters, at place: TermRecord.Place, in record: TermRecord, _ assumptions: Needs
  ) -> Voters {
    guard mayHaveAddedVoter, !isGivenByOption, case .count(let count, let servers) = voters,
      count.isMultiple(of: 2)
    else { return voters }
    let areAllVoters =
      assumptions.contains(.voters) && !servers.contains { joinsLater($0, than: place, in: record) }
    return areAllVoters ? voters : .count(count - 1, among: servers)
  }

  /// Whether no server without lines can have led a term.
  func areAllShown(in record: TermRecord, _ assumptions: Needs) -> Bool {
    if lookup != nil { return true }
    var voters = shown + configurations.flatMap(\.voters)
    if case .count(let count, let named)? = declared {
      guard named.count >= count else { return false }
      voters = named
    }
    let isAssumed = assumptions.contains(.voters) && configurations.isEmpty && shown.count > 2
    guard isDeclared || isAssumed else { return false }
    return voters.allSatisfy { record.histories(of: $0).count == 1 }
  }

  /// A server may report a configuration before or after it uses it, unless the line of the step states it.
  private func configurations(at place: TermRecord.Place, in record: TermRecord, _ assumptions: Needs)
    -> Voters?
  {
    let isInferred = assumptions.contains(.inference)
    let state = record[place]
    let mayHaveChangedInGap = state.configuration == nil && record.histories[place.history].hasGap
    let isUncertain = isInDoubt || mayHaveChangedInGap
    if isUncertain, !isInferred { return nil }
    let isStated = state.statesConfiguration && assumptions.contains(.everyStep) && !state.followsDropped
    guard configurations.count > 1, isStated || isInferred else { return .configurations(configurations) }
    let own = [place.previous, place].compactMap { $0.flatMap { record[$0].configuration } }
    return .configurations(own.compactMap { record.configurations[$0] })
  }

  /// Whether a server first starts after a state, in a file whose lines of several servers alternate.
  private func joinsLater(_ server: ServerID, than place: TermRecord.Place, in record: TermRecord) -> Bool {
    guard let history = record.histories(of: server).sole, let first = record.histories[history].states.first
    else {
      return false
    }
    guard first.deed == .starts, first.position.file == record[place].position.file else { return false }
    let startsLater = first.rank > record[place].rank
    let isInterleaved = (record.histories[place.history].states.last?.rank).isKnownAbove(first.rank)
    return startsLater && isInterleaved
  }
}

extension TermRecord {
  /// Whether each state of a server lists the voters, so that it is known to be none of them if it is missing.
  fileprivate func printsConfigurations(of server: ServerID) -> Bool {
    guard let history = histories(of: server).sole else { return false }
    let states = histories[history].states
    return states.contains(where: \.statesConfiguration)
      && states.allSatisfy { $0.statesConfiguration && $0.showsStanding || $0.isRestart }
  }

  /// False if lines show only changes, so that a server may use, or return to, the configuration before them.
  fileprivate var showsInitialConfiguration: Bool {
    histories.contains { history in
      guard let first = history.states.first(where: { $0.configuration != nil }) else { return false }
      let firstLedTerm = offices.first?.term ?? Term(.max)
      return first.statesConfiguration || first.term < firstLedTerm
    }
  }
}
