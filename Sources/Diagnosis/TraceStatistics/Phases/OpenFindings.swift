import LoggedErrors
package import TraceDiagnosis
package import TraceEvents
package import TraceHistory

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
  /// The servers that the cluster removed because they had failed, and that nobody has replaced.
  package private(set) var evicted: [Party] = []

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
      let left = clusters.filter { $0.group != group.group }.flatMap(\.foundersOfSplit)

      let formerMembers = FormerMembers(group)
      if !group.isOver { evicted += formerMembers.evicted }
      for incident in group.incidents where !incident.isOnlyAbsence(of: left) {
        if isOpen(incident, in: group, formerMembers) {
          open.append(incident)
        } else {
          pastIncidents.append(incident)
        }
      }
    }
    open = Self.withoutEchoes(open.sorted { $0.rankWithStraysFirst < $1.rankWithStraysFirst })
    incidents = open.filter { !$0.isSymptom }
    symptoms = open.filter(\.isSymptom)
    let groups = Dictionary((statistics.groups + clusters).map { ($0.group, $0) }) { first, _ in first }
    for warning in warnings where !(warning.facts[0] is Incident) { add(warning, of: groups[warning.group]) }
    errors = clusters.filter { !$0.history.isReplaced }.flatMap(openErrors)
  }

  /// An unknown time may be recent.
  package func isRecent(_ time: WallTime?, within span: Duration = Thresholds.silence) -> Bool {
    guard let time, let end else { return true }
    return end - time <= span
  }

  /// Whether the most serious incident is that two lifetimes of the cluster run at the same time.
  package var isAboutSplit: Bool { incidents.first?.impact == .split }

  /// Whether the most serious incident is that writes may be lost, so that a leader is no sign of health.
  var isAboutLostData: Bool { incidents.first?.impact == .dataAtRisk }

  /// Whether the most serious incident is that a server began a cluster of its own.
  var isAboutStray: Bool { incidents.first?.isStray == true }

  /// Whether a fault that was last seen at a time may still hold; in a paste, its age does not matter.
  private func mayPersist(lastSeen time: WallTime?, within span: Duration = Thresholds.silence) -> Bool {
    isPaste || isRecent(time, within: span)
  }

  private func isOpen(_ incident: Incident, in group: StatisticsReport.Group, _ formerMembers: FormerMembers)
    -> Bool
  {
    guard !group.history.isReplaced else { return false }
    if incident.impact == .dataAtRisk { return true }
    // The last servers of a cluster that is shut down lose their quorum, and time out.
    if group.history.finalState.hasShutDown { return incident.isOngoing && !incident.isSign }
    if let isOpen = formerMembers.isOpen(incident) { return isOpen }
    guard !incident.isOngoing else { return true }
    guard mayPersist(lastSeen: incident.period?.end) else { return false }
    guard let leader = group.leader else { return staysOpenWithoutLeader(incident, in: group) }
    return staysOpen(incident, beside: leader)
  }

  /// Whether an incident that is no longer ongoing still counts in logs that end without a known leader.
  private func staysOpenWithoutLeader(_ incident: Incident, in group: StatisticsReport.Group) -> Bool {
    guard !incident.endedInFailover else { return false }
    if !isPaste, group.hasOngoingDefiniteFault { return false }
    return !incident.isEndShown || [.leaderChange, .lostState].contains(incident.impact)
  }

  /// Whether an incident that is no longer ongoing still counts, although a server leads when the logs end.
  private func staysOpen(_ incident: Incident, beside leader: Claim) -> Bool {
    if incident.isCauseWithoutEffect, isRecent(incident.period?.end, within: Thresholds.retry) { return true }
    guard !incident.isSettledByLeader else { return false }
    if incident.cause?.isPermanent == true { return true }
    return isPaste && incident.interval.end >= leader.during.begin
  }

  /// Leaves out the signs of another incident, and the same mismatch as the other side reports it.
  private static func withoutEchoes(_ incidents: [Incident]) -> [Incident] {
    incidents.reduce(into: []) { kept, incident in
      if !kept.contains(where: incident.isEcho) { kept.append(incident) }
    }
  }

  private mutating func add(_ warning: ClusterWarning, of group: StatisticsReport.Group?) {
    let kind = warning.kind
    let last = warning.evidence.latest
    guard !incidents.contains(where: { $0.restates(kind) }) else { return }
    // A program announces a recovery before it reads the file.
    if kind == .forcedMembership, incidents.contains(where: { $0.cause == Cause.recoveryFailed }) { return }
    let isLate = mayPersist(lastSeen: last)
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
    // A server whose link keeps breaking follows the leader between the breaks, so that proves no repair.
    let isolated = warning.facts.all(Isolation.self).map(\.server)
    let mayRecur = isLate && Set(isolated).count < isolated.count
    let isSingleIsolation = kind == .noQuorum && warning.claims.isEmpty && !mayRecur
    let endsWithRejoining = kind == .slowServer || isSingleIsolation
    let hasRejoined = endsWithRejoining && group?.hasRejoined(warning.servers, after: last) == true
    let isOver = group?.isOver == true || hasRejoined || group?.endsWithRemoval(warning) == true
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
    let kind = warning.kind
    let last = warning.evidence.latest
    guard kind != .leaderCrashes else { return false }
    if kind.category == .noProgress { return mayPersist(lastSeen: last, within: Thresholds.retry) }
    guard kind == .leaderChurn || last.isAfter(elected + Thresholds.reaction) else { return false }
    return mayPersist(lastSeen: last, within: Thresholds.present)
  }

  private func openErrors(of group: StatisticsReport.Group) -> [Problem] {
    guard let situation = group.situation, !group.history.finalState.hasShutDown else { return [] }
    let all =
      (situation.paste?.rest ?? []).filter(\.isWithinCluster) + situation.otherErrors.filter { !$0.hasEnded }
    guard let elected = group.leader?.during.begin else {
      return all.filter { problem in
        let last = problem.lines.latest
        if problem.level >= .error { return mayPersist(lastSeen: last) }
        return isPaste && isRecent(last)
      }
    }
    // Servers log errors until they have found a new leader, or have caught up with a recovery.
    let settled = interventions.compactMap(\.evidence.latest).reduce(elected, max) + Thresholds.settling
    return all.filter { problem in
      let last = problem.lines.latest
      // Beside a leader, the diagnosis has found an error with a known cause to have no effect.
      guard problem.isErrorWithoutCause, !last.isAtOrBefore(settled) else { return false }
      let isRepeated = problem.count >= Thresholds.repetitions && isRecent(last, within: Thresholds.present)
      return isPaste || isRepeated
    }
  }
}

