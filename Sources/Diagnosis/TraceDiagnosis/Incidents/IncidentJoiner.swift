import LoggedErrors
import TraceEvents
import TraceHistory

/// Joins the drafts that have one cause and overlap.
///
/// The most serious effect, and an ongoing one, stands for all. A joined incident must state nothing that is false for one of its
/// victims, so it takes over only the victims of an alike effect. Every draft must have an effect.
enum IncidentJoiner {
  static func joined(_ drafts: [IncidentDraft]) -> [IncidentDraft] {
    var joined: [IncidentDraft] = []
    var latest: [Cause: Int] = [:]
    for draft in drafts.sorted(by: beginsEarlier) {
      if let i = partner(of: draft.incident, among: joined, latest: latest) {
        joined[i] = IncidentDraft(
          incident: union(joined[i].incident, draft.incident),
          effects: joined[i].effects + draft.effects,
          causes: joined[i].causes + draft.causes)
      } else {
        if let cause = draft.incident.cause { latest[cause] = joined.count }
        joined.append(draft)
      }
    }
    return joined
  }

  private static func beginsEarlier(_ a: IncidentDraft, than b: IncidentDraft) -> Bool {
    (a.incident.interval.begin, a.effects[0].id) < (b.incident.interval.begin, b.effects[0].id)
  }

  /// The index of the draft that an incident joins; `latest` has that of the last draft with each cause.
  private static func partner(of incident: Incident, among joined: [IncidentDraft], latest: [Cause: Int])
    -> Int?
  {
    if incident.isOutageWithoutCause, let i = joined.firstIndex(where: \.incident.isOutageWithoutCause) {
      return i
    }
    guard let cause = incident.cause, let i = latest[cause] else { return nil }
    return belongTogether(joined[i].incident, incident) ? i : nil
  }

  private static func belongTogether(_ first: Incident, _ second: Incident) -> Bool {
    let shareCulprit = second.culprits.contains(where: first.culprits.contains)
    if shareCulprit, first.cause?.isEndOfProcess != true {
      return first.interval.overlaps(second.interval, slack: Thresholds.retry)
    }
    guard first.interval.overlaps(second.interval), first.isOngoing == second.isOngoing else { return false }
    // Servers that fail or leave one after another have incidents of their own, and the outage begins only with the last.
    let areRemovals = first.impact == .removed && second.impact == .removed
    let areLosses =
      first.cause == Cause.killed || [first, second].allSatisfy { $0.effects[0].kind == .unreachable }
    let arePastLosses = areLosses && !first.isOngoing
    guard areRemovals || arePastLosses else { return true }
    return second.interval.begin - first.interval.begin <= Thresholds.staleReport
  }

  /// Whether one statement covers the effects of both; for a cut, the victims or the peers that they miss must be the same.
  private static func haveAlikeEffects(_ main: Incident, _ other: Incident) -> Bool {
    let effect = other.effects[0]
    guard effect.kind == main.effects[0].kind else { return false }
    guard effect.kind == .cutOff else { return true }
    return other.victims == main.victims || main.effects.allSatisfy { $0.says.others == effect.says.others }
  }

  /// The lower, the more serious.
  private static func rank(_ incident: Incident) -> (Int, Incident.Impact) {
    (incident.isOngoing ? 0 : 1, incident.impact)
  }

  private static func union(_ first: Incident, _ second: Incident) -> Incident {
    var main = first
    var rest = second
    if rank(rest) < rank(main) { swap(&main, &rest) }
    if rank(rest) == rank(main), haveAlikeEffects(main, rest) {
      main.victims = (main.victims + rest.victims).uniqued
      main.atLeast = main.atLeast.flatMap { own in rest.atLeast.map { min(own, $0) } }
      main.isEffectGuess = main.isEffectGuess || rest.isEffectGuess
      main.effects += rest.effects
    }
    let addsCulprit = !rest.culprits.allSatisfy(main.culprits.contains)
    if addsCulprit, main.assumption == nil { main.assumption = rest.assumption }
    main.culprits = (main.culprits + rest.culprits).uniqued
    main.reporters = (main.reporters + rest.reporters).uniqued
    main.explanations += rest.explanations
    main.interval = main.interval.union(rest.interval)
    return main
  }
}
