package import RaftTraceChecker
package import TraceFormat

/// Follows servers through their events for a diagram, with the terms that the history has found for its leaders.
///
/// The history has read the whole trace, so it can know the term of an election whose own line does not show it.
package struct StateTracker {
  private struct Election: Hashable {
    var group: GroupID
    var leader: ServerID
    var line: SourcePosition
  }

  private let symbols: TraceSymbols?
  private var terms: [Election: Term] = [:]
  /// The lines that start the first process of each server.
  private var firstStarts: Set<SourcePosition> = []

  /// Reads events without the result of a check.
  init(symbols: TraceSymbols? = nil) { self.symbols = symbols }

  package init(_ result: CheckResult) {
    symbols = result.symbols
    for group in result.diagnosis.statistics?.groups ?? [] {
      firstStarts.formUnion(group.history.servers.compactMap(\.processes.first?.start))
      for row in group.history.leaderships {
        let leader = result.symbols.canonical(row.leader)
        terms[Election(group: group.group, leader: leader, line: row.start)] = row.term
      }
    }
  }

  /// Whether the event starts the first process that the history knows of its server.
  package func isFirstStart(_ event: TraceEvent) -> Bool {
    event.kind == .start && firstStarts.contains(event.position)
  }

  /// The state of the event's server after the event, which must name its server by the canonical number.
  package func state(after event: TraceEvent, from before: ShownState, dialect: SourceDialect) -> ShownState {
    var state = before
    state.follow(event, dialect: dialect, symbols: symbols)
    if state.role == .known(.leader), !state.term.isExact,
      let term = terms[Election(group: event.group, leader: event.server, line: event.position)]
    {
      state.lead(term, as: event.server)
    }
    return state
  }
}
