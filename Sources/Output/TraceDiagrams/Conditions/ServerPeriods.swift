import RaftTraceChecker
import TraceFormat

/// A server's timeline in the positions of an axis; without timestamps, only the roles that its lines show have one.
struct ServerPeriods {
  typealias Period = ServerCondition.Period

  let id: ServerID
  /// In order, without overlaps.
  private(set) var all: [Period] = []
  /// The certain or possible downtime after each process, by its index.
  private(set) var downtimes: [Int: Period] = [:]

  /// The servers that have lines, or of which the history knows a process or a change of membership.
  static func all(in group: StatisticsReport.Group, _ clock: TimelineClock) -> [ServerPeriods] {
    guard clock.scale == .time else { return group.timeline.lanes.map { ServerPeriods($0, clock) } }
    let others = group.history.servers.filter { server in
      !server.processes.isEmpty || group.history.membershipChanges.contains { $0.server == server.id }
    }
    return (group.timeline.lanes.map(\.server) + others.map(\.id)).uniqued.map {
      ServerPeriods($0, group, clock)
    }
  }

  private init(_ id: ServerID, _ group: StatisticsReport.Group, _ clock: TimelineClock) {
    self.id = id
    guard let timeline = group.timelines[.server(id)] else { return }
    func placed(_ period: ServerTimeline.Period) -> Period {
      let range = clock.range(of: period.during)
      var placed = Period(
        condition: period.condition == .up
          ? ServerCondition(.unknown) : ServerCondition(period.condition, isGuess: period.isGuess),
        from: range.lowerBound, to: range.upperBound, term: period.term, line: period.line,
        isLowerBound: period.isLowerBound,
        lastsUntilLogsEnd: period.during.end >= group.timelines.end && !group.history.isReplaced)
      guard [.down, .unreachable, .cutOff].contains(period.condition), !placed.lastsUntilLogsEnd else {
        return placed
      }
      let incident = group.incidents.first { incident in
        guard let least = incident.atLeast, incident.victims == [.server(id)] else { return false }
        return incident.period.overlaps(range) && (placed.to &- placed.from &- least).magnitude <= least / 10
      }
      placed.statedLength = incident?.statedLength
      return placed
    }
    (all, downtimes) = (timeline.periods.map(placed), timeline.downtimes.mapValues(placed))
    for i in all.indices.dropFirst() where all[i - 1].state.isFault && !all[i].lastsUntilLogsEnd {
      let isBrief = all[i].state == all[i - 1].state || all[i].to &- all[i].from < Interval.second
      all[i].isSequel = all[i].condition.isGuess && isBrief
    }
    if let last = all.last, last.from == last.to, last.state == .unknown { all.removeLast() }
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
