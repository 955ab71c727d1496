package import TraceDiagnosis
package import TraceEvents
package import TraceHistory

/// A cluster's state at every moment, as a list of phases, with the findings that are open in the last one.
///
/// This is the only place that decides a state. Reports, JSON, `--fail-on`, `--follow` and the viewer read it.
package struct ClusterCourse: Sendable {
  /// The cluster with the most serious open incident.
  @Indirect package private(set) var group: StatisticsReport.Group
  @Indirect package private(set) var ledger: Ledger
  /// The main groups of the clusters that no later lifetime has replaced.
  package let clusters: [StatisticsReport.Group]
  package let groups: [StatisticsReport.Group]
  package let open: OpenFindings
  /// In order and without gaps, through all lifetimes of the cluster; never empty.
  package let phases: [Phase]
  /// The faults of all phases, each once.
  package let faults: [ClusterFault]
  /// The period that the user chose; it is unbounded if there is none.
  package let bounds: Period
  /// That period with its worst incident as its fault; nil unless the period has an end.
  package private(set) var chosenPhase: Phase?
  /// The last phase of each cluster of the input, apart from the others.
  private let ownPhases: [GroupID: Phase]

  /// The time of the first line of any log; nil without timestamps.
  package var firstTime: WallTime? { clusters.flatMap(\.datedLogs).map(\.during.begin).min() }

  /// What a report is about: the chosen period, or else the end of the logs.
  package var phase: Phase { chosenPhase ?? phases[phases.count - 1] }

  /// Nil if the input has no server's log that can show a leader.
  ///
  /// - Parameters:
  ///   - warnings: the notable warnings, if they are more than those of the statistics.
  ///   - safety: what a check of the same events has found.
  package init?(
    _ statistics: StatisticsReport, warnings: [ClusterWarning]? = nil,
    safety: CheckedSafety = CheckedSafety(),
    _ symbols: TraceSymbols
  ) {
    let all = statistics.clusters
    guard statistics.mayShowLeader, !statistics.lacksErrorLines,
      let main = all.first
    else { return nil }
    let explaining = all.flatMap(\.incidents).filter { !$0.isRoutine }
    let unexplained = (warnings ?? statistics.warnings).filter {
      !$0.isAboutOneElection && !$0.isExplained(by: explaining)
    }
    let open = OpenFindings(statistics, warnings: unexplained)
    let clusters = all.filter { !$0.history.isReplaced }
    let group = clusters.first { open.incidents.first.map($0.incidents.contains) == true } ?? main
    func end(of group: StatisticsReport.Group) -> Phase? {
      group.ledger.map {
        FinalPhase(
          group: group, ledger: $0, statistics: statistics, clusters: clusters, open: open, safety: safety,
          symbols: symbols
        ).phase
      }
    }
    guard let last = end(of: group), let ledger = group.ledger else { return nil }
    self.ledger = ledger
    self.group = group
    self.clusters = clusters
    self.groups = statistics.groups
    self.open = open
    var ownPhases = [group.group: last]
    for other in clusters.prefix(Thresholds.clockServers) where other.group != group.group {
      ownPhases[other.group] = end(of: other)
      ownPhases[other.group]?.faults.removeAll { $0.group != other.group }
    }
    self.ownPhases = ownPhases
    let blindness = Phase.Blindness.ofInput(statistics, isPaste: open.isPaste)
    if last.isDated {
      // The past of a server that is on its own is that of the cluster which it failed to join.
      let joined = open.isAboutStray ? clusters.max { $0.logs.count < $1.logs.count } : nil
      (phases, faults) = Self.phases(endingWith: last, of: joined ?? group, among: all, blindness, symbols)
    } else {
      phases = [last]
      faults = last.faults
    }
    bounds = statistics.period
    guard let until = bounds.until else { return }
    chosenPhase = Self.phase(of: statistics.period, until: until, group, clusters, open, blindness)
    chosenPhase?.worsen(by: phases)
  }

  /// The incidents that need a cause and advice, the most serious first; symptoms do only if they may be all there is to see.
  package var incidentsToExplain: [Incident] {
    let incidents = (phase.faults.compactMap(\.incident) + open.incidents).uniqued
    return needsSymptoms(beside: incidents) ? incidents + open.symptoms : incidents
  }

  /// Whether the symptoms may be all there is to see: in a paste, or if the incidents leave the state unexplained.
  private func needsSymptoms(beside incidents: [Incident]) -> Bool {
    guard !open.isPaste, let state = phase.state else { return true }
    return state == .fault && incidents.allSatisfy(\.isVague)
  }

  /// The open faults that only a warning shows, suspected violations, and recent interventions.
  package var warningsToExplain: [ClusterWarning] {
    let warnings = open.warnings + open.interventions
    guard chosenPhase != nil else { return warnings }
    return warnings.filter { bounds.overlaps($0.evidence) }
  }

  /// The outages that are over.
  package var pastOutages: [Interval] {
    phases.indices.split { phases[$0].state != .outage }.filter { $0.upperBound < phases.count }.map {
      phases[$0.lowerBound].during.union(phases[$0.upperBound - 1].during)
    }
  }

  /// The servers that were made voters before an outage, and were first started during it.
  package func newcomers(in outage: Interval) -> [ServerID] {
    group.history.membershipChanges.filter { change in
      let start = group.history.server(change.server)?.processes.first?.start?.time
      return change.kind == .added && (change.lines.first?.time).isAtOrBefore(outage.begin)
        && start.map { outage.contains($0) } == true
    }.map(\.server)
  }

  /// Nil for a lifetime that was replaced, and for a group that is not the main one of a cluster.
  package func lastPhase(of group: GroupID) -> Phase? { ownPhases[group] }

  private static func phases(
    endingWith last: Phase, of main: StatisticsReport.Group, among all: [StatisticsReport.Group],
    _ blindness: Phase.Blindness?, _ symbols: TraceSymbols
  ) -> (phases: [Phase], faults: [ClusterFault]) {
    var phases = [last]
    var faults = [ClusterFault]()
    var lifetime: StatisticsReport.Group? = main
    while let group = lifetime, let ledger = group.ledger {
      let isLast = group.group == main.group
      let sweep = PhaseSweep(group, ledger, open: isLast ? last.faults : [], blindness: blindness)
      if isLast, let change = sweep.lastChange {
        phases[0].during.begin = min(max(last.during.begin, change), last.during.end)
      }
      let beginning = group.beginning
      lifetime = all.first { $0.group == beginning?.predecessor }
      // The files of a later lifetime begin with the lines of the earlier one.
      let founded =
        lifetime == nil ? nil : beginning.flatMap { LifetimeBeginning($0).lines.compactMap(\.time).min() }
      phases =
        sweep.phases(from: max(founded ?? .distantPast, group.firstTime), until: phases[0].during.begin)
        + phases
      faults = sweep.faults + faults
    }
    return (phases, faults)
  }

  private static func phase(
    of period: Period, until end: WallTime, _ group: StatisticsReport.Group,
    _ clusters: [StatisticsReport.Group],
    _ open: OpenFindings, _ blindness: Phase.Blindness?
  ) -> Phase {
    var phase = Phase(during: Interval(period.since ?? min(group.firstTime, end), end))
    let incidents = open.incidents + open.pastIncidents.filter { !$0.isPlanned && !$0.isSymptom }
    if let worst = incidents.min(by: { $0.impact < $1.impact }) {
      let outages = worst.effects.filter { ClusterFault.Effect(of: $0) == .stopsCluster }
      let stops = outages.map {
        ClusterFault(
          evidence: .claim($0, cause: nil), group: group.group, effect: .stopsCluster, servers: [],
          began: $0.during.begin)
      }
      phase.faults = [ClusterFault(worst, in: group.group)] + stops
      phase.leader = group.shownLeaderships.isEmpty ? .unknown : .unnamed
    } else if let warning = (open.warnings.filter { period.overlaps($0.evidence) } + open.pastWarnings).first
    {
      phase.faults = [ClusterFault(.warning(warning), in: warning.group, since: warning.evidence.latest)]
    }
    let hasLines = group.logs.isEmpty || clusters.flatMap(\.logs).contains { period.overlaps($0.lines) }
    phase.blindness = hasLines ? blindness : .noLines
    return phase
  }
}

extension Phase {
  /// Takes on the faults of the last phase within this period, or of an outage within it, if they are more serious.
  ///
  /// A restart or an election that is over before the period ends leaves its state as it is.
  fileprivate mutating func worsen(by phases: [Phase]) {
    let within = phases.filter { $0.during.begin < during.end && $0.during.end > during.begin }
    if within.contains(where: { $0.blindness == .allStopped }) { blindness = .allStopped }
    if blindness == nil, within.last?.doubts.isEmpty == false { blindness = .serverInDoubt }
    let outages = within.filter(\.hasStoppingFault)
    guard let worst = outages.last ?? within.last, let other = worst.state, other < state ?? .noFault else {
      return
    }
    faults = faults + worst.faults
    leader = worst.leader
  }
}
