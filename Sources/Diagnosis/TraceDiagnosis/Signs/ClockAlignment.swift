package import LoggedErrors
package import TraceEvents
package import TraceHistory

/// Relates the servers' clocks by the events that two of them log: connections, elections, starts and shutdowns.
package struct ClockAlignment {
  private typealias Key = ClockRelation.Key
  private typealias Line = ClockRelation.Line

  private var events: [ServerID: [Key: [Line]]] = [:]
  /// The servers whose logs begin with a start without stored state.
  private var newServers: Set<ServerID> = []
  /// For each server that logs a configuration, whether it was the only voter of its first one.
  private var founders: [ServerID: Bool] = [:]
  /// The lines that show a working connection, by the peer.
  package private(set) var connections: [ServerID: [(reporter: ServerID, stamp: Stamp)]] = [:]
  package private(set) var clocks = HostClocks()

  package init(_ tracks: [ServerTrack], _ files: [FileErrors], _ symbols: TraceSymbols) {
    let servers = tracks.lazy.filter { !$0.isFromDisk }.map { symbols.canonical($0.server) }
    guard Set(servers).count <= Thresholds.clockServers else { return }
    let errors = files.flatMap(\.groups)
    if !errors.isEmpty { addConnections(errors, PeerDirectory(tracks, files, symbols), symbols) }
    for track in tracks where !track.isFromDisk { add(track, symbols) }
    clocks = Self.clocks(from: relations)
  }

  /// The same connections, after names have turned out to be those of one server.
  package mutating func rename(_ symbols: TraceSymbols) {
    clocks = clocks.renamed(symbols)
    let renamed = connections.map { peer, lines in
      (symbols.canonical(peer), lines.map { (reporter: symbols.canonical($0.reporter), stamp: $0.stamp) })
    }
    connections = Dictionary(renamed, uniquingKeysWith: +)
  }

  // MARK: - The events

  /// Whether a further kind of event of a server can be kept.
  private func hasCapacity(for server: ServerID) -> Bool {
    events[server, default: [:]].count < Thresholds.clockKeys
  }

  private mutating func add(_ key: Key, _ line: SourcePosition, of server: ServerID) {
    guard let time = line.time, events[server]?[key] != nil || hasCapacity(for: server) else { return }
    events[server, default: [:]][key, default: []].append(Line(time: time, position: line))
  }

  private mutating func addConnections(
    _ errors: [ErrorGroup], _ directory: PeerDirectory, _ symbols: TraceSymbols
  ) {
    let numbers = LineNumbers(symbols: symbols)
    var contacts: [ServerID: [(peer: ServerID, line: SourcePosition, time: WallTime)]] = [:]
    for error in errors {
      guard let effect = error.match?.cause.effect, let reporter = directory.reporter(of: error).server
      else { continue }
      // Some programs log their empty state apart from their start.
      if effect == .empty, error.first.position.line <= Thresholds.startLines { newServers.insert(reporter) }
      guard effect == .connected || effect == .led else { continue }
      for line in error.bursts.map({ numbers.turned($0.first.position) }) {
        if effect == .led { add(.arrival(reporter), line, of: reporter) }
        guard effect == .connected, let peer = directory.peer(of: error)?.server, let time = line.time else {
          continue
        }
        connections[peer, default: []].append((reporter, Stamp(at: line)))
        guard error.match?.cause != Cause.peerSeen else {
          add(.arrival(peer), line, of: reporter)
          continue
        }
        add(.connection(min(reporter, peer), max(reporter, peer)), line, of: reporter)
        contacts[reporter, default: []].append((peer, line, time))
      }
    }
    for (reporter, all) in contacts.mapValues({ $0.sorted { $0.time < $1.time } }) {
      for contact in all {
        // A server that meets several peers at once has just arrived itself.
        let near = all[all.partitioningIndex { $0.time >= contact.time - Thresholds.jitter }...].prefix {
          $0.time <= contact.time + Thresholds.jitter
        }
        add(
          .arrival(near.allSatisfy { $0.peer == contact.peer } ? contact.peer : reporter), contact.line,
          of: reporter)
      }
    }
  }

  private mutating func add(_ track: ServerTrack, _ symbols: TraceSymbols) {
    let server = symbols.canonical(track.server)
    guard hasCapacity(for: server) else { return }
    for failure in track.signs.linkFailures where failure.symptom == .closed {
      if let peer = failure.peer {
        add(.departure(symbols.canonical(peer)), failure.first.position, of: server)
      }
    }
    if track.milestones.first?.isEmptyStart == true { newServers.insert(server) }
    var start: Stamp?
    // Candidates that are cut off from each other pass through the same terms at unrelated times.
    let campaigns = Set(
      track.milestones.prefix(Thresholds.clockKeys).compactMap {
        if case .role(.candidate) = $0.kind { $0.term?.rawValue } else { nil }
      })
    for milestone in track.milestones.prefix(Thresholds.clockKeys) {
      let line = milestone.stamp.position
      if let id = milestone.configuration, founders[server] == nil, !symbols[id].voters.isEmpty {
        founders[server] = symbols[id].voters.map(symbols.canonical) == [server]
      }
      switch milestone.kind {
      case .start:
        start = milestone.stamp
        add(.arrival(server), line, of: server)
      case .stop: add(.departure(server), line, of: server)
      case .role(.leader):
        add(.leadership(track.group, server, milestone.term), line, of: server)
        if let term = milestone.term { add(.vote(track.group, server, term), line, of: server) }
      case .decided(let vote, _) where vote.isGranted && !vote.isPreVote:
        if let term = vote.term.value {
          add(.vote(track.group, symbols.canonical(vote.candidate), term), line, of: server)
        }
      // A server that starts replays old events.
      case .configuration where (start?.duration(to: milestone.stamp)).isUnder(Thresholds.startup): break
      case .configuration(let id, _): add(.configuration(track.group, id), line, of: server)
      case .follows(let leader):
        add(.leadership(track.group, symbols.canonical(leader), milestone.term), line, of: server)
      case .termRaised, .role(.candidate):
        guard let term = milestone.term, term.rawValue > 1,
          !campaigns.isSuperset(of: [term.rawValue - 1, term.rawValue])
        else { break }
        add(.term(track.group, term), line, of: server)
      default: break
      }
    }
  }

  // MARK: - The offsets

  private var relations: [ClockRelation] {
    let distinct = events.sorted { $0.key < $1.key }.map { server, lines in
      // A server logs its own arrival in several steps, of which a peer may share any. Other repetitions match at many offsets.
      let distinct = lines.map { key, own in
        let gap = key == .arrival(server) ? Thresholds.coincidence : Thresholds.reaction
        return (key, Self.distinctEvents(own, gap: gap))
      }
      return ClockRelation.Events(
        server: server, lines: Dictionary(uniqueKeysWithValues: distinct),
        isFromFirstStart: newServers.contains(server),
        isFounder: founders[server] == true)
    }
    return distinct.indices.flatMap { i in
      distinct[(i + 1)...].compactMap { ClockRelation(distinct[i], $0) }
    }
  }

  /// One line for each of the first and the last events, because two logs may overlap at either end.
  private static func distinctEvents(_ lines: [Line], gap: Duration) -> [Line] {
    let ordered = lines.sorted()
    let firsts =
      ordered.prefix(1) + zip(ordered, ordered.dropFirst()).filter { $1.time - $0.time > gap }.map(\.1)
    return Array(firsts.prefix(Thresholds.clockEvents / 2) + firsts.suffix(Thresholds.clockEvents / 2))
      .uniqued
  }

  /// Joins the servers along their best supported relations.
  ///
  /// The clock that most servers share is the reference.
  private static func clocks(from relations: [ClockRelation]) -> HostClocks {
    var clocks: [ServerID: HostClocks.Clock] = [:]
    var doubtful: [ClockRelation] = []
    let ranked = relations.sorted { $0.score > $1.score }
    for relation in ranked.filter({ !$0.isGuess }) + ranked.filter(\.isGuess) {
      func clock(of server: ServerID) -> HostClocks.Clock {
        clocks[server, default: HostClocks.Clock(reference: server, shift: .zero, lines: relation.lines)]
      }
      let first = clock(of: relation.first)
      let second = clock(of: relation.second)
      clocks[relation.first] = first
      clocks[relation.second] = second
      guard first.reference != second.reference else { continue }
      if relation.isGuess { doubtful.append(relation) }
      let correction = first.shift - relation.offset - second.shift
      for (server, clock) in clocks where clock.reference == second.reference {
        clocks[server] = HostClocks.Clock(
          reference: first.reference, shift: clock.shift + correction, lines: clock.lines)
      }
    }
    for members in Dictionary(grouping: clocks.sorted { $0.key < $1.key }, by: \.value.reference).values {
      func agreement(_ shift: Duration) -> Int {
        members.count { ($0.value.shift - shift).magnitude <= Thresholds.reaction }
      }
      guard let reference = members.max(by: { agreement($0.value.shift) < agreement($1.value.shift) }) else {
        continue
      }
      let doubts = doubtful.filter { relation in members.contains { $0.key == relation.first } }
      for (server, clock) in members {
        let shift = clock.shift - reference.value.shift
        clocks[server] = HostClocks.Clock(
          reference: reference.key, shift: shift.magnitude <= Thresholds.reaction ? .zero : shift,
          lines: clock.lines)
        clocks[server]?.isGuess =
          server != reference.key
          && doubts.contains { $0.offset == .zero || shift.magnitude > Thresholds.reaction }
      }
    }
    return HostClocks(clocks)
  }
}
