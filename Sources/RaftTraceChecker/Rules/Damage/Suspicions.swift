/// Collects what suggests a violation without proving it.
///
/// A report lists it, and does not claim that the property held.
struct Suspicions {
  private var diagnostics = ReportedDiagnostics()
  private var missingEntries = MissingEntries()
  private var regressions = TermRegressions()
  private var claims = LeadershipClaims()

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
  mutating func complete(_ ruling: inout Ruling, _ lifetimes: ClusterLifetimes) {
    let symbols = ruling.symbols
    let violations = ruling.standing.filter { !$0.isRefutation }
    var report = ruling.frame
    report.properties = report.properties.map { claims.completing($0, symbols) }
    report.troubles = diagnostics
    if report.layers.contains(.facts) {
      report.rivals = claims.rivals(unreportedBy: violations, symbols)
      if !ruling.hasProof {
        report.possibleLosses = missingEntries.all(in: lifetimes, symbols) {
          claims.hasLed($1, $2, of: $0, symbols)
        }
        .filter(\.seemAcknowledged)
      }
    }
    let lateLines = report.excusedStates.lateLines
    let setbacks = regressions.unreported(by: violations, lifetimes, report.recording)
    report.setbacks = setbacks.filter { !lateLines.contains($0.position) }.sorted { a, b in
      let first = symbols.sortingName(a.server)
      let second = symbols.sortingName(b.server)
      return first == second ? a.position < b.position : first < second
    }
    ruling.frame = report
    ruling.doubtedProperties.merge(doubtedProperties(in: report)) { _, suspicion in suspicion }
  }

  private func doubtedProperties(in report: CheckReport) -> [PropertyKind: String] {
    var needs: [PropertyKind: String] = [:]
    if !report.rivals.isEmpty { needs[.electionSafety] = "which of a term's suspected leaders was elected" }
    if !diagnostics.secondVotes.isEmpty { needs[.oneVotePerTerm] = "the term of a suspected second vote" }
    for kind in [PropertyKind.termMonotonic, .commitMonotonic] where !report.recording.assumedStarts.isEmpty {
      needs[kind] = "whether a reset term or commit index means a restart"
    }
    for kind in [PropertyKind.termMonotonic, .identityStable]
    where report.setbacks.contains(where: \.suggestsLostDisk) {
      needs[kind] = "whether a term lost in a restart had been persisted"
    }
    return needs
  }
}
