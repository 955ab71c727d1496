import TraceCore

/// The configurations of a behavior's servers, and the quorums that they allow.
extension BehaviorIndex {
  /// A change of configuration that a leader begins.
  struct Reconfiguration: Equatable {
    let act: Act
    /// Nil if the configuration was a constant of the specification.
    let old: ConfigurationID?
    let new: ConfigurationID
  }

  func reconfiguration(in change: ServerChange, _ act: Act) -> Reconfiguration? {
    guard change.step > 0, change.after.has(.leader), !change.restarts else { return nil }
    let old = latestConfiguration(of: change.before)
    guard let new = latestConfiguration(of: change.after), new != old else { return nil }
    return Reconfiguration(act: act, old: old, new: new)
  }

  /// The entries of a server's log that are configurations.
  func loggedConfigurations(of server: BehaviorState.Server) -> [(entry: LogPosition, id: ConfigurationID)] {
    guard !configurationEntries.isEmpty else { return [] }
    return (server.log ?? []).compactMap(\.position.value).compactMap { entry in
      configurationEntries[entry].map { (entry, $0) }
    }
  }

  private func latestConfiguration(of server: BehaviorState.Server) -> ConfigurationID? {
    loggedConfigurations(of: server).last?.id ?? server.observation.configuration.value
  }

  /// The changes that lie between the configurations with which two decisions were made.
  func reconfigurations(between first: Act, and second: Act) -> [Reconfiguration] {
    let lines = [first, second].map(lineage)
    let between = reconfigurations.filter { lines[0].contains($0) != lines[1].contains($0) }
    // If both have the same entries, one does not use them yet.
    return between.isEmpty && !configurationEntries.isEmpty ? lines[0].reversed() : between
  }

  private func lineage(of act: Act) -> [Reconfiguration] {
    var wanted = self[act].flatMap(latestConfiguration)
    // The server has had this configuration since then, whatever happened elsewhere.
    let adoption = lastChange(of: act.server, through: act.step) {
      latestConfiguration(of: $0.before) != latestConfiguration(of: $0.after)
    }
    return reconfigurations.reversed().filter { change in
      guard change.act.step <= adoption?.step ?? 0, change.new == wanted else { return false }
      wanted = change.old
      return true
    }
  }

  /// The voters among whom these servers are no majority; nil if they are a quorum before or after the step, or may be.
  func votersWithoutMajority(_ servers: [ServerID], for act: Act) -> [ServerID]? {
    QuorumCount(in: configurations(of: act.server, in: act.step), by: servers.contains).votersWithoutMajority
  }

  /// The configurations that a server may be using before or after a step; none if they are unknown.
  func configurations(of server: ServerID, in step: Int) -> [Configuration] {
    // A vote or a copy may have come and gone in the states that are left out.
    guard step < firstGap ?? .max else { return [] }
    // What a server writes as it takes office does not govern its election.
    let writesUnread =
      step == unreadMembership
      && elections.values.joined().contains { $0.step == step && $0.server == server }
    let known = writesUnread ? step - 1 : step
    guard (0..<(unreadMembership ?? .max)).contains(known) else { return [] }
    let possible = states[max(0, step - 1)...known].map { $0[server].map(possibleConfigurations) ?? [] }
    let isUnknown = possible.contains { $0.isEmpty || $0.contains(where: \.voters.isEmpty) }
    return isUnknown ? [] : Array(possible.joined())
  }

  /// The configurations that a server may be using, the most likely last; none if they are unknown.
  ///
  /// A specification may use an entry when it is appended, committed or applied.
  private func possibleConfigurations(of server: BehaviorState.Server) -> [Configuration] {
    if hasFixedMembers, adoptions.isEmpty { return [Configuration(voters: states[0].servers.map(\.id))] }
    let shown = [server.observation.configuration.value].compactMap(\.self)
    guard !configurationEntries.isEmpty else { return shown.compactMap { configurations[$0] } }
    let logged = loggedConfigurations(of: server)
    let settled = server.observation.lastApplied.or(server.observation.commitIndex).value ?? .zero
    let oldest = logged.lastIndex { $0.entry.index <= settled }
    let isCompacted = UInt64(server.log?.count ?? 0) < server.observation.lastLogIndex.value?.rawValue ?? 0
    let compacted = oldest == nil && isCompacted ? reconfigurations.map(\.new) : []
    let ids = compacted + logged.dropFirst(oldest ?? 0).map(\.id) + shown
    return (oldest == nil ? initialConfigurations : []) + ids.compactMap { configurations[$0] }
  }

  /// Those of the first state; if it shows none, each from which one step leads to the first entry, and all servers.
  private var initialConfigurations: [Configuration] {
    let shown = states[0].servers.compactMap(\.observation.configuration.value).compactMap {
      configurations[$0]
    }
    guard shown.isEmpty, let first = reconfigurations.first.flatMap({ configurations[$0.new] }) else {
      return shown
    }
    if first.isJoint {
      // A pair does not say which set is the old one, but that set has elected the leader.
      let act = reconfigurations[0].act
      let voters = election(of: act.server, in: act.term, through: act.step).map(supporters) ?? []
      let halves = [first.voters, first.outgoingVoters].map { Configuration(voters: $0) }
      let fitting = halves.filter { Quorum.isReached(in: $0) { voters.contains($0) } }
      return fitting.isEmpty ? halves : fitting
    }
    let servers = states[0].servers.map(\.id)
    let neighbors = servers.map { Array(Set(first.voters).symmetricDifference([$0])) }.filter { !$0.isEmpty }
    return (neighbors + [first.voters, servers]).map { Configuration(voters: $0) }
  }

  /// Whether the specification may have defined a quorum in a way that the states do not show, so that only damage refutes it.
  func mayHaveOwnQuorum(_ finding: BehaviorFinding) -> Bool {
    guard writer(behind: finding) == nil else { return false }
    let hasPairs = adoptions.keys.contains { configurations[$0]?.isJoint == true }
    if !configurationEntries.isEmpty || hasPairs { return true }
    // The voters may be a constant that leaves out the idle servers.
    let active = Set(changes.dropFirst().joined().map(\.id)).count
    switch finding.fault {
    case .electedWithoutQuorum(_, let supporters, _):
      return supporters.count > 1 && supporters.count >= Quorum.majority(of: active)
    case .committedWithoutQuorum(let entry, let holders, let voters):
      // Flexible quorums need only overlap those of elections.
      let act = election(of: finding.server, in: entry.term, through: finding.step)
      let electors = act.map { holders.count > 1 ? supporters(of: $0).count : awaitedVotes(in: $0) } ?? 0
      let overlaps = holders.count + electors > voters
      return overlaps || holders.count > 1 && holders.count >= Quorum.majority(of: active)
    default: return false
    }
  }

  /// The votes that a new leader is shown to have had: those it counted, or those of an atomic election.
  private func awaitedVotes(in election: Act) -> Int {
    let counted = self[election]?.countedVotes ?? []
    return Set(changes[election.step].map(\.id)).union(counted).count
  }
}