extension Incident {
  fileprivate var rankWithStraysFirst: Int { isStray ? -1 : rank }

  /// Whether it lasts only because some servers have left for another cluster, where they may work well.
  fileprivate func isOnlyAbsence(of departed: [Party]) -> Bool {
    isOngoing && [.down, .cutOff, .none].contains(impact) && !culprits.isEmpty
      && culprits.allSatisfy(departed.contains)
  }

  /// Whether the logs name more than a symptom, and no operator asked for it.
  fileprivate var isDefiniteFault: Bool { !isVague && !isPlanned }

  /// Whether it has no known effect, and yet is more than a sign of another fault; a slow disk is only a sign.
  fileprivate var isCauseWithoutEffect: Bool { impact == .none && !isSign }

  /// Whether a leader that it cost has a successor.
  fileprivate var endedInFailover: Bool { evidence.all(Failover.self).contains { $0.end.successor != nil } }

  /// Whether it is history once the cluster has a leader, whatever its cause.
  fileprivate var isSettledByLeader: Bool { isEndShown || isRoutine || impact == .leaderChange }

  /// Whether its impact is what a kind of warning says.
  fileprivate func restates(_ kind: WarningKind) -> Bool {
    switch impact {
    case .noLeader: kind == .leaderless
    case .leaderChange: kind == .leaderChurn
    default: false
    }
  }

