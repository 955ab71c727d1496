import TraceDiagnosis
package import TraceEvents
import TraceHistory

/// What a check has found about the data of a group.
package struct CheckedData {
  /// The last line of a proof that safety is violated.
  package var violation: SourcePosition?
  /// Whether safety is violated unless the cluster was re-created, which the logs leave open.
  package var mayBeViolated = false
  /// Whether a loss of committed entries is proven or suspected.
  package var mayLackCommits = false
  /// The last committed entry that is proven to be lost, and the line that shows it committed.
  package var lostCommit: (index: LogIndex, line: SourcePosition)?
  /// The servers that were elected without such entries.
  package var lackingLeaders: [ServerID] = []

  package init() {}
}

extension StatisticsReport {
  /// Names the data that is at risk, and leaves out the repairs of symptoms while it is.
  ///
  /// That holds for all groups, because each side of a split is a group of its own.
  package mutating func protectData(given checked: [GroupID: CheckedData] = [:]) {
    let current = groups.indices.filter { !groups[$0].history.isReplaced }
    // A process keeps the data of all its groups in one place.
    let sideViolation = current.lazy.filter { [groups] in groups[$0].situation == nil }
      .compactMap { [groups] in checked[groups[$0].group]?.violation }.first
    let mains = current.filter { groups[$0].situation != nil }
    for i in mains {
      var own = checked[groups[i].group] ?? CheckedData()
      if mains.count == 1 { own.violation = own.violation ?? sideViolation }
      if let incident = groups[i].endangeredData(given: own) { groups[i].situation?.lead(with: incident) }
    }
    guard let risk = dataRisk(given: checked) else { return }
    for i in groups.indices { groups[i].withholdRepairs(during: risk) }
    groupWithoutEvents?.withholdRepairs(during: risk)
  }

  /// What endangers the data of the lifetimes that still run; nil if nothing is suspected.
  private func dataRisk(given checked: [GroupID: CheckedData]) -> DataRisk? {
    let current = (groups + groupWithoutEvents.asList).filter { !$0.history.isReplaced }
    let incidents = current.flatMap(\.incidents).filter(\.endangersData)
    if incidents.contains(where: { $0.impact == .split }) { return .split }
    if incidents.contains(where: \.isAboutLostWrites) { return .lostWrites }
    let mayHaveLostData = current.contains { checked[$0.group]?.mayLackCommits == true || $0.mayHaveLostData }
    return mayHaveLostData || !incidents.isEmpty ? .lostData : nil
  }
}

extension StatisticsReport.Group {
  private var suspectedLosses: [ClusterWarning] { warnings.filter { $0.kind == .suspectedLostWrites } }

  private var losses: [Incident] { incidents.filter { $0.impact == .lostState } }

  private var members: [ServerID] {
    history.finalState.voters ?? history.servers.filter { $0.state != .removed }.map(\.id)
  }

  private func areMajority(_ losses: [Incident], with others: [ServerID]) -> Bool {
    let emptied = losses.flatMap(\.culprits)
    let count = members.count { emptied.contains(.server($0)) || others.contains($0) }
    return count >= Quorum.majority(of: members.count)
  }

  fileprivate var mayHaveLostData: Bool {
    !suspectedLosses.isEmpty || incidents.contains(where: isUnsettledLoss)
  }

  /// The incident for an operator whose data is in doubt; nil unless a known program wrote the logs.
  fileprivate func endangeredData(given checked: CheckedData) -> Incident? {
    guard situation?.programs.isEmpty == false else { return nil }
    return lostWrites(given: checked) ?? checked.violation.map(Incident.init(violationAt:))
  }

  /// Nil unless servers lost their data, and either a leader lacks entries or they may have formed a majority.
  private func lostWrites(given checked: CheckedData) -> Incident? {
    // The doubt about a violation may come from a member that has no log, and was wiped too.
    let unseen = checked.mayBeViolated ? members.filter { !servers.contains($0) } : []
    let lacksEntries = checked.mayLackCommits || !suspectedLosses.isEmpty
    let mayHaveViolation = checked.violation != nil || checked.mayBeViolated
    let inDoubt = mayHaveViolation ? losses : losses.filter(isUnsettledLoss)
    guard !losses.isEmpty, lacksEntries || areMajority(inDoubt, with: unseen) else { return nil }
    let leaders = suspectedLosses.flatMap(\.facts).all(ElectionWithoutEntries.self).map(\.server)
    let lacking = losses.flatMap(\.culprits).compactMap(\.server) + leaders + checked.lackingLeaders
    let others = members.filter { !lacking.contains($0) }
    // A member without a log may have lost its data too.
    let holders = others.contains(where: servers.contains) ? others.filter(servers.contains) : others
    return holders.isEmpty ? nil : Incident(outvoting: holders, after: losses, lostCommit: checked.lostCommit)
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
