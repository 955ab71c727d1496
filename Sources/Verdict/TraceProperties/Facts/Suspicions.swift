import TraceCore

/// Collects what suggests a violation without proving it.
///
/// A report lists it, and does not claim that the property held.
struct Suspicions {
  private var diagnostics = ReportedDiagnostics()
  private var missingEntries = MissingEntries()
  private var regressions = TermRegressions()
  private var claims = LeadershipClaims()

  /// Whether a reader assumed a restart that no line shows.
  var hasAssumedStarts = false

  /// Takes in any event as it was read, including diagnostics.
  mutating func consider(asRead event: TraceEvent) { diagnostics.consider(event) }

  /// Takes in an event of a server or a client, before any restart is inferred from it.
  mutating func consider(ofServerOrClient event: TraceEvent) { missingEntries.consider(event) }

  /// Takes in an event of a server as the properties see it.
  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    regressions.consider(event, context)
    claims.consider(event, context)
  }

  /// Adds the suspicions that no violation covers, and leaves open the properties that they put in doubt.
  mutating func complete(_ report: inout CheckReport, _ lifetimes: ClusterLifetimes, _ symbols: TraceSymbols)
  {
    report.properties = report.properties.map { claims.completing($0, symbols) }
    report.verdict = Verdict(report.properties, report.conformance)
    report.troubles = diagnostics
    if report.layers.contains(.facts) {
      report.rivals = claims.rivals(unreportedBy: report.violations, symbols)
      if report.verdict != .violates {
        report.possibleLosses = missingEntries.all(symbols) { claims.hasLed($1, $2, of: $0, symbols) }
          .filter(\.seemAcknowledged)
      }
    }
    report.setbacks = regressions.unreported(by: report.violations, lifetimes).sorted { a, b in
      let (first, second) = (symbols.sortingName(a.server), symbols.sortingName(b.server))
      return first == second ? a.position < b.position : first < second
    }
    report.leaveDoubtsOpen()
    for name in [PropertyKind.termMonotonic, .commitMonotonic] where hasAssumedStarts {
      report.leaveOpen(name, forWantOf: "whether a reset term or commit index means a restart")
    }
  }
}
