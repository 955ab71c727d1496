package import TraceCore

/// The incidents, warnings and errors of all clusters, divided into those that are open when the logs end, and history.
///
/// A fault ends with evidence about its subject. What a paste does not show to be over stays open.
package struct OpenFindings: Sendable {
  /// The most serious first.
  package private(set) var incidents: [Incident] = []
  /// The open incidents that are only symptoms, unless another incident accounts for them.
  package private(set) var symptoms: [Incident] = []
  package private(set) var pastIncidents: [Incident] = []
  package private(set) var warnings: [ClusterWarning] = []
  package private(set) var pastWarnings: [ClusterWarning] = []
  /// The recent actions of an operator that suspend Raft's guarantees.
  package private(set) var interventions: [ClusterWarning] = []
  /// The warnings without a known effect.
  package private(set) var minorWarnings: [ClusterWarning] = []
  /// The errors at the end of the logs that belong to no incident.
  package private(set) var errors: [Problem] = []

  /// The time of the last line on the common clock; nil without timestamps.
  package let end: WallTime?
  package let isPaste: Bool

  /// - Parameter warnings: those that no incident explains.
  init(_ statistics: StatisticsReport, warnings: [ClusterWarning]) {
    let clusters = statistics.clusters
    end = clusters.compactMap { $0.ledger?.timelines.end }.max()
    isPaste = clusters.allSatisfy { $0.situation?.paste != nil }
    var open: [Incident] = []
    for group in clusters {
      for incident in group.incidents {
        if isOpen(incident, in: group) { open.append(incident) } else { pastIncidents.append(incident) }
      }
    }
    open = Self.withoutEchoes(open.sorted { ($0.isStray ? -1 : $0.rank) < ($1.isStray ? -1 : $1.rank) })
    (incidents, symptoms) = (open.filter { !$0.isSymptom }, open.filter(\.isSymptom))
    let groups = Dictionary((statistics.groups + clusters).map { ($0.group, $0) }) { first, _ in first }
    for warning in warnings where !(warning.facts[0] is Incident) { add(warning, of: groups[warning.group]) }
    errors = clusters.filter { !$0.history.isReplaced }.flatMap(openErrors)
  }

  /// An unknown time may be recent.
  package func isRecent(_ time: WallTime?, within span: Duration = Thresholds.silence) -> Bool {
    guard let time, let end else { return true }
    return end - time <= span
  }

  private func isOpen(_ incident: Incident, in group: StatisticsReport.Group) -> Bool {
    guard !group.history.isReplaced else { return false }
    // The last servers of a cluster that is shut down lose their quorum, and time out.
    if group.history.finalState.hasShutDown { return incident.isOngoing && !incident.isSign }
    if let eviction = eviction(of: incident.victims, in: group), eviction.contains(incident) { return true }
    if incident.impact == .removed { return incident.isOngoing && stillTakesPart(after: incident, in: group) }
    guard !incident.isOngoing else { return true }
    let removed = group.ledger?.current(.removed).compactMap(\.subject) ?? []
    if !incident.victims.isEmpty, incident.victims.allSatisfy(removed.contains) { return false }
    guard isPaste || isRecent(incident.period?.end) else { return false }
    guard let leader = group.leader else {
      let isSucceeded = incident.evidence.all(Failover.self).contains { $0.end.successor != nil }
      let isOvertaken = group.incidents.first.map { $0.isOngoing && !$0.isVague && !$0.isPlanned } == true
      return !isSucceeded && (isPaste || !isOvertaken)
        && (!incident.isEndShown || [.leaderChange, .lostState].contains(incident.impact))
    }
    if incident.impact == .none, !incident.isSign,
      isRecent(incident.period?.end, within: Thresholds.retry)
    {
      return true
    }
    return !incident.isEndShown && !incident.isRoutine && incident.impact != .leaderChange
      && (incident.cause?.isPermanent == true || isPaste && incident.interval.end >= leader.during.begin)
  }

  /// A removal is a fault only for a server that still tries to take part, or whose log is all there is.
  private func stillTakesPart(after removal: Incident, in group: StatisticsReport.Group) -> Bool {
    let keepsTrying = removal.evidence.all(Problem.self).contains {
      $0.cause == removal.cause && isRecent($0.lines.latest, within: Thresholds.retry)
        && $0.lines.latest.isAfter(removal.interval.begin + Thresholds.shutdown)
    }
    // A server that is started after its removal was meant to run.
    let wasStarted = (group.ledger?.all(.started) ?? []).contains {
      $0.says.subjects == removal.victims && $0.during.begin > removal.interval.begin
        && isRecent($0.during.begin)
    }
    return keepsTrying || wasStarted || group.logs.compactMap(\.subject).allSatisfy(removal.victims.contains)
  }

  /// A recent fault and the removal with which the program itself answered it, unless a server has been added since.
  ///
  /// An operator's removal ends the fault of its server, but nobody has attended to this one.
  private func eviction(of servers: [Party], in group: StatisticsReport.Group) -> [Incident]? {
    guard let situation = group.situation, !situation.evictions.isEmpty, !servers.isEmpty,
      case let own = group.incidents.filter({ $0.victims == servers }),
      let removal = own.first(where: { $0.impact == .removed && $0.isOngoing }),
      case let removed = removal.interval.begin, isRecent(removed, within: Thresholds.recurrence),
      situation.evictions.contains(where: { Interval($0, removed).length <= Thresholds.reaction }),
      !situation.plannedChanges.contains(where: { $0.kind == .replacement(of: servers[0]) })
    else { return nil }
    let faults = own.filter {
      !$0.isPlanned && [.down, .cutOff].contains($0.impact) && $0.interval.begin < removed
        && $0.interval.end >= removed - Thresholds.reaction
    }
    return faults.isEmpty ? nil : faults + [removal]
  }

  /// Leaves out the signs of another incident, and the same mismatch as the other side reports it.
  private static func withoutEchoes(_ incidents: [Incident]) -> [Incident] {
    incidents.reduce(into: []) { kept, incident in
      if !kept.contains(where: incident.isEcho) { kept.append(incident) }
    }
  }

  private mutating func add(_ warning: ClusterWarning, of group: StatisticsReport.Group?) {
    let (kind, last) = (warning.kind, warning.evidence.latest)
    let isRestated = incidents.contains {
      $0.impact == .noLeader ? kind == .leaderless : $0.impact == .leaderChange && kind == .leaderChurn
    }
    guard !isRestated else { return }
    let isLate = isPaste || isRecent(last)
    switch kind.category {
    case .doubtfulInput,
      .suspectedViolation where kind == .missingStep:
      return minorWarnings.append(warning)
    case .failedTest,
      .suspectedViolation where kind != .panic:
      return warnings.append(warning)
    case .guaranteesSuspended where isLate && kind != .clusterMismatch:
      return kind == .stateLost ? warnings.append(warning) : interventions.append(warning)
    default: break
    }
    let isOver = group?.history.isReplaced == true || group?.history.finalState.hasShutDown == true
    let lasts = group?.leader.map { outlasts(warning, electionAt: $0.during.begin) } ?? isLate
    if !isOver, lasts || !warning.claims.isEmpty {
      warnings.append(warning)
    } else if kind == .slowServer {
      minorWarnings.append(warning)
    } else {
      pastWarnings.append(warning)
    }
  }

  /// An election ends the trouble before it, unless the trouble is that there are so many, or that a follower is stuck.
  private func outlasts(_ warning: ClusterWarning, electionAt elected: WallTime) -> Bool {
    let (kind, last) = (warning.kind, warning.evidence.latest)
    let isStall = kind.category == .noProgress
    let isAfterElection = last.isAfter(elected + Thresholds.reaction)
    return kind != .leaderCrashes && (kind == .leaderChurn || isStall || isAfterElection)
      && (isPaste || isRecent(last, within: isStall ? Thresholds.retry : Thresholds.present))
  }

  private func openErrors(of group: StatisticsReport.Group) -> [Problem] {
    guard let situation = group.situation, !group.history.finalState.hasShutDown else { return [] }
    let all = (situation.paste?.rest ?? []).filter(\.isWithinCluster) + situation.otherErrors
    guard let elected = group.leader?.during.begin else {
      return all.filter {
        $0.level >= .error ? isPaste || isRecent($0.lines.latest) : isPaste && isRecent($0.lines.latest)
      }
    }
    // Servers log errors until they have found a new leader, or have caught up with a recovery.
    let settled = interventions.compactMap(\.evidence.latest).reduce(elected, max) + Thresholds.settling
    return all.filter { problem in
      let last = problem.lines.latest
      let isRepeated = problem.count >= Thresholds.repetitions && isRecent(last, within: Thresholds.present)
      // Beside a leader, the diagnosis has found an error with a known cause to have no effect.
      return problem.level >= .error && problem.cause == nil && !last.isAtOrBefore(settled)
        && (isPaste || isRepeated)
    }
  }
}

extension Incident {
  /// Whether it adds nothing to a more serious incident.
  fileprivate func isEcho(of other: Incident) -> Bool {
    // A server that has yet to join has no state, and one that began a cluster of its own never answered.
    if cause?.effect == .empty, other.impact == .cannotJoin, other.victims == victims { return true }
    if cause == Cause.neverStarted, other.isStray { return true }
    if let cause, cause == other.cause {
      let isCovered = !isOngoing && culprits.allSatisfy((other.victims + other.culprits).contains)
      if other.isStray || impact == .none || isCovered { return true }
    }
    let hasEffect = other.impact != .none && !other.isVague && !other.isPlanned
    return isSign && cause?.measure != .disk && impact == .none && hasEffect
  }
}

extension StatisticsReport.Group {
  /// The claim that a server leads when the logs end.
  package var leader: Claim? { ledger?.current(.leads).first }

  /// One claim for each server that has a log.
  package var logs: [Claim] { ledger?.all(.logShows) ?? [] }

  /// The same, or none if the logs have no timestamps.
  package var datedLogs: [Claim] { ledger?.isDated == true ? logs : [] }
}

extension [SourcePosition] {
  /// The latest timestamp; nil if there is none.
  package var latest: WallTime? { compactMap(\.time).max() }
}
