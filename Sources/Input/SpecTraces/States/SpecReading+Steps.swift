import TraceEvents

/// The values that can be read only by comparing a state with the one before.
extension SpecReading {
  /// A state as it was printed, and as it was read.
  typealias Previous = (state: SpecState, servers: SpecServers)

  /// Reads all servers, and corrects the assumptions about logs that the step refutes.
  mutating func servers(in state: SpecState, after previous: Previous?) throws(StateError) -> SpecServers {
    for case .set(let elements) in layout.places[.log]?.values(in: state) ?? []
    where layout.places[.log] != nil && entries(of: .set(elements)) == nil {
      layout.abandon(.log)
    }
    membership.note(state, after: previous?.state, self)
    var servers = try plainServers(in: state)
    if let previous, logsAreTrimmed, keepsSnapshottedEntries(previous.servers, servers) {
      logsAreTrimmed = false
      servers = try plainServers(in: state)
    }
    if let previous, servers.contains(where: { isCompactedUnseen($0.name, $0.server, state, previous) }) {
      layout.abandon(.log)
      servers = try plainServers(in: state)
    }
    if let term = globalTerm(in: state) { assign(term, to: &servers, previous) }
    if let previous { omitLearnedCommits(&servers, previous.servers) }
    return servers
  }

  func globalTerm(in state: SpecState) -> Term? {
    layout.globalTerm?.value(in: state)?.naturalNumber.map { Term($0) }
  }

  private func plainServers(in state: SpecState) throws(StateError) -> SpecServers {
    var servers: SpecServers = []
    for name in layout.serverNames(in: state) { servers.append((name, try server(name, in: state))) }
    return servers
  }

  /// Gives each leader the global term of its election; what the others know of the term is not modelled.
  private func assign(_ term: Term, to servers: inout SpecServers, _ previous: Previous?) {
    let isNew = previous.flatMap { globalTerm(in: $0.state) } != term
    let campaigners = servers.filter { $0.server.hasCampaigned }.map { $0.name }
    let newcomers = campaigners.filter { previous?.servers[$0]?.hasCampaigned != true }
    let claimants = newcomers.isEmpty && isNew ? campaigners : newcomers
    for (i, (name, server)) in servers.enumerated() where server.hasCampaigned {
      if claimants == [name] {
        servers[i].server.currentTerm = .known(term)
      } else if !claimants.contains(name) {
        servers[i].server.currentTerm = previous?.servers[name]?.currentTerm ?? .unknown
      }
    }
  }

  /// A leader that copies an old commit point from another server has not committed that entry itself.
  private func omitLearnedCommits(_ servers: inout SpecServers, _ before: SpecServers) {
    for (i, (name, server)) in servers.enumerated() where server.role == .known(.leader) {
      guard let point = server.commitPoint, .known(point.term) != server.currentTerm,
        before[name]?.commitIndex != server.commitIndex,
        before.contains(where: { $0.server.commitPoint == point })
      else { continue }
      servers[i].server.commitIndex = .unknown
    }
  }

  /// Whether a snapshot was taken without shortening the log, which shows that the specification does not compact logs.
  private func keepsSnapshottedEntries(_ before: SpecServers, _ after: SpecServers) -> Bool {
    guard layout.places[.snapshotIndex] != nil else { return false }
    return after.contains { name, server in
      guard let earlier = before[name], let log = server.log, let old = earlier.log else { return false }
      return log.offset > old.offset && !log.entries.isEmpty && log.entries.count == old.entries.count
        && earlier.commitIndex == server.commitIndex
    }
  }

  /// Whether a log loses its first entries to a snapshot that is kept in a variable which is not read.
  private func isCompactedUnseen(
    _ name: String, _ server: SpecServer, _ state: SpecState, _ previous: Previous
  ) -> Bool {
    guard layout.places[.logOffset] == nil, layout.places[.snapshotIndex] == nil,
      let old = previous.servers[name]?.log, let new = server.log, new.offset == old.offset,
      new.entries.count < old.entries.count, !vocabulary.restarts(vocabulary.declared(state.action)),
      old.entries.suffix(new.entries.count).elementsEqual(
        new.entries, by: { $0.term == $1.term && $0.payload == $1.payload })
    else { return false }
    let hints = ["snap", "compact", "trim", "prune", "purge"]
    let removed = Int64(old.entries.count - new.entries.count)
    var shortened = previous.servers[name]
    shortened?.log = new
    let dropsOnlyCommitted = shortened == server && server.commitIndex.value?.rawValue ?? 0 >= UInt64(removed)
    return layout.unusedColumns.contains { place in
      let from = place.value(of: name, in: previous.state)
      let to = place.value(of: name, in: state)
      guard from != to else { return false }
      return place.mentions(hints) || dropsOnlyCommitted && to?.caseName == nil
        || to?.integer != nil && from?.integer.map({ $0 &+ removed }) == to?.integer
    }
  }
}
