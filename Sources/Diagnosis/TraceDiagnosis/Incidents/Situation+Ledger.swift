import LoggedErrors
import TraceEvents
import TraceHistory

extension Situation {
  /// Queries the ledger of a cluster's main group, for the period that the user asked about.
  init(
    _ ledger: Ledger, _ seen: Observations, _ history: ClusterHistory, files: [FileErrors],
    campaigns: [any Fact]
  ) {
    self.init()
    // The faults of a test are deliberate.
    guard !seen.group.isRecordedTest else { return }
    let period = seen.group.period
    let evidence = IncidentEvidence(ledger, seen, history, campaigns: campaigns)
    let window = Interval(period.since ?? .distantPast, period.until ?? .distantFuture)
    incidents = IncidentQuery(ledger: ledger, seen: seen, history: history, evidence: evidence).incidents
      .filter {
        window.overlaps(
          Interval($0.interval.begin, $0.isOngoing ? .distantFuture : $0.interval.end), slack: $0.clockShift)
      }
    let planner = Planner(
      ledger: ledger, seen: seen, files: files,
      isPaste: seen.isPaste(voters: ledger.current(.voters).first?.says.subjects))
    planner.addPlans(to: &incidents)
    advisor = Advisor(files)
    programs = files.compactMap(\.program?.name).uniqued
    let times = files.flatMap { [$0.first, $0.last] }.compactMap { $0?.position.time }
    if period.isUnbounded, let first = times.min(), let last = times.max() { self.period = first...last }
    problems = seen.errors.problems.filter { period.overlaps($0.lines) }
    otherErrors = seen.errors.otherErrors.filter { period.overlaps($0.lines) }
    plannedChanges = seen.plannedChanges(files).filter { window.overlaps($0.during) }
    evictions = seen.errors.evictions
    unconfirmed = seen.unconfirmedServers(ledger)
    lastLed = seen.errors.lastLed
    isLeaderElectedAlone = seen.isLeaderElectedAlone
    announcedLeader = seen.errors.announcedLeader
    if planner.isPaste { paste = Paste(self, seen, planner) }
    droppedCount = files.reduce(0) { $0 + $1.droppedCount }
    readRates(files, seen.group)
    readWhatIsNeeded(ledger, seen.evidence, history)
  }

  private mutating func readRates(_ files: [FileErrors], _ group: GroupRecord) {
    let directory = PeerDirectory(group, [])
    var sums: [Party: ErrorRates] = [:]
    for file in files {
      for (server, rates) in file.rates {
        guard let sample = file.groups.first(where: { $0.server == server }) ?? file.groups.first else {
          continue
        }
        let party = server.map { .server(group.symbols.canonical($0)) } ?? directory.reporter(of: sample)
        sums[party, default: ErrorRates()].add(rates)
      }
    }
    func name(_ party: Party) -> String {
      if case .file(let file) = party { return group.symbols[file] }
      return party.server.map(group.symbols.displayName) ?? ""
    }
    rates = sums.map { ($0.key, $0.value) }.sorted {
      let first = name($0.party)
      let second = name($1.party)
      return first == second ? "\($0.party)" < "\($1.party)" : NaturalOrder.isBefore(first, second)
    }
  }

  /// Finds the server to recover from, and the logs that would show more about the worst incident.
  private mutating func readWhatIsNeeded(
    _ ledger: Ledger, _ evidence: GroupEvidence, _ history: ClusterHistory
  ) {
    let group = evidence.group
    let survivors = SurvivorAnalysis(group: group, history: history)
    let worst = incidents.first.flatMap { $0.isRoutine ? nil : $0 }
    let isLost = ledger.current(.noQuorum).contains { claim in
      !claim.isGuess && ledger.premises(of: claim).allSatisfy { $0.kind != .unreachable }
    }
    // A trace that shows every step comes from a test, whose cluster needs no recovery.
    let isFromTest = group.servers.contains(where: \.isComplete)
    // A sealed or silent server has its data, and only needs to take part again.
    let needsRecovery = isLost && worst?.impact == .noLeader && !isFromTest && !ledger.holds(.absent)
    if needsRecovery || survivors.hasOnlyDataDirectories {
      survivor = survivors.survivor
    }
    if let worst { missingLogs = Self.missingLogs(for: worst, ledger, evidence, history) }
  }

  /// The servers whose logs would show more about an incident.
  private static func missingLogs(
    for worst: Incident, _ ledger: Ledger, _ evidence: GroupEvidence, _ history: ClusterHistory
  ) -> [Party] {
    guard worst.impact != .none, !worst.isPlanned, worst.cause != Cause.loopbackAddress else { return [] }
    let group = evidence.group
    // A writer that never names itself may be the leader that it names, unless it logs errors about that leader.
    let leader = group.hasNamelessLog ? ledger.all(.leads).last?.subject : nil
    let possibleWriter = ledger.all(.reported).contains { $0.subject == leader } ? nil : leader?.server
    let formerServers = group.lifetimes.formerServers
    func isMember(_ server: ServerID) -> Bool {
      history.server(server)?.state != .removed && !formerServers.contains(server)
    }
    func mayHaveLog(_ server: ServerID) -> Bool {
      server == possibleWriter || evidence.writers.contains(server) || group.symbols.isDoubtful(server)
    }
    let members = group.withoutLog.filter { isMember($0) && !mayHaveLog($0) }.map(Party.server)
    if group.servers.count > 1 { return group.hasNamelessLog ? [] : members }
    // An address may be that of a member, or of the server of a file that never names itself.
    let addresses = (worst.culprits + worst.effects.flatMap(\.says.others)).uniqued.filter {
      if case .address = $0 { true } else { $0.server.map(group.participants.contains) == false }
    }
    return members.isEmpty || worst.victims.contains(where: addresses.contains) ? addresses : members
  }
}

extension Observations {
  fileprivate var isLeaderElectedAlone: Bool {
    guard let leader = incumbent?.leader, coverage.logs[.server(leader)]?.hasRoutineLines == true,
      let campaign = group.campaigns(of: leader).last, case .won = campaign.outcome
    else { return false }
    let answers = group.history(of: leader)?.milestones.suffix(Thresholds.detail).compactMap { milestone in
      if case .answered(let voter, _, _) = milestone.kind { voter } else { nil }
    }
    return campaign.asked.isEmpty && answers?.uniqued == [leader]
  }
}
