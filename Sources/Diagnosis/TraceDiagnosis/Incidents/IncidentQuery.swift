import TraceCore

/// Lists the effects in a ledger with their causes as incidents.
///
/// It selects and groups claims, and adds none.
struct IncidentQuery {
  /// An incident with its claims, before its evidence is selected.
  private struct Draft {
    var incident: Incident
    var effects: [Claim]
    var causes: [Claim]
  }

  private static let impacts: [Proposition.Kind: Incident.Impact] = [
    .noLeader: .noLeader, .noQuorum: .noLeader, .lacksLeader: .noLeader, .refusesWrites: .refusesWrites,
    .down: .down, .absent: .cutOff,
    .unreachable: .cutOff, .cutOff: .cutOff, .failing: .failing, .cannotJoin: .cannotJoin,
    .lostState: .lostState,
    .removed: .removed, .leadershipEnded: .leaderChange, .keepsLosingLeader: .leaderChange,
    .keepsFailing: .intermittent,
  ]

  let ledger: Ledger
  let seen: Observations
  let history: ClusterHistory
  let evidence: IncidentEvidence

  /// The most serious first.
  var incidents: [Incident] {
    let series = history.finalState.hasShutDown ? [] : ledger.current(.keepsLosingLeader, .keepsFailing)
    let repeated = Set(series.flatMap(occurrences).map(\.id))
    let effects = ledger.all(
      .refusesWrites, .down, .absent, .unreachable, .cutOff, .failing, .cannotJoin, .lostState, .removed,
      .leadershipEnded
    ).filter { isOwnEffect($0) && !repeated.contains($0.id) }
    let alone = ledger.timesAlone.filter { isSeenByNoPeer($0) && !repeated.contains($0.id) }
    var drafts = joined((missingLeaders + series + effects + alone).map(draft))
    if history.finalState.hasShutDown { drafts.removeAll { $0.incident.isOngoing && $0.incident.isPlanned } }
    drafts = drafts.map(withAlikePeers)
    drafts += withoutEffect(besides: drafts)
    return drafts.map(finish).sorted {
      ($0.rank, $1.interval.length, $1.interval.begin) < ($1.rank, $0.interval.length, $0.interval.begin)
    }
  }

  /// The past effects for which a claim about a recurring fault stands; one with a reason of its own stays an incident.
  private func occurrences(of claim: Claim) -> [Claim] {
    guard claim.kind == .keepsLosingLeader || claim.kind == .keepsFailing else { return [] }
    let causes = [nil, Cause.noAnswer, ledger.reason(for: claim)]
    return ledger.premises(of: claim).filter { !$0.isCurrent && causes.contains(ledger.reason(for: $0)) }
  }

  private func isSeenByNoPeer(_ claim: Claim) -> Bool {
    !ledger.has(
      .down, .unreachable, .cutOff, .failing, .leadershipEnded, about: claim.says.subjects[0],
      during: claim.during, slack: Thresholds.staleReport)
  }

  /// False for an effect that only restates another one, and for a change of leader that needs no remark.
  private func isOwnEffect(_ claim: Claim) -> Bool {
    guard let party = claim.subject else { return true }
    switch claim.kind {
    case .cutOff: return claim.says.count == nil
    case .absent: return !claim.isCurrent || !ledger.holds(.unreachable, about: party)
    case .down where hasLeft(party, before: claim): return false
    case .down:
      return ledger.reason(for: claim) != Cause.memberRemoved
        || !ledger.has(.removed, about: party, during: claim.during)
    case .leadershipEnded where ledger.explanation(of: claim) == nil:
      let period = Interval(
        claim.during.begin - Thresholds.staleReport, claim.during.end + Thresholds.staleReport)
      guard let end = claim.leadershipEnd, end.reason == .silent, end.successor != nil else { return false }
      return !ledger.has(.down, .absent, .unreachable, .cutOff, about: party, during: period)
    default: return true
    }
  }

  /// Whether a server was no longer a member when it was stopped, so that the cluster did not miss it.
  private func hasLeft(_ party: Party, before down: Claim) -> Bool {
    let cause = ledger.reason(for: down)
    guard cause == nil || cause == Cause.killed || cause?.isRequestedStop == true else { return false }
    return ledger.current(.removed, about: party).contains { $0.during.begin <= down.during.begin }
  }

