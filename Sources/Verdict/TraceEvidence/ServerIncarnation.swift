package import TraceCore

/// What earlier lines of a server's current incarnation establish; each start begins a new incarnation.
///
/// Term and role are the last that were shown. If lines are missing, the server may have advanced since, but never gone back.
package struct ServerIncarnation {
  /// 0 for the incarnation whose start is not shown; each start increments it.
  package var incarnation: UInt32
  package var term: Term?
  package var role: Role?
  /// The terms of entries that the log holds for certain, where the trace is complete.
  package var log = KnownLog()
  /// Whether a line shows its end, so that later lines belong to another incarnation.
  package var hasEnded = false
  /// The configuration shown last to be in use.
  var configuration: ConfigurationID?
  /// The last configuration that any line showed; it applies as long as the membership does not change.
  var lastingConfiguration: ConfigurationID?

  package init(incarnation: UInt32 = 0) { self.incarnation = incarnation }

  /// Takes in what an event shows, after the properties have seen it.
  package mutating func advance(past event: TraceEvent) {
    switch event.kind {
    case .start: self = ServerIncarnation(incarnation: incarnation + 1)
    case .stop, .crash: hasEnded = true
    case .configurationInUse(let change): configuration = change.configuration
    case .snapshotInstalled(let snapshot):
      // A source that has not shown a membership come into use may not show the next one either.
      if configuration != nil { configuration = snapshot.configuration.value }
    default: break
    }
    if let shown = event.observation.configuration.value { lastingConfiguration = shown }
    log.consider(event)
    if let shown = event.observation.currentTerm.value {
      if let term, shown > term { role = nil }
      term = shown
    }
    if let shown = event.shownRole { role = shown }
    if case .roleChanged = event.kind, event.observation.moment == .before { role = nil }
  }
}
