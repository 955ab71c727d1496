import RaftTraceChecker
import TraceFormat
import TraceWording

/// The pooled events in the order of display, with the values of all servers at each.
///
/// A "place" is an index into `events`.
struct OrderedEvents {
  let events: [SelectedEvent]
  /// One for each event.
  let changes: [ValueChange]
  /// Without clients, in natural order.
  let servers: [ServerID]
  let pairing: MessagePairing
  /// See `Exchanges.rivals`.
  let rivals: [Int: Int]
  /// For each event, the places of its exchange (see `Exchanges`).
  private let exchanges: [[Int]]
  let links: LinkHistory
  let symbols: TraceSymbols
  /// Nil unless `--voters` has declared them.
  let declaredVoters: DeclaredVoters?
  let hasServerLogs: Bool
  private let isOneFile: Bool
  private let areInterleaved: Bool

  /// - Parameter indices: if there are any, only the entries at these indices count as applied.
  init(
    _ pool: [SelectedEvent], appliedAt indices: [LogIndex], recording: Recording, _ sentences: Sentences
  ) {
    declaredVoters = recording.voters
    hasServerLogs = recording.hasServerLogs
    let events = pool.sorted { $0.displayKey < $1.displayKey }
    var applied: [ServerID: LogEntry] = [:]
    var stated: [ServerID: ServerValues.Standing] = [:]
    changes = events.enumerated().map { place, selected in
      let server = selected.event.server
      var before = ServerValues(selected.before, selected.logBefore)
      var after = ServerValues(selected.after, selected.logAfter)
      after.keptSnapshot = selected.snapshotEnd
      before.stated = stated[server]
      after.stated = selected.standing(after: stated[server])
      stated[server] = selected.knownUntil == nil ? after.stated : nil
      before.applied = applied[server]
      if selected.event.kind == .start { applied[server] = nil }
      if case .applied(let entry) = selected.event.kind, indices.isEmpty || indices.contains(entry.index) {
        applied[server] = entry
      }
      after.applied = applied[server]
      before.commit = selected.announcedBefore ?? before.commit
      after.commit = selected.announced ?? after.commit
      return ValueChange(place: place, server: server, before: before, after: after)
    }
    var exchanges = events.indices.map { [$0] }
    pairing = MessagePairing(withShortestDelays: events.map(\.event))
    let found = Exchanges(of: events, pairing: pairing, joinsCopies: false)
    rivals = found.rivals
    for places in found.all {
      for place in places { exchanges[place] = places }
    }
    let peers = events.compactMap(\.event.kind.message).flatMap { [$0.source] + $0.destination.value.asList }
    let voters = changes.compactMap(\.after.members).uniqued.flatMap { sentences.symbols[$0].voters }
    let servers = (events.map(\.event.server) + peers + voters.map(sentences.symbols.canonical)).uniqued
      .filter { !sentences.symbols.areClients($0) }
    links = LinkHistory(of: events, servers: servers, by: recording.test, sentences.symbols)
    self.servers = servers.sorted { NaturalOrder.isBefore(sentences.name($0), sentences.name($1)) }
    symbols = sentences.symbols
    areInterleaved = DisplayOrder.areInterleaved(pool)
    self.events = events
    self.exchanges = exchanges
    isOneFile = events.areFromOneFile
  }

  /// The event of a line that shows a statement best; one line can hold several.
  func place(of position: SourcePosition, _ server: ServerID, _ statement: Statement?) -> Int? {
    let mark = StoryMark(
      position: position, server: server, part: .proof, word: "", sentences: [], location: "",
      statements: statement.asList)
    return events.indices.reversed().filter { events[$0].event.position == position }
      .max { mark.fit(events[$0].event) < mark.fit(events[$1].event) }
  }

  /// A server's events on one line.
  func places(of server: ServerID, at position: SourcePosition) -> [Int] {
    events.indices.filter { events[$0].event.position == position && events[$0].event.server == server }
  }

  /// What a server's line changes; one line can hold several events.
  func change(of server: ServerID, at position: SourcePosition) -> (
    before: ServerValues, after: ServerValues
  )? {
    let own = places(of: server, at: position)
    guard let first = own.first, let last = own.last else { return nil }
    return (changes[first].before, changes[last].after)
  }

  /// The entries that a server drops at a line.
  func loss(of server: ServerID, at position: SourcePosition) -> ChapterFact.Entries? {
    change(of: server, at: position).flatMap { $0.after.loss(since: $0.before) }
  }

  func exchange(of place: Int) -> [Int] { exchanges[place] }

  /// The place of each server's last event that meets a condition.
  func latestPlaces(where isReached: (Int) -> Bool) -> [ServerID: Int] {
    var latest: [ServerID: Int] = [:]
    for place in events.indices where isReached(place) { latest[events[place].event.server] = place }
    return latest
  }

  /// Each server's values after the event at a place; none for a server whose events until then were not kept.
  func values(at place: Int) -> [ServerID: ServerValues] {
    var values: [ServerID: ServerValues] = [:]
    let now = events[place]
    // The order of display may let a server run ahead of the lines of its file.
    let latest = latestPlaces { areInterleaved ? events[$0].ordinal <= now.ordinal : $0 <= place }
    for (server, own) in latest where !symbols.areClients(server) {
      let isOutdated = own != place && isOneFile && events[own].hasUnseenSteps(before: now)
      var known = isOutdated ? ServerValues() : changes[own].after
      if own != place, !isOneFile, events[own].hasUnseenSteps(before: now) {
        known = ServerValues(events[own].after.afterUnseenSteps, ShownLog())
      }
      if own == place, !now.event.observation.currentTerm.isKnown {
        // What a server makes of a message shows only later.
        let before = changes[own].before
        if now.event.arrivingMessage != nil {
          known.role = before.role
          known.term = before.term
          known.vote = before.vote
        }
        known.term = known.term ?? now.event.departingMessage?.term.value
      }
      if !isOutdated, let log = acknowledgedLog(at: own) { known.log = log }
      known.isCutOff = links[place].cutOff.contains(server)
      values[server] = known
    }
    return values
  }

  /// The log that a follower acknowledges at a place, if only its next line states that log.
  ///
  ///     {"event":"messageSent","server":"3","message":{"success":true,"matchIndex":7, …}}
  ///     {"event":"observed","server":"3","after":{"lastLogIndex":7,"lastLogTerm":4, …}}
  private func acknowledgedLog(at place: Int) -> ShownLog? {
    let reply = events[place]
    guard let body = reply.event.departingMessage?.body, body.isPositive == true,
      let acknowledged = body.reachedIndex
    else { return nil }
    let statesOwnLog = reply.event.observation.lastLogIndex.isKnown
    guard !statesOwnLog, reply.knownUntil == nil,
      let next = events[(place + 1)...].first(where: { $0.event.server == reply.event.server })
    else { return nil }
    let isResult = next.event.kind == .observed && next.logAfter.end == .known(acknowledged)
    return isResult ? next.logAfter : nil
  }
}

extension SelectedEvent {
  fileprivate func standing(after earlier: ServerValues.Standing?) -> ServerValues.Standing {
    let now = ServerValues.Standing(role: DrawnRole(after), term: after.term.lowerBound)
    let onlyReceives = event.arrivingMessage != nil && !event.observation.currentTerm.isKnown
    guard let earlier, onlyReceives, now.term != earlier.term else { return now }
    return earlier
  }
}
