package import RaftTraceChecker
import TraceFormat

/// Turns a group's incidents into rows of a timeline, and its servers' error rates into strips.
///
/// Incidents of one cause on the same servers share a row.
struct IncidentRows {
  /// The least serious incidents beyond this many rows are not drawn.
  private static let rowMaximum = 8

  let group: StatisticsReport.Group
  let clock: TimelineClock
  let words: StatisticsSentences

  /// In the order of their first bars.
  var rows: [TimelineScene.Row] {
    var rows: [(first: Incident, row: TimelineScene.Row)] = []
    for incident in group.incidents {
      // The lanes already show shutdowns, removals and kills.
      guard let cause = incident.cause, cause != Cause.killed, !incident.isPlanned else { continue }
      let name = name(of: incident)
      if let i = rows.firstIndex(where: {
        $0.first.cause == cause && $0.first.culprits == incident.culprits && $0.row.name == name
      }) {
        rows[i].row.bars.append(bar(incident, cause))
      } else if rows.count < Self.rowMaximum {
        rows.append((incident, TimelineScene.Row(name: name, bars: [bar(incident, cause)])))
      }
    }
    for i in rows.indices { rows[i].row.bars.sort { $0.from < $1.from } }
    return rows.map(\.row).sorted { $0.bars[0].from < $1.bars[0].from }
  }

  /// All servers get periods of the same length, so that their strips can be compared.
  func rates(of server: ServerID) -> [TimelineScene.Rate] {
    let all = group.situation?.rates ?? []
    let names = [Party.server(server)] + (group.history.server(server)?.files ?? []).map(Party.file)
    var sum = ErrorRates().widened(to: all.map(\.rates.width).max() ?? 0)
    for (party, rates) in all where names.contains(party) { sum.add(rates) }
    return sum.periods.compactMap { start, counts in
      let begin = start &+ clock.shift(of: server)
      let (from, to) = (max(begin, clock.range.lowerBound), min(begin &+ sum.width, clock.range.upperBound))
      let slow = counts.slowDisk.count + counts.slowRequests.count
      let errors = max(counts.errors + counts.warnings - slow, 0)
      guard from < to, errors + slow > 0 else { return nil }
      return TimelineScene.Rate(from: from, to: to, errors: errors, slowOperations: slow)
    }
  }

  /// Names a row after the ends of a broken link, or else "incident", so that it does not look like a lane.
  private func name(of incident: Incident) -> String {
    let others = incident.reporters.filter { !incident.culprits.contains($0) }
    guard incident.cause?.effect.isAboutLink == true, !incident.culprits.isEmpty, !others.isEmpty else {
      return "incident"
    }
    let ends = [incident.culprits, others].map { $0.map { words.name($0) }.uniqued }
    let single = ends.filter { $0.count == 1 }.map { $0[0] }
    return single.count == 2
      ? "link \(single[0]) – \(single[1])" : single.first.map { "links of \($0)" } ?? "links"
  }

  private func bar(_ incident: Incident, _ cause: Cause) -> TimelineScene.Bar {
    let period = clock.period(of: incident, in: group.history)
    let length = period.upperBound &- period.lowerBound
    let since =
      incident.isOngoing && length > 0 ? " (\(DurationWords.rough(length)), until the logs end)" : ""
    let headline = incident.headline(words)
    return TimelineScene.Bar(
      style: .problem(isGuess: incident.isGuess || incident.isEffectGuess), from: period.lowerBound,
      to: period.upperBound,
      labels: [headline + since, headline, words.escaped(cause.summary)].uniqued, title: headline + since,
      line: incident.start)
  }
}

extension TimelineClock {
  /// The axis positions of an incident's first and last sign; an ongoing one reaches the end of the axis.
  package func period(of incident: Incident, in history: ClusterHistory) -> ClosedRange<Int64> {
    let period = incident.period.clamped(to: range)
    if incident.isOngoing { return period.lowerBound...range.upperBound }
    guard incident.impact == .down else { return period }
    // The errors that explain a downtime may begin before it and end after it.
    let moments = incident.victims.compactMap { $0.server.flatMap(history.server) }.flatMap { server in
      zip(server.processes, server.processes.dropFirst()).flatMap { ended, next -> [Int64] in
        guard let start = next.start.flatMap({ at($0, of: server.id) }), period.contains(start) else {
          return []
        }
        return [start] + ended.end.flatMap { bounds(of: $0.moment, of: server.id).latest }.asList
      }
    }
    return (moments.min() ?? period.lowerBound)...(moments.max() ?? period.upperBound)
  }
}
