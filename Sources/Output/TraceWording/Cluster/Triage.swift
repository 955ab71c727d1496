import RaftTraceChecker
import TraceFormat

/// Sorts the incidents, warnings and errors of all clusters into those that matter when the logs end, and history.
///
/// What the logs do not show to be over counts as current, so that a short excerpt is never called healthy.
struct Triage {
  let groups: [StatisticsReport.Group]
  /// The main groups of the clusters that no later lifetime has replaced.
  let clusters: [StatisticsReport.Group]
  /// The time of the last line on the common clock; 0 without timestamps.
  let end: Int64

  private(set) var current: [Incident] = []
  private(set) var past: [Incident] = []
  private(set) var currentWarnings: [ClusterWarning] = []
  private(set) var pastWarnings: [ClusterWarning] = []
  /// The recent actions of an operator that suspend Raft's guarantees.
  private(set) var interventions: [ClusterWarning] = []
  /// The warnings without a known effect.
  private(set) var minorWarnings: [ClusterWarning] = []
  /// The errors at the end of the logs that belong to no incident.
  private(set) var errors: [Problem] = []

  private let isPaste: Bool

  init(_ diagnosis: Diagnosis) {
    let all = diagnosis.statistics?.clusters ?? []
    groups = diagnosis.statistics?.groups ?? []
    clusters = all.filter { !$0.history.isReplaced }
    end = all.compactMap { $0.ledger?.timelines.end }.max() ?? 0
    isPaste = all.allSatisfy { $0.situation?.restOfPaste != nil }
    for group in all {
      for incident in group.incidents {
        if isCurrent(incident, in: group) { current.append(incident) } else { past.append(incident) }
      }
    }
    current.sort { ($0.isStray ? -1 : $0.rank) < ($1.isStray ? -1 : $1.rank) }
    current = withoutEchoes(current)
    let byID = Dictionary((groups + all).map { ($0.group, $0) }) { first, _ in first }
    for warning in diagnosis.unexplainedWarnings where !(warning.facts[0] is Incident) {
      add(warning, of: byID[warning.group])
    }
    errors = clusters.flatMap(openErrors)
  }

  /// A time of 0 is unknown, and may be recent.
  func isRecent(_ time: Int64, within span: Int64 = Thresholds.silence) -> Bool {
    time == 0 || Interval(min(time, end), end).length <= span
  }

  private func isCurrent(_ incident: Incident, in group: StatisticsReport.Group) -> Bool {
    guard !group.history.isReplaced else { return false }
    if isEviction(incident, in: group) { return true }
    if incident.impact == .removed {
      // A removal is a fault only for a server that still tries to take part, or whose log is all there is.
      let keepsTrying = incident.evidence.all(Problem.self).contains {
        $0.cause == incident.cause && isRecent($0.lines.latest, within: Thresholds.retry)
          && $0.lines.latest &- incident.period.lowerBound > Thresholds.shutdown
      }
      return incident.isOngoing
        && (keepsTrying || group.logs.compactMap(\.subject).allSatisfy(incident.victims.contains))
    }
    guard !incident.isOngoing else { return true }
    guard isPaste || isRecent(incident.period.upperBound), !group.history.finalState.hasShutDown else {
      return false
    }
    guard let leader = group.leader else {
      let isSucceeded = incident.evidence.all(Failover.self).contains { $0.end.successor != nil }
      let isWorse = group.incidents.first.map { $0.isOngoing && !$0.isVague && !$0.isPlanned } == true
      return !isSucceeded && (isPaste || !isWorse)
        && (!incident.isEndShown || [.leaderChange, .lostState].contains(incident.impact))
    }
    if incident.impact == .none, !incident.isSign,
      isRecent(incident.period.upperBound, within: Thresholds.retry)
    {
      return true
    }
    return !incident.isEndShown && !incident.isRoutine && incident.impact != .leaderChange
      && (incident.cause?.isPermanent == true || isPaste && incident.period.upperBound >= leader.during.begin)
  }