  /// The claim that the cluster has no leader or quorum, or else those about servers that have long had no leader.
  private var missingLeaders: [Claim] {
    guard !history.finalState.hasShutDown else { return [] }
    // A quorum that was lost long after the leader is not the outage.
    let cluster = ledger.current(.noLeader, .noQuorum).filter {
      $0.kind == .noLeader || $0.during.begin - Thresholds.staleReport <= ledger.outageBegin
    }
    if let claim = cluster.first(where: { ledger.explanation(of: $0) != nil }) ?? cluster.first {
      // The only voter's own end says more than that the cluster has no leader.
      let isAboutOnlyVoter = claim.says.count == 1 && !ledger.holds(.lacksLeader)
      return isAboutOnlyVoter ? [] : [claim]
    }
    let hasLeader = ledger.holds(.leads)
    return ledger.current(.lacksLeader).filter { claim in
      let isLasting = claim.fact != nil || ledger.premises(of: claim).contains { $0.kind == .reported }
      guard hasLeader else { return isLasting || ledger.explanation(of: claim) != nil || hasSymptom(claim) }
      guard isLasting, let server = claim.subject else { return false }
      return !ledger.holds(.unreachable, .removed, about: server)
    }
  }

  /// Whether a server without a leader also logs what follows from that, such as requests that time out.
  private func hasSymptom(_ lack: Claim) -> Bool {
    ledger.reports.contains {
      $0.problem.effect == .symptom && $0.problem.reporter == lack.subject && !$0.problem.hasEnded
        && $0.during.overlaps(lack.during, slack: Thresholds.reaction)
    }
  }

  private func draft(_ effect: Claim) -> Draft {
    let cause = ledger.cause(of: effect)
    let explanation = ledger.explanation(of: effect)
    var incident = Incident(
      cause: cause?.says.cause, impact: Self.impacts[effect.kind] ?? .none, isOngoing: effect.isCurrent,
      culprits: (cause ?? effect).says.subjects, reporters: cause?.says.others ?? [],
      victims: effect.kind == .noQuorum ? [] : effect.says.subjects,
      atLeast: effect.isCurrent ? nil : effect.says.duration, effects: [effect],
      explanations: explanation.asList, isEffectGuess: effect.isGuess,
      assumption: explanation.flatMap(ledger.doubt(aboutCauseIn:)), interval: effect.during)
    if effect.kind == .lacksLeader, effect.extent == .ended { incident.impact = .cutOff }
    incident.isPlanned = incident.isCausedByRequestedStop || incident.cause == Cause.memberRemoved
    if let removal = removal(ending: effect) {
      incident.isOngoing = false
      incident.interval.end = removal.during.begin
    }
    if incident.impact == .noLeader, let explanation {
      incident.missingVoters = missingVoters(in: explanation)
    }
    return Draft(incident: incident, effects: [effect] + occurrences(of: effect), causes: cause.asList)
  }

  /// The removal of a server that is still down, after which it no longer matters to the cluster.
  private func removal(ending effect: Claim) -> Claim? {
    guard effect.kind == .down, effect.isCurrent else { return nil }
    return ledger.current(.removed, about: effect.subject).first { $0.during.begin > effect.during.begin }
  }

  private func missingVoters(in explanation: Claim) -> [Incident.MissingVoter] {
    ledger.premises(of: explanation).filter { [.down, .absent, .unreachable, .cutOff].contains($0.kind) }
      .flatMap {
        fault in
        (fault.kind == .cutOff ? fault.says.others : fault.says.subjects).map {
          ($0, fault, ledger.explanation(of: fault))
        }
      }
  }

  // MARK: - Several claims in one incident

  /// Joins the drafts that have one cause and overlap.
  ///
  /// The most serious effect, and an ongoing one, stands for all.
  private func joined(_ drafts: [Draft]) -> [Draft] {
    var joined: [Draft] = []
    var latest: [Cause: Int] = [:]
    for draft in drafts.sorted(by: {
      ($0.incident.interval.begin, $0.effects[0].id) < ($1.incident.interval.begin, $1.effects[0].id)
    }) {
      if draft.incident.isOutageWithoutCause,
        let i = joined.firstIndex(where: \.incident.isOutageWithoutCause)
      {
        Self.add(draft, to: &joined[i])
      } else if let cause = draft.incident.cause, let i = latest[cause],
        Self.belongTogether(joined[i].incident, draft.incident)
      {
        Self.add(draft, to: &joined[i])
      } else {
        if let cause = draft.incident.cause { latest[cause] = joined.count }
        joined.append(draft)
      }
    }
    return joined
  }

