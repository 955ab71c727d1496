package import TraceEvents

/// What is known of one server at some line; a value that the trace has not shown, or that may have changed since, is unknown.
///
/// Raft Figure 2 (State).
package struct ComparedState: Hashable, Sendable {
  /// The state behind the properties below, with lower bounds for the values that are not known exactly.
  package private(set) var shown = ShownState()
  /// The server's incarnation, counted from 1.
  package private(set) var incarnation = 1
  private var isStarted = false
  private var log = CarriedLog()

  package var role: Observed<Role> { shown.role }
  package var term: Observed<Term> { shown.term.exact }
  package var votedFor: Observed<ServerID?> { shown.votedFor }
  package var leader: Observed<ServerID?> { shown.leader }
  package var lastLogIndex: Observed<LogIndex> { shown.lastLogIndex.exact }
  package var lastLogTerm: Observed<Term> { shown.lastLogTerm }
  package var commitIndex: Observed<LogIndex> { shown.commitIndex.exact }

  package init() {}

  /// What one line shows.
  package init(_ event: TraceEvent) { take(event, dialect: SourceDialect(), symbols: nil) }

  package static func == (a: ComparedState, b: ComparedState) -> Bool {
    a.shown == b.shown && a.incarnation == b.incarnation && a.isStarted == b.isStarted
  }

  package func hash(into hasher: inout Hasher) {
    hasher.combine(shown)
    hasher.combine(incarnation)
  }

  var seeksOffice: Bool { role == .known(.candidate) || role == .known(.leader) }

  func knows(_ column: ComparedColumn) -> Bool {
    switch column {
    case .role: role.isKnown
    case .term: term.isKnown
    case .votedFor: votedFor.isKnown
    case .leader: leader.isKnown
    case .log: lastLogIndex.isKnown
    case .commitIndex: commitIndex.isKnown
    }
  }

  /// The entry that the lines have shown last at an index.
  func entry(at index: LogIndex) -> LogEntry { log.shown[index] }

  mutating func take(_ event: TraceEvent, dialect: SourceDialect, symbols: TraceSymbols?) {
    shown.follow(event, with: &log, dialect: dialect, symbols: symbols)
    guard event.kind == .start else { return }
    // The first start begins the first incarnation, even after lines of a process that began before the trace.
    if isStarted { incarnation += 1 }
    isStarted = true
  }
}
