import SafetyRules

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

  /// The voters before or after a step.
  func voters(for act: Act) -> Voters { .configurations(configurations(of: act.server, in: act.step)) }

  /// What rule 3 says of an election if exactly these servers have voted.
  func support(forElection act: Act, by servers: [ServerID]) -> Support {
    ElectionQuorum.judge(among: voters(for: act)) { servers.contains($0) }
  }

  /// What rule 6 says of a commit if exactly these servers have stored the entry.
  func support(forCommit act: Act, storedBy servers: [ServerID]) -> Support {
    LeaderCommit.judge(among: voters(for: act), in: act.term) {
      servers.contains($0) ? .stored(in: act.term) : .absent
    }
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
}
