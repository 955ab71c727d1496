import TraceHistory
package import TraceStatistics

package typealias KnownState = (state: ShownState, log: ShownLog)

/// Follows servers through their events for a diagram, with the terms that the history has found for its leaders.
///
/// The history has read the whole trace, so it can know the term of an election whose own line does not show it.
package struct StateTracker {
  private struct Election: Hashable {
    var group: GroupID
    var leader: ServerID
    var line: SourcePosition
  }

  private struct Lane: MixedKey {
    var group: GroupID
    var server: ServerID

    var mixed: UInt64 { UInt64(high: group.rawValue, low: server.rawValue) }
  }

  package var symbols: TraceSymbols?
  private var terms: [Election: Term] = [:]
  /// The lines that start the first process of each server.
  private var firstStarts: Set<SourcePosition> = []

  private var changes = RecordedChanges()
  /// Whether a server that accepts entries can be assumed to have stored them.
  private var trustsServers = true
  private var logs: [Lane: CarriedLog] = [:]

  /// Reads events without the result of a check.
  package init(symbols: TraceSymbols? = nil) { self.symbols = symbols }

  package init(_ report: CheckReport, statistics: StatisticsReport?, symbols: TraceSymbols) {
    self.symbols = symbols
    changes = report.recording.changes
    trustsServers = !report.findsViolation
    for group in statistics?.groups ?? [] {
      firstStarts.formUnion(group.history.servers.compactMap(\.processes.first?.start))
      for row in group.history.leaderships {
        let leader = symbols.canonical(row.leader)
        terms[Election(group: group.group, leader: leader, line: row.start)] = row.term
      }
    }
  }

  /// Whether the event starts the first process that the history knows of its server.
  package func isFirstStart(_ event: TraceEvent) -> Bool {
    event.name == .start && firstStarts.contains(event.position)
  }

  /// Whether a message has added to a log.
  package var hasLogsFromMessages: Bool { logs.values.contains(where: \.isFromMessages) }

  /// The state and the log of the event's server after the event, which must name its server by the canonical number.
  package mutating func state(after event: TraceEvent, from before: ShownState, dialect: SourceDialect)
    -> KnownState
  {
    var state = before
    let lane = Lane(group: event.group, server: event.server)
    if dialect.showsMessages { takeExchange(event, in: lane, from: before) }
    let carriesLog = changes.carriesLogs(of: event.group, dialect)
    if carriesLog, changes.followsFirstEntry(event) { logs[lane, default: CarriedLog()].beginEmpty() }
    state.follow(
      event, with: &logs[lane, default: CarriedLog()], carriesLog: carriesLog, dialect: dialect,
      symbols: symbols)
    if state.role == .known(.leader), !state.term.isExact,
      let term = terms[Election(group: event.group, leader: event.server, line: event.position)]
    {
      state.lead(term, as: event.server)
    }
    return (state, logs[lane]?.shown ?? ShownLog())
  }

  private mutating func takeExchange(_ event: TraceEvent, in lane: Lane, from before: ShownState) {
    var senderLog: ShownLog?
    if case .messageReceived(let message) = event.kind, message.body.comesFromLeader {
      senderLog = logs[Lane(group: event.group, server: message.source)]?.shown
    }
    let ledTerm = event.shownRole == .leader ? event.termAfter ?? before.ledTerm : before.ledTerm
    logs[lane, default: CarriedLog()].takeExchange(
      event, ledTerm: ledTerm, isTrusted: trustsServers, senderLog: senderLog)
  }
}
