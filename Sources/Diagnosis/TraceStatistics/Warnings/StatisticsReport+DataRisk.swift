package import TraceCore

extension StatisticsReport {
  /// What endangers the data of the lifetimes that still run; nil if nothing is suspected.
  ///
  /// - Parameter losses: the groups in which a check has found or suspects a loss of committed entries.
  package func dataRisk(losses: Set<GroupID> = []) -> DataRisk? {
    let current = (groups + groupWithoutEvents.asList).filter { !$0.history.isReplaced }
    if current.contains(where: \.isSplit) { return .split }
    let mayHaveLostData = current.contains { losses.contains($0.group) || $0.mayHaveLostData }
    return mayHaveLostData ? .lostData : nil
  }

  /// Leaves out the repairs of symptoms in all groups, because each side of a split is a group of its own.
  package mutating func withholdRepairs(during risk: DataRisk) {
    for i in groups.indices { groups[i].withholdRepairs(during: risk) }
    groupWithoutEvents?.withholdRepairs(during: risk)
  }
}

extension StatisticsReport.Group {
  fileprivate var isSplit: Bool { incidents.contains { $0.impact == .split && $0.isOngoing } }

  fileprivate var mayHaveLostData: Bool {
    let suspectsLostWrites = warnings.contains { $0.kind == .suspectedLostWrites }
    return suspectsLostWrites || incidents.contains(where: isUnsettledLoss)
  }

  /// Whether a server restarted without its state, and may not have received all of it again.
  ///
  /// Its new leader may lack entries too, if another server has been absent since before it rejoined.
  private func isUnsettledLoss(_ loss: Incident) -> Bool {
    guard loss.impact == .lostState else { return false }
    let absences = incidents.filter { $0.isOngoing && [.down, .cutOff, .noLeader].contains($0.impact) }
    let overlapsAbsence = absences.contains { $0.interval.begin <= loss.interval.end }
    return loss.isOngoing || overlapsAbsence
  }

  fileprivate mutating func withholdRepairs(during risk: DataRisk) {
    situation?.withholdRepairs(during: risk)
    for i in warnings.indices { warnings[i].withholdRepair(during: risk) }
  }
}

extension ClusterWarning {
  /// Whether its remedy only makes servers available again, whatever they have stored.
  private var isAboutAvailability: Bool {
    switch kind.category {
    case .noLeader, .noProgress, .unstableLeader: true
    case .failedTest, .suspectedViolation, .guaranteesSuspended, .doubtfulInput: kind.isSymptom
    }
  }

  fileprivate mutating func withholdRepair(during risk: DataRisk) {
    isRepairWithheld = isAboutAvailability
    for i in facts.indices {
      guard var incident = facts[i] as? Incident else { continue }
      incident.withholdRepair(during: risk)
      facts[i] = incident
    }
  }
}
