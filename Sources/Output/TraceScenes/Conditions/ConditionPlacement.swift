package import RaftTraceChecker
import TraceFormat
import TraceWording

/// Places the servers' conditions among the rows of a view that lists events, so that it agrees with the timeline.
///
/// A trace without timestamps has no periods to place, and one that records its crashes needs none. Only the end of a
/// server's lines then makes its role unknown.
package struct ConditionPlacement: Sendable {
  package struct Change: Sendable {
    package let server: ServerID
    /// What is shown in place of the role that the server's own lines give; nil if that role holds again.
    package let condition: ServerCondition?
    /// Whether the row's own event causes it; otherwise it comes before the row.
    package var isAtRow = false
    /// Nanoseconds on the common clock; `Int64.min` without timestamps.
    package var time = Int64.min
    /// The period that begins; nil without timestamps, and if the server's own line says as much.
    var period: ServerCondition.Period?
    /// The role that the server's own lines give.
    var role = DrawnRole.unknown
  }

  private var periods: [ServerID: [ServerCondition.Period]] = [:]
  /// The nanoseconds that are added to each server's timestamps to put them on the common clock.
  private var shifts: [ServerID: Int64] = [:]

  /// Whether the conditions come from the diagnosis.
  package var hasPeriods: Bool { !periods.isEmpty }

  /// The time of the last line on the common clock; nil without periods.
  package var end: Int64? { periods.values.compactMap(\.last?.to).max() }

  init() {}

  package init(_ result: CheckResult, group: GroupID?) {
    for cluster in result.diagnosedClusters where cluster.group == group {
      guard case let clock = TimelineClock(cluster, marked: []), clock.scale == .time else { continue }
      for server in ServerPeriods.all(
        in: cluster, clock, words: StatisticsSentences(forDiagrams: result))
      {
        let id = result.symbols.canonical(server.id)
        periods[id] = server.all
        shifts[id] = clock.shift(of: server.id)
      }
    }
  }

  /// The servers that have not been members since before a time.
  func servers(removedBefore time: Int64) -> Set<ServerID> {
    Set(periods.filter { $0.value.last.map { $0.state == .removed && $0.from < time } == true }.keys)
  }

  /// The changes at each row, in order, and as a last element those after all rows.
  ///
  /// - Parameters:
  ///   - rows: events in the order of display.
  ///   - sequel: what follows a row at its server; `.more` if a lack of events there means nothing.
  package func changes(along rows: [SelectedEvent], sequel: (Int) -> SelectedEvent.Sequel) -> [[Change]] {
    hasPeriods ? changesByTime(along: rows) : Self.changesByTerm(along: rows, sequel: sequel)
  }

  private func changesByTime(along rows: [SelectedEvent]) -> [[Change]] {
    let servers = rows.map(\.event.server)
    var own: [ServerID: [Int64]] = [:]
    let times = zip(servers, StrayTimes.repaired(rows.map(\.event.time.value), of: servers)).map {
      server, time in
      let time = max(time.map { $0.nanoseconds &+ (shifts[server] ?? 0) } ?? .min, own[server]?.last ?? .min)
      own[server, default: []].append(time)
      return time
    }
    var cursors = periods.sorted { $0.key < $1.key }.map {
      ConditionCursor(server: $0.key, periods: $0.value, times: own[$0.key] ?? [])
    }
    var now = Int64.min
    return (0...rows.count).map { index in
      now = index < rows.count ? max(now, times[index]) : .max
      var changes = cursors.indices.flatMap { cursors[$0].advance(to: now) }.sorted { $0.time < $1.time }
      if index < rows.count, let i = cursors.firstIndex(where: { $0.server == servers[index] }) {
        changes += cursors[i].take(rows[index]).asList
      }
      return changes
    }
  }

  /// A server is possibly down before a restart that no stop precedes.
  ///
  /// A leader or a candidate whose lines have ended has no known role once the cluster has moved on without it.
  private static func changesByTerm(along rows: [SelectedEvent], sequel: (Int) -> SelectedEvent.Sequel)
    -> [[Change]]
  {
    var changes = [[Change]](repeating: [], count: rows.count + 1)
    var waiting: [(server: ServerID, term: Term?)] = []
    var changed: Set<ServerID> = []
    for (index, row) in rows.enumerated() {
      let server = row.event.server
      let state = row.after
      let role = DrawnRole(row.after)
      if changed.remove(server) != nil {
        changes[index].append(Change(server: server, condition: nil, isAtRow: true))
      }
      waiting.removeAll { $0.server == server }
      if role == .role(.leader) || role == .role(.candidate) {
        // A candidate whose term is unknown may be far behind, but a leader has won a majority.
        let overtaken = waiting.filter { other in
          guard let own = state.term.value, let term = other.term else { return role == .role(.leader) }
          return term < own
        }.map(\.server)
        waiting.removeAll { overtaken.contains($0.server) }
        changed.formUnion(overtaken)
        changes[index] += overtaken.map {
          Change(server: $0, condition: ServerCondition(.unknown), isAtRow: true)
        }
      }
      if sequel(index) == .restart, role != .down, role != .removed {
        changed.insert(server)
        changes[index + 1].append(Change(server: server, condition: ServerCondition(.possiblyDown)))
      } else if sequel(index) != .more, role == .role(.leader) || state.isCampaigning {
        waiting.append((server, state.term.value))
      }
    }
    return changes
  }
}

extension CheckResult {
  var hasServerLogs: Bool { files.contains { $0.format.isLog } }

  /// The groups whose faults only the diagnosis shows, unlike those of a model, a simulation or a test.
  package var diagnosedClusters: [StatisticsReport.Group] {
    guard report.conformance?.completeEvents != report.events else { return [] }
    return (diagnosis.statistics?.groups ?? []).filter { group in
      let recordsCrashes =
        group.ledger?.all(.down).contains { ($0.fact as? ProcessStop)?.isCrash == true } == true
      return hasServerLogs || !group.isFromTest && !recordsCrashes
    }
  }
}
