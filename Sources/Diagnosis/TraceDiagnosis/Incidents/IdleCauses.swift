import LoggedErrors
import TraceEvents
import TraceHistory

/// Drafts an incident for each cause that explains nothing, for lasting slowness, and for the symptoms of a log that shows nothing else.
///
/// These incidents have no effect, so they must not repeat a claim that another incident uses. A disk that is still slow is the exception.
struct IdleCauses {
  private let ledger: Ledger
  private let seen: Observations
  /// The drafts that have an effect.
  private let explained: [IncidentDraft]
  /// The claims on which those rest.
  private let used: Set<Int>
  private let hasLeader: Bool

  init(ledger: Ledger, seen: Observations, besides explained: [IncidentDraft]) {
    self.ledger = ledger
    self.seen = seen
    self.explained = explained
    let claims = explained.flatMap { $0.effects + $0.incident.explanations }
    used = Set(ledger.derivation(of: claims).map(\.id))
    hasLeader = ledger.holds(.leads)
  }

  var drafts: [IncidentDraft] {
    let unused = ledger.all(.suffers).filter(explainsNothing)
    let showsNothingElse = !hasLeader && explained.isEmpty && unused.isEmpty
    let reports = ledger.reports.filter { isWorthListing($0, showsNothingElse: showsNothingElse) }
    let causes = Dictionary(grouping: unused, by: \.says.cause).values
    let reported = Dictionary(grouping: reports, by: \.problem.cause).values.filter(deserveIncident)
    let groups = Array(causes) + reported.map { $0.map(\.observed) }
    return groups.sorted { $0[0].id < $1[0].id }.map(draft)
  }

  private func explainsNothing(_ claim: Claim) -> Bool {
    guard let cause = claim.says.cause, !cause.isEndOfProcess, cause != Cause.partition else { return false }
    return !used.contains(claim.id) && !explained.contains { $0.incident.cause == cause }
  }

  private func isWorthListing(_ report: Report, showsNothingElse: Bool) -> Bool {
    if used.contains(report.observed.id), !outlastsItsEffects(report) { return false }
    if report.problem.effect == .slows { return true }
    guard showsNothingElse, report.problem.isOpenSymptom else { return false }
    return report.current != nil || !seen.showsLeaderOrFollower
  }

  /// Whether a disk is still slow, although what that did to the cluster is over.
  private func outlastsItsEffects(_ report: Report) -> Bool {
    guard let cause = report.problem.cause, cause.measure == .disk else { return false }
    guard report.current != nil, report.problem.count >= Thresholds.repetitions else { return false }
    return !explained.contains { $0.incident.isOngoing && $0.incident.cause == cause }
  }

  /// Whether the reports of one cause matter although they have no known effect.
  private func deserveIncident(_ reports: [Report]) -> Bool {
    let first = reports[0].problem
    guard first.effect == .slows, first.cause?.measure != .disk else { return true }
    if reports.reduce(0, { $0 + $1.problem.count }) >= Thresholds.manyRepetitions { return true }
    // A few slow requests matter only if the logs show neither a leader nor a long time without them.
    guard !hasLeader else { return false }
    return reports.contains { seen.coverage.isNearEnd($0.during.end, within: Thresholds.silence) }
  }

  /// The incident of the claims about one cause.
  private func draft(_ claims: [Claim]) -> IncidentDraft {
    let isStillLogged = ledger.derivation(of: claims).contains { ($0.fact as? Problem)?.status == .ongoing }
    let isStranded = claims.contains { $0.rule?.name == DiagnosisRule.newAddress.name }
    let incident = Incident(
      cause: claims[0].says.cause,
      isOngoing: (isStillLogged || isStranded) && !seen.isReplaced,
      culprits: claims.flatMap(\.says.subjects).uniqued,
      reporters: claims.flatMap(\.says.others).uniqued,
      explanations: claims,
      assumption: claims.lazy.compactMap(\.assumption).first,
      interval: claims.dropFirst().reduce(claims[0].during) { $0.union($1.during) })
    return IncidentDraft(incident: incident, effects: [], causes: claims)
  }
}
