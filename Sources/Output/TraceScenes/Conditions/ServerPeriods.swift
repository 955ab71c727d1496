package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// A server's timeline in the positions of an axis; without timestamps, only the roles that its lines show have one.
package struct ServerPeriods {
  package typealias Period = ServerCondition.Period

  package let id: ServerID
  /// In order, without overlaps.
  package private(set) var all: [Period] = []
  /// The certain or possible downtime after each process, by its index.
  package private(set) var downtimes: [Int: Period] = [:]

  /// The servers that have lines, or of which the history knows a process or a change of membership.
  ///
  /// - Parameter words: with them, a current fault cites the same line as the report.
  package static func all(
    in group: StatisticsReport.Group, _ clock: TimelineClock, words: StatisticsSentences? = nil
  )
    -> [ServerPeriods]
  {
    guard clock.scale == .time else { return group.timeline.lanes.map { ServerPeriods($0, clock) } }
    let others = group.history.servers.filter { server in
      !server.processes.isEmpty || group.history.membershipChanges.contains { $0.server == server.id }
    }
    return (group.timeline.lanes.map(\.server) + others.map(\.id)).uniqued.map {
      ServerPeriods($0, group, clock, words)
    }
  }

  private init(
    _ id: ServerID, _ group: StatisticsReport.Group, _ clock: TimelineClock, _ words: StatisticsSentences?
  ) {
    self.id = id
    guard let timeline = group.timelines[.server(id)] else { return }
    func placed(_ period: ServerTimeline.Period) -> Period {
      let range = clock.range(of: period.during)
      var placed = Period(
        condition: period.condition == .up
          ? ServerCondition(.unknown) : ServerCondition(period.condition, isGuess: period.isGuess),
        from: range.lowerBound, to: range.upperBound, term: period.term, line: period.line,
        isLowerBound: period.isLowerBound,
        lastsUntilLogsEnd: !group.timelines.end.isAfter(period.during.end) && !group.history.isReplaced)
      guard [.down, .unreachable, .cutOff].contains(period.condition), !placed.lastsUntilLogsEnd else {
        return placed
      }
      let incident = group.incidents.first { incident in
        guard let least = incident.atLeast?.nanoseconds, incident.victims == [.server(id)] else {
          return false
        }
        return incident.interval.overlaps(Interval(positions: range.lowerBound, range.upperBound))
          && (placed.to &- placed.from &- least).magnitude <= least / 10
      }
      placed.statedLength = incident?.statedLength
      return placed
    }
    all = timeline.periods.map(placed)
    downtimes = timeline.downtimes.mapValues(placed)
    joinSilences()
    if let current = group.incidents.first(where: { $0.isOngoing && $0.culprits == [.server(id)] }) {
      confirmFailure(at: words.flatMap { IncidentSentences(current, $0).decidingLine?.position })
    }
    for incident in group.incidents where incident.victims.contains(.server(id)) { markPieces(of: incident) }
    for (i, process) in (group.history.server(id)?.processes ?? []).enumerated() {
      guard let downtime = downtimes[i], let end = process.end else { continue }
      let place = all.partitioningIndex { $0.to > downtime.from }
      if place < all.count, all[place].state == .down { all[place].manner = Self.manner(of: end) }
    }
    for i in all.indices.dropFirst() where all[i - 1].state.isFault && !all[i].lastsUntilLogsEnd {
      let isBrief =
        all[i].state == all[i - 1].state || .nanoseconds(all[i].to &- all[i].from) < Duration.seconds(1)
      if all[i].condition.isGuess, isBrief { all[i].isSequel = true }
    }
    // The edges of a paste begin and end nothing.
    for i in all.indices
    where group.situation?.paste != nil && (all[i].lastsUntilLogsEnd || all[i].from <= clock.range.lowerBound)
    {
      all[i].isPiece = true
    }
    if let last = all.last, last.from == last.to, last.state == .unknown { all.removeLast() }
  }

  /// A silence covers the brief guesses that follow it.
  ///
  /// The logs do not show when it began, so it has no length.
  private mutating func joinSilences() {
    all = all.reduce(into: []) { joined, period in
      if let last = joined.last, last.state == .silent, last.to >= period.from, period.condition.isGuess,
        [.silent, .unreachable, .cutOff].contains(period.state),
        .nanoseconds(period.to &- period.from) < Duration.seconds(3),
        !period.lastsUntilLogsEnd || period.state == .silent
      {
        joined[joined.count - 1].to = period.to
        joined[joined.count - 1].lastsUntilLogsEnd = period.lastsUntilLogsEnd
      } else {
        joined.append(period)
        joined[joined.count - 1].isPiece = period.state == .silent
      }
    }
  }

  /// The report states as a fact that the server behind a current incident is failing.
  private mutating func confirmFailure(at line: SourcePosition?) {
    guard all.last?.state == .failing else { return }
    let first = all.lastIndex { $0.state != .failing }.map { $0 + 1 } ?? 0
    for i in first..<all.count { all[i].condition = ServerCondition(.failing) }
    all[first].line = line ?? all[first].line
  }

  private mutating func markPieces(of incident: Incident) {
    let end = incident.isOngoing ? .max : incident.interval.end.nanoseconds
    let pieces = all.indices[all.partitioningIndex { $0.to > incident.interval.begin.nanoseconds }...]
      .prefix { all[$0].from < end }.filter { [.unreachable, .cutOff].contains(all[$0].state) }
    guard pieces.count > 1 else { return }
    for i in pieces where all[i].statedLength == nil {
      all[i].isPiece = true
      all[i].isSequel = i != pieces[0] && !all[i].lastsUntilLogsEnd
    }
  }

  private static func manner(of end: ClusterHistory.ProcessEnd) -> String? {
    switch end.manner {
    case .shutdown: end.isSeal ? "sealed" : "shut down"
    case .fatalError: "fatal error"
    case .killed where end.mayBeShutdown: nil
    case .killed: (end.isGuess ? "probably " : "") + "crashed or killed"
    default: nil
    }
  }

  private init(_ lane: StatisticsTimeline.Lane, _ clock: TimelineClock) {
    id = lane.server
    for (span, (from, to)) in zip(lane.spans, clock.stretches(of: id)) {
      let state = ServerCondition.State(span.state)
      let condition = ServerCondition(state, isGuess: span.state == .followed)
      if let last = all.last, last.condition == condition, last.term == span.term, last.to >= from,
        state != .down
      {
        all[all.count - 1].to = max(last.to, to)
      } else {
        all.append(
          Period(condition: condition, from: from, to: to, term: span.term, line: span.begin.position))
      }
    }
  }
}