  private static func belongTogether(_ first: Incident, _ second: Incident) -> Bool {
    let isAboutSameServer =
      second.culprits.contains(where: first.culprits.contains) && first.cause?.isEndOfProcess != true
    if isAboutSameServer { return first.interval.overlaps(second.interval, slack: Thresholds.retry) }
    guard first.interval.overlaps(second.interval), first.isOngoing == second.isOngoing else { return false }
    // Servers that fail or leave one after another have incidents of their own, and the outage begins only with the last.
    let areRemovals = first.impact == .removed && second.impact == .removed
    let areLosses =
      first.cause == Cause.killed || [first, second].allSatisfy { $0.effects[0].kind == .unreachable }
    guard areRemovals || !first.isOngoing && areLosses else { return true }
    return second.interval.begin - first.interval.begin <= Thresholds.staleReport
  }

  /// Whether one statement covers the effects of both; for a cut, the victims or the peers that they miss must be the same.
  private static func haveAlikeEffects(_ main: Incident, _ other: Incident) -> Bool {
    let effect = other.effects[0]
    guard effect.kind == main.effects[0].kind else { return false }
    guard effect.kind == .cutOff else { return true }
    return other.victims == main.victims || main.effects.allSatisfy { $0.says.others == effect.says.others }
  }

  private static func add(_ other: Draft, to draft: inout Draft) {
    func weight(_ incident: Incident) -> (Int, Incident.Impact) {
      (incident.isOngoing ? 0 : 1, incident.impact)
    }
    var main = draft.incident
    var rest = other.incident
    if weight(rest) < weight(main) { swap(&main, &rest) }
    if weight(rest) == weight(main), haveAlikeEffects(main, rest) {
      main.victims = (main.victims + rest.victims).uniqued
      main.atLeast = main.atLeast.flatMap { own in rest.atLeast.map { min(own, $0) } }
      main.isEffectGuess = main.isEffectGuess || rest.isEffectGuess
      main.effects += rest.effects
    }
    if !rest.culprits.allSatisfy(main.culprits.contains) {
      main.assumption = main.assumption ?? rest.assumption
    }
    main.culprits = (main.culprits + rest.culprits).uniqued
    main.reporters = (main.reporters + rest.reporters).uniqued
    main.explanations += rest.explanations
    main.interval = main.interval.union(rest.interval)
    draft = Draft(incident: main, effects: draft.effects + other.effects, causes: draft.causes + other.causes)
  }

  /// Adds the further peers about which the reporters of a missing leader log the same reason.
  private func withAlikePeers(_ draft: Draft) -> Draft {
    guard draft.incident.impact == .noLeader, draft.incident.cause?.effect == .cuts,
      draft.incident.missingVoters.isEmpty
    else { return draft }
    let alike = ledger.sufferings(from: draft.incident.cause).filter {
      $0.says.others == draft.incident.reporters && $0.extent != .ended
    }
    var draft = draft
    draft.incident.culprits = (draft.incident.culprits + alike.flatMap(\.says.subjects)).uniqued
    return draft
  }

  // MARK: - Errors without a known effect

  /// The causes that explain nothing, lasting slowness, and the symptoms of a log that shows nothing else.
  private func withoutEffect(besides drafts: [Draft]) -> [Draft] {
    let used = Set(ledger.derivation(of: drafts.flatMap { $0.effects + $0.incident.explanations }).map(\.id))
    let unused = ledger.all(.suffers).filter { claim in
      guard let cause = claim.says.cause, !cause.isEndOfProcess, cause != Cause.partition else {
        return false
      }
      return !used.contains(claim.id) && !drafts.contains { $0.incident.cause == cause }
    }
    let hasLeader = ledger.holds(.leads)
    let showsNothingElse = !hasLeader && drafts.isEmpty && unused.isEmpty
    let others = ledger.reports.filter { report in
      guard !used.contains(report.observed.id) || outlastsItsEffects(report, in: drafts) else { return false }
      if report.problem.effect == .slows { return true }
      guard showsNothingElse, report.problem.isOpenSymptom else { return false }
      return report.current != nil || !seen.showsLeaderOrFollower
    }
    let claims =
      Dictionary(grouping: unused, by: \.says.cause).values
      + Dictionary(grouping: others, by: \.problem.cause).values.filter {
        deserveIncident($0, hasLeader: hasLeader)
      }.map { $0.map(\.observed) }
    return claims.sorted { $0[0].id < $1[0].id }.map { own in
      let isStillLogged = ledger.derivation(of: own).contains { ($0.fact as? Problem)?.status == .ongoing }
      let isStranded = own.contains { $0.rule?.name == Rule.newAddress.name }
      let incident = Incident(
        cause: own[0].says.cause, isOngoing: (isStillLogged || isStranded) && !seen.isReplaced,
        culprits: own.flatMap(\.says.subjects).uniqued, reporters: own.flatMap(\.says.others).uniqued,
        explanations: own, assumption: own.lazy.compactMap(\.assumption).first,
        interval: own.dropFirst().reduce(own[0].during) { $0.union($1.during) })
      return Draft(incident: incident, effects: [], causes: own)
    }
  }