  /// Whether it is a fault that has just ended with the removal of its server, or is that removal.
  private func isEviction(_ incident: Incident, in group: StatisticsReport.Group) -> Bool {
    guard isRecent(incident.period.upperBound, within: Thresholds.retry), !incident.victims.isEmpty else {
      return false
    }
    let own = group.incidents.filter { $0.victims == incident.victims }
    guard let removal = own.first(where: { $0.impact == .removed && $0.isOngoing }),
      isRecent(removal.period.lowerBound, within: Thresholds.retry)
    else { return false }
    return (incident == removal ? own : [incident]).contains {
      !$0.isPlanned && [.down, .cutOff].contains($0.impact)
        && $0.period.lowerBound < removal.period.lowerBound
        && $0.period.upperBound >= removal.period.lowerBound &- Thresholds.reaction
    }
  }

  /// Leaves out the symptoms of a fault, and the same mismatch as the other side reports it.
  private func withoutEchoes(_ incidents: [Incident]) -> [Incident] {
    incidents.reduce(into: []) { kept, incident in
      let isSymptom = incident.isSign && incident.cause?.measure != .disk
      let isEcho = kept.contains { other in
        let named = other.victims + other.culprits
        let isSame = other.cause == incident.cause && incident.cause != nil
        // A server that has yet to join has no state.
        if incident.cause?.effect == .empty, other.impact == .cannotJoin, other.victims == incident.victims {
          return true
        }
        return isSame
          && (other.isStray || incident.impact == .none
            || !incident.isOngoing && incident.culprits.allSatisfy(named.contains))
          || isSymptom && incident.impact == .none && other.impact != .none && !other.isVague
            && !other.isPlanned
      }
      if !isEcho { kept.append(incident) }
    }
  }

  private mutating func add(_ warning: ClusterWarning, of group: StatisticsReport.Group?) {
    let (kind, last) = (warning.kind, warning.evidence.latest)
    let isRestated = current.contains {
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
      return currentWarnings.append(warning)
    case .guaranteesSuspended where isLate && kind != .clusterMismatch:
      return kind == .stateLost ? currentWarnings.append(warning) : interventions.append(warning)
    default: break
    }
    var isCurrent = isLate
    if let leader = group?.leader {
      // An election ends the trouble before it, unless the trouble is that there are so many.
      let isSeries = kind == .leaderChurn
      let isAfterElection =
        last == 0 ? kind.category == .noProgress : last > leader.during.begin &+ Thresholds.reaction
      isCurrent =
        kind != .leaderCrashes && (isSeries || isAfterElection || kind.category == .noProgress)
        && (isPaste
          || isRecent(last, within: kind.category == .noProgress ? Thresholds.retry : Thresholds.present))
    }
    let isOver = group?.history.isReplaced == true || group?.history.finalState.hasShutDown == true
    if !isOver, isCurrent || !warning.claims.isEmpty {
      currentWarnings.append(warning)
    } else if kind == .slowServer {
      minorWarnings.append(warning)
    } else {
      pastWarnings.append(warning)
    }
  }

  private func openErrors(of group: StatisticsReport.Group) -> [Problem] {
    guard let situation = group.situation else { return [] }
    let elected = group.leader?.during.begin
    let actions = interventions.map(\.evidence.latest)
    return ((situation.restOfPaste ?? []).filter(\.isWithinCluster) + situation.otherErrors).filter {
      problem in
      let last = problem.lines.latest
      guard problem.level >= .error || isPaste && elected == nil && isRecent(last) else { return false }
      // Beside a leader, the diagnosis has found an error with a known cause to have no effect.
      guard problem.cause == nil || elected == nil else { return false }
      guard let elected else { return isPaste || isRecent(last) }
      // Servers log errors until they have found a new leader, or have caught up with a recovery.
      return (last == 0 || last > actions.reduce(elected, max) &+ Thresholds.settling)
        && (isPaste || problem.count >= Thresholds.repetitions && isRecent(last, within: Thresholds.present))
    }
  }
}

extension Incident {
  /// Whether its cause is mere slowness, a failed connection or a symptom, all of which other faults bring about.
  var isSign: Bool { isVague || cause?.effect.isNetworkFailure == true || cause?.effect == .slows }
}

extension StatisticsReport.Group {
  /// The claim that a server leads when the logs end.
  var leader: Claim? { ledger?.current(.leads).first }

  /// One claim for each server that has a log.
  var logs: [Claim] { ledger?.all(.logShows) ?? [] }
}

extension [SourcePosition] {
  /// The latest timestamp in nanoseconds; 0 if there is none.
  var latest: Int64 { compactMap { $0.time?.nanoseconds }.max() ?? 0 }
}
