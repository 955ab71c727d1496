public import TraceCore
package import TraceEvidence

/// What is known of one server at some line; a value that the trace has not shown, or that may have changed since, is unknown.
///
/// Raft Figure 2 (State).
public struct ComparedState: Hashable, Sendable {
  /// The state behind the properties below, with lower bounds for the values that are not known exactly.
  package private(set) var shown = ShownState()
  /// The server's incarnation, counted from 1.
  public private(set) var incarnation = 1
  private var isStarted = false
  private var log = CarriedLog()

  public var role: Observed<Role> { shown.role }
  public var term: Observed<Term> { shown.term.exact }
  public var votedFor: Observed<ServerID?> { shown.votedFor }
  public var leader: Observed<ServerID?> { shown.leader }
  public var lastLogIndex: Observed<LogIndex> { shown.lastLogIndex.exact }
  public var lastLogTerm: Observed<Term> { shown.lastLogTerm }
  public var commitIndex: Observed<LogIndex> { shown.commitIndex.exact }

  public init() {}

  /// What one line shows.
  public init(_ event: TraceEvent) { take(event, dialect: SourceDialect(), symbols: nil) }

  public static func == (a: ComparedState, b: ComparedState) -> Bool {
    a.shown == b.shown && a.incarnation == b.incarnation && a.isStarted == b.isStarted
  }

  public func hash(into hasher: inout Hasher) {
    hasher.combine(shown)
    hasher.combine(incarnation)
  }

  mutating func take(_ event: TraceEvent, dialect: SourceDialect, symbols: TraceSymbols?) {
    shown.follow(event, with: &log, dialect: dialect, symbols: symbols)
    guard event.kind == .start else { return }
    // The first start begins the first incarnation, even after lines of a process that began before the trace.
    if isStarted { incarnation += 1 }
    isStarted = true
  }
}