  /// Whether the reports of one cause matter although they have no known effect.
  private func deserveIncident(_ reports: [Report], hasLeader: Bool) -> Bool {
    let first = reports[0].problem
    guard first.effect == .slows, first.cause?.measure != .disk else { return true }
    if reports.reduce(0, { $0 + $1.problem.count }) >= Thresholds.manyRepetitions { return true }
    // A few slow requests matter only if the logs show neither a leader nor a long time without them.
    return !hasLeader
      && reports.contains { seen.coverage.isNearEnd($0.during.end, within: Thresholds.silence) }
  }

  /// Whether a disk is still slow, although what that did to the cluster is over.
  private func outlastsItsEffects(_ report: Report, in drafts: [Draft]) -> Bool {
    guard report.current != nil, let cause = report.problem.cause, cause.measure == .disk,
      report.problem.count >= Thresholds.repetitions
    else { return false }
    return !drafts.contains { $0.incident.isOngoing && $0.incident.cause == cause }
  }

  private func finish(_ draft: Draft) -> Incident {
    var incident = draft.incident
    incident.clockShift = seen.evidence.clock.largestShift
    incident.isDated = seen.hasTimestamps
    incident.endOfLogs = seen.isReplaced ? nil : seen.end
    incident.isEndShown = (draft.effects.isEmpty ? draft.causes : draft.effects).allSatisfy {
      $0.extent == .ended
    }
    if !incident.isOngoing {
      incident.isRoutine = [.down, .leaderChange].contains(incident.impact) && incident.hasCauseWithoutError
    } else if incident.impact == .down, incident.isCausedByRequestedStop {
      incident.isLastAct = draft.effects.allSatisfy {
        seen.coverage.isNearEnd($0.during.begin, within: Thresholds.shutdown)
      }
    }
    evidence.add(to: &incident, effects: draft.effects, causes: draft.causes)
    if let alone = timeAlone(after: incident) {
      incident.interval.end = alone.during.end
      incident.timeAlone = alone.says.duration
    }
    incident.failedStarts = failedStarts(of: incident, effects: draft.effects)
    return incident
  }

  /// The search for a leader with which the victim of a failed link outlasted the last error about it.
  private func timeAlone(after incident: Incident) -> Claim? {
    guard !incident.isOngoing, incident.impact == .cutOff, incident.victims.count == 1 else { return nil }
    return ledger.timesAlone.last { claim in
      claim.says.subjects == incident.victims && claim.during.overlaps(incident.interval)
        && claim.during.end > incident.interval.end
    }
  }

  /// The least number of starts that failed in a row at one of the incident's servers.
  private func failedStarts(of incident: Incident, effects: [Claim]) -> Int {
    let downs = (effects + incident.missingVoters.map(\.fault)).filter {
      $0.isCurrent == incident.isOngoing && ledger.reason(for: $0) == incident.cause
    }
    return incident.culprits.map { party in
      downs.filter { $0.subject == party }.compactMap { ($0.fact as? ProcessStop)?.failedStarts }.max() ?? 0
    }.min() ?? 0
  }
}

extension Ledger {
  /// What an explanation assumes about the cause or the link; a guess about the effect alone does not count.
  fileprivate func doubt(aboutCauseIn explanation: Claim) -> Assumption? {
    let premises = premises(of: explanation)
    if let doubt = premises[0].assumption { return doubt }
    let inherited = premises.dropFirst().filter { $0.kind != .explains }.compactMap(\.assumption)
    let links = premises.filter { $0.kind == .explains }.compactMap(doubt(aboutCauseIn:))
    return links.first ?? explanation.assumption.flatMap { inherited.contains($0) ? nil : $0 }
  }
}
