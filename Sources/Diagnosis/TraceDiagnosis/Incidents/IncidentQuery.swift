import LoggedErrors
import TraceEvents
import TraceHistory

/// Lists the effects in a ledger with their causes as incidents.
///
/// It selects and groups claims, and must add none: a new conclusion belongs in a rule. Each effect becomes an `IncidentDraft`,
/// `IncidentJoiner` joins those of one cause, and `IdleCauses` adds the errors that explain nothing.
struct IncidentQuery {
  private typealias Draft = IncidentDraft

  private static let impacts: [Proposition.Kind: Incident.Impact] = [
    .noLeader: .noLeader,
    .noQuorum: .noLeader,
    .lacksLeader: .noLeader,
    .refusesWrites: .refusesWrites,
    .down: .down,
    .absent: .cutOff,
    .unreachable: .cutOff,
    .cutOff: .cutOff,
    .failing: .failing,
    .cannotJoin: .cannotJoin,
    .lostState: .lostState,
    .removed: .removed,
    .leadershipEnded: .leaderChange,
    .keepsLosingLeader: .leaderChange,
    .keepsFailing: .intermittent,
  ]

  let ledger: Ledger
  let seen: Observations
  let history: ClusterHistory
  let evidence: IncidentEvidence

  /// The most serious first.
  var incidents: [Incident] {
    var drafts = IncidentJoiner.joined(effects.map(draft))
    if history.finalState.hasShutDown { drafts.removeAll { $0.incident.isOngoing && $0.incident.isPlanned } }
    drafts = drafts.map(withAlikePeers)
    drafts += IdleCauses(ledger: ledger, seen: seen, besides: drafts).drafts
    return drafts.map(finish).sorted(by: Self.isMoreSerious)
  }

  /// By rank; then the longer one, and then the later one.
  private static func isMoreSerious(_ a: Incident, than b: Incident) -> Bool {
    (a.rank, b.interval.length, b.interval.begin) < (b.rank, a.interval.length, a.interval.begin)
  }

  // MARK: - The effects

  private var effects: [Claim] {
    let series = history.finalState.hasShutDown ? [] : ledger.current(.keepsLosingLeader, .keepsFailing)
    let repeated = Set(series.flatMap(occurrences).map(\.id))
    let single = ledger.all(
      .refusesWrites, .down, .absent, .unreachable, .cutOff, .failing, .cannotJoin, .lostState, .removed,
      .leadershipEnded
    ).filter { isOwnEffect($0) && !repeated.contains($0.id) }
    let alone = ledger.timesAlone.filter { isSeenByNoPeer($0) && !repeated.contains($0.id) }
    return missingLeaders + series + single + alone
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
    case .down: return !hasLeft(party, before: claim) && !restatesRemoval(claim, of: party)
    case .leadershipEnded: return ledger.explanation(of: claim) != nil || isOnlySignOfFault(claim, at: party)
    default: return true
    }
  }

  private func restatesRemoval(_ down: Claim, of party: Party) -> Bool {
    ledger.reason(for: down) == Cause.memberRemoved && ledger.has(.removed, about: party, during: down.during)
  }

  /// Whether a leader fell silent and was replaced, and no other claim is about it at that time.
  private func isOnlySignOfFault(_ claim: Claim, at leader: Party) -> Bool {
    guard let end = claim.leadershipEnd, end.reason == .silent, end.successor != nil else { return false }
    let slack = Thresholds.staleReport
    let period = Interval(claim.during.begin - slack, claim.during.end + slack)
    return !ledger.has(.down, .absent, .unreachable, .cutOff, about: leader, during: period)
  }

  /// Whether a server was no longer a member when it was stopped, so that the cluster did not miss it.
  private func hasLeft(_ party: Party, before down: Claim) -> Bool {
    let cause = ledger.reason(for: down)
    let mayBeIntended = cause == nil || cause == Cause.killed || cause?.isRequestedStop == true
    guard mayBeIntended else { return false }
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
    return ledger.current(.lacksLeader).filter { matters($0, hasLeader: hasLeader) }
  }

  /// Whether one server's lack of a leader is an incident of its own.
  private func matters(_ lack: Claim, hasLeader: Bool) -> Bool {
    let isLasting = lack.fact != nil || ledger.premises(of: lack).contains { $0.kind == .reported }
    guard hasLeader else { return isLasting || ledger.explanation(of: lack) != nil || hasSymptom(lack) }
    guard isLasting, let server = lack.subject else { return false }
    return !ledger.holds(.unreachable, .removed, about: server)
  }

  /// Whether a server without a leader also logs what follows from that, such as requests that time out.
  private func hasSymptom(_ lack: Claim) -> Bool {
    ledger.reports.contains { report in
      guard report.problem.effect == .symptom, !report.problem.hasEnded else { return false }
      guard report.problem.reporter == lack.subject else { return false }
      return report.during.overlaps(lack.during, slack: Thresholds.reaction)
    }
  }

  // MARK: - From an effect to its incident

  private func draft(_ effect: Claim) -> Draft {
    let cause = ledger.cause(of: effect)
    let explanation = ledger.explanation(of: effect)
    var incident = Incident(
      cause: cause?.says.cause,
      impact: Self.impacts[effect.kind] ?? .none,
      isOngoing: effect.isCurrent,
      culprits: (cause ?? effect).says.subjects,
      reporters: cause?.says.others ?? [],
      victims: effect.kind == .noQuorum ? [] : effect.says.subjects,
      atLeast: effect.isCurrent ? nil : effect.says.duration,
      effects: [effect],
      explanations: explanation.asList,
      isEffectGuess: effect.isGuess,
      assumption: explanation.flatMap(ledger.doubt(aboutCauseIn:)),
      interval: effect.during)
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
    let premises = ledger.premises(of: explanation)
    let faults = premises.filter { [.down, .absent, .unreachable, .cutOff].contains($0.kind) }
    return faults.flatMap { fault in
      let voters = fault.kind == .cutOff ? fault.says.others : fault.says.subjects
      return voters.map { ($0, fault, ledger.explanation(of: fault)) }
    }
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

  private func finish(_ draft: Draft) -> Incident {
    var incident = draft.incident
    incident.clockShift = seen.evidence.clock.largestShift
    incident.isDated = seen.hasTimestamps
    incident.endOfLogs = seen.isReplaced ? nil : seen.end
    let claims = draft.effects.isEmpty ? draft.causes : draft.effects
    incident.isEndShown = claims.allSatisfy { $0.extent == .ended }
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
    let counts = incident.culprits.map { party in
      let stops = downs.filter { $0.subject == party }.compactMap { $0.fact as? ProcessStop }
      return stops.map(\.failedStarts).max() ?? 0
    }
    return counts.min() ?? 0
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
