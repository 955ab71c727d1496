import TraceDiagnosis
import TraceEvents
import TraceHistory

/// The servers that were removed from a cluster, and whether it still misses them.
///
/// An operator's removal ends the faults of its server. If the program removed a failed server by itself, nobody has attended to
/// it, and the cluster is degraded until it has its former size.
struct FormerMembers {
  private(set) var evicted: [Party] = []
  private let group: StatisticsReport.Group
  private let removals: [Claim]

  init(_ group: StatisticsReport.Group) {
    self.group = group
    removals = group.ledger?.current(.removed) ?? []
    let evictions = removals.filter(isEviction).sorted { $0.during.begin < $1.during.begin }
    guard let first = evictions.first?.during.begin else { return }
    let newVoters = group.history.membershipChanges.count {
      [.added, .promoted].contains($0.kind)
        && $0.lines.latest.isAfter(failure(before: evictions[0])?.during.begin ?? first)
    }
    evicted = evictions.dropFirst(newVoters).compactMap(\.subject)
  }

  /// Whether an incident still matters; nil unless that depends on a removal.
  func isOpen(_ incident: Incident) -> Bool? {
    let own = removals.filter { $0.says.subjects.allSatisfy(incident.victims.contains) }
    if incident.impact == .removed {
      return incident.isOngoing
        && (incident.victims.contains(where: evicted.contains) || isMeantToRun(incident))
    }
    guard !incident.isOngoing, !own.isEmpty, incident.victims.allSatisfy(own.map(\.subject).contains) else {
      return nil
    }
    return incident.victims.allSatisfy(evicted.contains) && [.down, .cutOff].contains(incident.impact)
      && incident.interval.contains(own[0].during.begin, slack: Thresholds.reaction)
  }

  private func isEviction(_ removal: Claim) -> Bool {
    let isAutomatic = group.situation?.evictions.contains {
      Interval($0, removal.during.begin).length <= Thresholds.reaction
    }
    return isAutomatic == true && failure(before: removal) != nil
  }

  /// The fault that lasted until a removal, unless an operator had asked for it.
  private func failure(before removal: Claim) -> Claim? {
    guard let ledger = group.ledger else { return nil }
    return ledger.all(.down, .unreachable, .cutOff).first { fault in
      fault.subject == removal.subject && fault.during.begin < removal.during.begin
        && fault.during.contains(removal.during.begin, slack: Thresholds.reaction)
        && ledger.cause(of: fault)?.says.cause?.isRequestedStop != true
    }
  }

  /// A removal is a fault for a server that still tries to take part, that was started again, or whose log is all there is.
  private func isMeantToRun(_ removal: Incident) -> Bool {
    let errors = removal.evidence.all(Problem.self).filter { $0.cause == removal.cause }.compactMap(
      \.lines.latest)
    let keepsTrying = errors.contains {
      $0 > removal.interval.begin + Thresholds.shutdown && isRecent($0, within: Thresholds.retry)
    }
    let starts = (group.ledger?.all(.started) ?? []).filter { $0.says.subjects == removal.victims }.map(
      \.during.begin)
    // A supervisor may restart a removed server until an operator replaces it.
    let additions = group.history.membershipChanges.filter { [.added, .addedAsLearner].contains($0.kind) }
    let lastChange = additions.compactMap(\.lines.latest).reduce(removal.interval.begin, max)
    let wasStarted = starts.contains { $0 > lastChange && isRecent($0, within: Thresholds.silence) }
    return keepsTrying || wasStarted || group.logs.compactMap(\.subject).allSatisfy(removal.victims.contains)
  }

  private func isRecent(_ time: WallTime, within span: Duration) -> Bool {
    (group.ledger?.timelines.end ?? time) - time <= span
  }
}
