/// A period that the diagnosis has found, which the events alone do not show.
package struct PerfettoPeriod: Sendable {
  package enum Track: Hashable, Sendable {
    /// These periods replace the roles that the server's events show; the name is the one that incidents use.
    case server(ServerID, name: String)
    case outages
    case incidents
  }

  let group: GroupID
  let track: Track
  /// Nil if the logs show no condition of the server, so that nothing is drawn.
  let name: String?
  /// In nanoseconds.
  let begin: Int64
  let end: Int64
  let details: String?
  let term: (value: Term, isExact: Bool)?
  let line: SourcePosition?

  package init(
    group: GroupID, track: Track, name: String?, begin: Int64, end: Int64, details: String?,
    term: (value: Term, isExact: Bool)?, line: SourcePosition?
  ) {
    self.group = group
    self.track = track
    self.name = name
    self.begin = PerfettoClock.clamped(begin)
    self.end = PerfettoClock.clamped(max(begin, end))
    self.details = details
    self.term = term
    self.line = line
  }

  func owner(_ symbols: TraceSymbols) -> LineOwner? {
    if case .server(let server, _) = track {
      LineOwner(server: symbols.canonical(server), group: group)
    } else {
      nil
    }
  }
}
