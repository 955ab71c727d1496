package import RaftTraceChecker
import TraceFormat

/// The part of a trace that a reader wants to see.
///
/// Filtered events are not drawn, but still update the servers' states.
package struct EventFilter: Sendable {
  /// Where a part of a trace begins or ends.
  package enum Bound: Hashable, Sendable {
    /// A line of any file, counted from 1.
    case line(UInt32)
    /// A term, the logical clock that servers share.
    case term(Term)

    /// Reads `120` as a line and `t4` as a term.
    package init?(_ text: String) {
      if let line = UInt32(text) {
        self = .line(line)
      } else if text.first == "t", let term = UInt64(text.dropFirst()) {
        self = .term(Term(term))
      } else {
        return nil
      }
    }
  }

  /// Only events at or after this; an event whose term is unknown is before every term.
  package var from: Bound?
  /// Only events at or before this.
  package var to: Bound?
  /// Only events of these servers; all if empty.
  package var servers: [ServerID]
  /// Only this group; if nil, that of the first violation, or else of the first event.
  package var group: GroupID?

  /// Only events in this time; an event without a timestamp passes.
  package var period: Period?
  /// Only the client operations on this key.
  package var key: NameID?

  package init(from: Bound? = nil, to: Bound? = nil, servers: [ServerID] = [], group: GroupID? = nil) {
    self.from = from
    self.to = to
    self.servers = servers
    self.group = group
  }

  /// Whether an event of the diagram's group passes the filter.
  package func admits(_ event: TraceEvent, term: Observed<Term>) -> Bool {
    guard servers.isEmpty || servers.contains(event.server) else { return false }
    if let time = event.time.value, let period, time < period.since ?? time || time > period.until ?? time {
      return false
    }
    if let key, let own = event.kind.operation?.key.value, own != key { return false }
    return !isBefore(event, term, from) && !isAfter(event, term, to)
  }

  func admits(_ selected: SelectedEvent, _ symbols: TraceSymbols?) -> Bool {
    var located = selected.event
    if let symbols { located.position = symbols.located(located.position) }
    return admits(located, term: located.latestTerm(leaving: selected.after))
  }

  private func isBefore(_ event: TraceEvent, _ term: Observed<Term>, _ bound: Bound?) -> Bool {
    switch bound {
    case nil: false
    case .line(let line): event.position.line < line
    case .term(let first): (term.value ?? .zero) < first
    }
  }

  private func isAfter(_ event: TraceEvent, _ term: Observed<Term>, _ bound: Bound?) -> Bool {
    switch bound {
    case nil: false
    case .line(let line): event.position.line > line
    case .term(let last): (term.value ?? .zero) > last
    }
  }
}