  /// Whether it adds nothing to a more serious incident.
  fileprivate func isEcho(of other: Incident) -> Bool {
    // A server that has yet to join has no state, and one that began a cluster of its own never answered.
    if cause?.effect == .empty, other.impact == .cannotJoin, other.victims == victims { return true }
    if cause == Cause.neverStarted, other.isStray { return true }
    if impact == .lostState, other.cause == Cause.lostWrites { return true }
    return repeatsCause(of: other) || mayBeSign(of: other) || repeatsFailedLink(of: other)
  }

  /// Whether it is only another way in which connections fail to peers that are known to be out of reach.
  private func repeatsFailedLink(of other: Incident) -> Bool {
    guard cause?.effect.isNetworkFailure == true, other.cause?.effect.isNetworkFailure == true else {
      return false
    }
    return !culprits.isEmpty && culprits.allSatisfy(other.culprits.contains)
      && [.none, other.impact].contains(impact)
  }

  /// Whether it has the cause of another incident, and no effect or culprit that deserves its own report.
  private func repeatsCause(of other: Incident) -> Bool {
    guard let cause, cause == other.cause else { return false }
    let isCovered = !isOngoing && culprits.allSatisfy((other.victims + other.culprits).contains)
    return other.isStray || impact == .none || isCovered
  }

  /// Whether it is a sign without an effect, and not one of a disk, beside a definite fault that has an effect.
  private func mayBeSign(of other: Incident) -> Bool {
    guard impact == .none, other.impact != .none else { return false }
    return isSign && cause?.measure != .disk && other.isDefiniteFault
  }
}

extension Problem {
  fileprivate var isErrorWithoutCause: Bool { level >= .error && cause == nil }
}

extension StatisticsReport.Group {
  /// The claim that a server leads when the logs end.
  package var leader: Claim? { ledger?.current(.leads).first }

  /// One claim for each server that has a log.
  package var logs: [Claim] { ledger?.all(.logShows) ?? [] }

  /// The same, or none if the logs have no timestamps.
  package var datedLogs: [Claim] { ledger?.isDated == true ? logs : [] }

  /// The servers that began this lifetime, if the earlier one still runs.
  fileprivate var foundersOfSplit: [Party] {
    incidents.filter { $0.impact == .split && $0.isOngoing }.flatMap(\.culprits)
  }

  /// Whether the cluster was shut down, or a later lifetime has replaced it.
  fileprivate var isOver: Bool { history.isReplaced || history.finalState.hasShutDown }

  /// Whether servers began to follow the leader after the last line of a stall, or of their unanswered campaigns.
  fileprivate func hasRejoined(_ servers: [ServerID], after report: WallTime?) -> Bool {
    guard let report, leader != nil, !servers.isEmpty else { return false }
    return servers.allSatisfy { server in
      let periods = ledger?.timelines[.server(server)]?.periods ?? []
      return (periods.reversed().prefix { $0.condition == .follower }.last?.during.begin).isAtOrAfter(
        report - Thresholds.reaction)
    }
  }

  /// Whether a warning only says that peers rejected servers between their removal and their exit.
  fileprivate func endsWithRemoval(_ warning: ClusterWarning) -> Bool {
    guard warning.kind == .notAMember, let last = warning.evidence.latest, let ledger else { return false }
    let reports = warning.facts.all(ReportedProblem.self)
    guard !reports.isEmpty, !reports.contains(where: \.isFromNonvoter) else { return false }
    return reports.flatMap(\.peers).allSatisfy { peer in
      ledger.current(.removed, about: .server(peer)).contains {
        last <= $0.during.begin + Thresholds.shutdown
      }
    }
  }

  /// Whether the most serious incident is a definite fault that lasts until the logs end.
  fileprivate var hasOngoingDefiniteFault: Bool {
    guard let worst = incidents.first else { return false }
    return worst.isOngoing && worst.isDefiniteFault
  }
}

extension [SourcePosition] {
  /// The latest timestamp; nil if there is none.
  package var latest: WallTime? { compactMap(\.time).max() }
}
