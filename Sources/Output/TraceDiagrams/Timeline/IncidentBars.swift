package import RaftTraceChecker
import TraceFormat

/// Puts a group's incidents on the lanes of their servers, and turns its servers' error rates into strips.
struct IncidentBars {
  let group: StatisticsReport.Group
  let clock: TimelineClock
  let words: StatisticsSentences

  /// Shows each incident once: as the reason of a fault that a lane already has, or else as a bar of its own.
  ///
  /// - Parameter cluster: takes the incidents of no single server.
  func add(to servers: inout [Lane], cluster: inout Lane) {
    for incident in group.incidents {
      // The lanes already show shutdowns, removals and kills.
      guard let cause = incident.cause, cause != Cause.killed, !incident.isPlanned,
        incident.isOngoing || !incident.isIrrelevantOnceOver
      else { continue }
      let bar = bar(incident)
      let (culprits, victims) = (
        lanes(of: incident.culprits, in: servers), lanes(of: incident.victims, in: servers)
      )
      let own = culprits.isEmpty ? victims : culprits
      guard !own.isEmpty, ![.split, .refusesWrites].contains(incident.impact) else {
        cluster.incidents.append(bar)
        continue
      }
      // A failed link has two ends, and the fault may be on the lane of either.
      let affected = cause.effect.isAboutLink ? (culprits + victims).uniqued : own
      let faults = affected.compactMap { lane in Self.fault(during: bar, in: servers[lane]).map { (lane, $0) }
      }
      for (lane, i) in faults { servers[lane].bars[i].explain(by: bar) }
      guard faults.isEmpty else { continue }
      if own.count == 1 { servers[own[0]].incidents.append(bar) } else { cluster.incidents.append(bar) }
    }
  }

  private func lanes(of parties: [Party], in rows: [Lane]) -> [Int] {
    rows.indices.filter { i in rows[i].server.map { names(of: $0).contains(where: parties.contains) } == true
    }
  }

  private func names(of server: ServerID) -> [Party] {
    [Party.server(server)] + (group.history.server(server)?.files ?? []).map(Party.file)
  }

  /// The index of the fault that shares the most time with an incident, unless another incident explains it.
  private static func fault(during incident: Lane.Bar, in row: Lane) -> Int? {
    func shared(_ i: Int) -> Int64 {
      min(row.bars[i].to, incident.to) &- max(row.bars[i].from, incident.from)
    }
    return row.bars.indices.filter { i in
      row.bars[i].style?.isTrouble == true && row.bars[i].reason == nil && shared(i) >= 0
    }.max { shared($0) < shared($1) }
  }

  /// All servers get periods of the same length, so that their strips can be compared.
  func rates(of server: ServerID) -> [Lane.Rate] {
    let all = group.situation?.rates ?? []
    let names = names(of: server)
    var sum = ErrorRates().widened(to: all.map(\.rates.width).max() ?? 0)
    for (party, rates) in all where names.contains(party) { sum.add(rates) }
    return sum.periods.compactMap { start, counts in
      let begin = start &+ clock.shift(of: server)
      let (from, to) = (max(begin, clock.range.lowerBound), min(begin &+ sum.width, clock.range.upperBound))
      let slow = counts.slowDisk.count + counts.slowRequests.count
      let errors = max(counts.errors + counts.warnings - slow, 0)
      guard from < to, errors + slow > 0 else { return nil }
      return Lane.Rate(from: from, to: to, errors: errors, slowOperations: slow)
    }
  }

  private func bar(_ incident: Incident) -> Lane.Bar {
    let period = clock.period(of: incident, in: group.history)
    let length = period.upperBound &- period.lowerBound
    let since =
      incident.isOngoing && length > 0 && group.situation?.paste == nil
      ? " (\(DurationWords.whole(.nanoseconds(length))), until the logs end)" : ""
    let (headline, reason) = (incident.headline(words), IncidentSentences(incident, words).reason)
    return Lane.Bar(
      style: .problem(isGuess: incident.isGuess || incident.isEffectGuess), from: period.lowerBound,
      to: period.upperBound, labels: ([headline] + reason.asList).uniqued, title: headline + since,
      line: incident.start, reason: reason)
  }
}

extension Lane.Bar {
  fileprivate mutating func explain(by incident: Self) {
    guard let reason = incident.reason else { return }
    self.reason = reason
    labels = labels.filter { !$0.contains(",") && !$0.contains(reason) }.map { "\($0): \(reason)" } + labels
    title = (title.asList + incident.title.asList).joined(separator: "; ")
  }
}

extension TimelineClock {
  /// The axis positions of an incident's first and last sign; an ongoing one reaches the end of the axis.
  package func period(of incident: Incident, in history: ClusterHistory) -> ClosedRange<Int64> {
    let period = range(of: incident.interval)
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
