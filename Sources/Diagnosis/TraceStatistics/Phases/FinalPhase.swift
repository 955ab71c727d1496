import TraceDiagnosis
import TraceEvents
import TraceHistory

/// Finds the faults that are open when the logs end, the leader at that time, and whether a fault would have shown.
struct FinalPhase {
  let group: StatisticsReport.Group
  let ledger: Ledger
  let statistics: StatisticsReport
  /// The main groups of the clusters that no later lifetime has replaced.
  let clusters: [StatisticsReport.Group]
  let open: OpenFindings
  let safety: CheckedSafety
  let symbols: TraceSymbols

  private var isShutDown: Bool { group.history.finalState.hasShutDown }

  /// It begins with the latest of its faults, or of the leadership.
  var phase: Phase {
    let faults = violation.asList + faults
    let begin = (faults.compactMap(\.began) + (group.leader?.during.begin).asList).max()
    let end = open.end ?? group.firstTime
    var phase = Phase(during: Interval(min(begin ?? group.firstTime, end), end))
    phase.isDated = open.end != nil
    phase.voters = ledger.current(.voters).first?.says.subjects
    phase.learners = group.members(at: nil)?.learners ?? []
    phase.leader = leader
    phase.faults = faults
    phase.isShutDown = isShutDown
    phase.blindness = blindness
    for server in group.situation?.unconfirmed ?? [] where faults.isEmpty && !phase.learners.contains(server)
    {
      phase.doubts[server] = .unknown
    }
    return phase
  }

  /// The first violation in a lifetime that still runs, unless an incident says that data is at risk.
  private var violation: ClusterFault? {
    guard !safety.proofs.isEmpty, !open.incidents.contains(where: \.endangersData) else { return nil }
    let current = Set(statistics.groups.filter { !$0.history.isReplaced }.map(\.group))
    let proof = safety.proofs.first { current.contains($0.group) }
    return proof.map { ClusterFault(.violation, in: $0.group, since: $0.line.time) }
  }

  private var faults: [ClusterFault] {
    let incidents = open.incidents.map { incident in
      ClusterFault(incident, in: (clusters.first { $0.incidents.contains(incident) } ?? group).group)
    }
    let warnings = open.warnings.map { warning in
      ClusterFault(
        .warning(warning), in: warning.group, of: warning.servers.map(Party.server),
        since: warning.claims.first?.during.begin ?? warning.evidence.latest)
    }
    var faults = outages.map { ClusterFault($0, ledger, in: group.group) } + incidents + warnings
    guard !isShutDown else { return faults }
    if faults.isEmpty { faults = (downInOtherGroups ?? faultWithoutIncident).asList }
    return faults + otherClusters + groupsWithoutLeader.asList
  }

  /// What a server that is on its own, or one side of a split, says about its cluster is not the state of the real one.
  private var outages: [Claim] {
    guard !isShutDown, !open.isAboutStray, !open.isAboutSplit else { return [] }
    return ledger.current(.noLeader, .noQuorum, .refusesWrites)
  }

  private var leader: Phase.Leader {
    if outages.contains(where: { $0.kind == .noLeader }) { return .nobody }
    guard !open.isAboutSplit, !open.isAboutLostData, !isAboutSuspectedViolation else { return .unknown }
    if let claim = ownLeader ?? leaderOfOtherSide, let server = claim.subject {
      return .server(server, claim.says.term, isGuess: claim.isGuess)
    }
    return ledger.holds(.hasLeader) ? .unnamed : .unknown
  }

  /// Whether the most serious finding is a warning that suspects a violation.
  private var isAboutSuspectedViolation: Bool {
    open.incidents.isEmpty && open.warnings.first?.kind.category == .suspectedViolation
  }

  /// A guess from a single log does not show the state of the cluster.
  private var ownLeader: Claim? {
    guard let leader = group.leader else { return nil }
    if leader.isGuess, clusters.flatMap(\.logs).count <= 1 || isOnlyLeaderlessHeard { return nil }
    return leader
  }

  /// Whether servers have no leader, and no other has logged anything since.
  private var isOnlyLeaderlessHeard: Bool {
    let lacking = ledger.current(.lacksLeader)
    guard let since = lacking.map(\.during.begin).min(), !ledger.holds(.hasLeader) else { return false }
    return group.logs.allSatisfy { log in
      log.during.end < since || lacking.contains { $0.subject == log.subject }
    }
  }

  private var leaderOfOtherSide: Claim? {
    group.situation?.otherSides.first { $0.servers.count > 1 && $0.leader?.kind == .leads }?.leader
  }

  private var blindness: Phase.Blindness? {
    if hasUnexplainedSigns { return .unexplained }
    if let blindness = Phase.Blindness.ofInput(statistics, isPaste: open.isPaste) { return blindness }
    if isRecoveryUnfinished { return .noLeader }
    guard faults.isEmpty else { return nil }
    if safety.isViolationSuspected { return .suspectedViolation }
    return lacksSuccessorInOtherGroup ? .noSuccessorInOtherGroup : nil
  }

  /// Whether a leader recently stepped down in a group that shows no elections, and no group has elected one since.
  ///
  /// NATS logs the two under different names, so the group may be one that still seems to have its leader:
  ///
  ///     JetStream cluster new stream leader for 'APP > orders'
  ///     RAFT [44jzkV9D - S-R3F-CNUm34Ok] Detected another leader with higher term, will stepdown
  private var lacksSuccessorInOtherGroup: Bool {
    let current = statistics.groups.filter { !$0.history.isReplaced }
    let withoutElections = current.filter { $0.group != group.group && $0.history.leaderships.isEmpty }
    let stepDowns = withoutElections.flatMap { $0.ledger?.all(.leadershipEnded) ?? [] }
    guard let last = stepDowns.map(\.during.end).max(), open.isRecent(last) else { return false }
    let elections = current.flatMap { $0.ledger?.all(.elected) ?? [] }
    return !elections.contains { $0.during.end >= last - Thresholds.jitter }
  }

  /// Whether an operator began a new lifetime of the cluster, in which no line shows a leader yet.
  private var isRecoveryUnfinished: Bool {
    group.beginning != nil && group.history.leaderships.isEmpty
      && leader == .unknown
  }

  /// Whether servers log errors, or symptoms that may be all there is to see.
  private var hasUnexplainedSigns: Bool {
    guard open.errors.isEmpty else { return true }
    guard !open.symptoms.isEmpty else { return false }
    return open.isPaste || group.leader == nil
  }

  private var downInOtherGroups: ClusterFault? {
    let sides = statistics.groups.filter { $0.situation == nil && !$0.history.isReplaced }
    let downs = sides.flatMap { $0.ledger?.current(.down) ?? [] }.filter { claim in
      claim.subject?.server.map { server in clusters.allSatisfy { $0.history.server(server) == nil } } == true
    }
    return downs.first.map {
      ClusterFault(
        evidence: .downInOtherGroups(downs), group: group.group, effect: .takesOut,
        servers: downs.compactMap(\.subject).uniqued, began: $0.during.begin)
    }
  }

  /// The lack of a leader that is too short, or too little explained, for an incident.
  private var faultWithoutIncident: ClusterFault? {
    let lacking = ledger.current(.lacksLeader).filter { !ledger.holds(.removed, about: $0.subject) }
    if let rise = ledger.all(.termRose).first, group.leader?.isGuess != false, open.isRecent(rise.during.end)
    {
      return ClusterFault(.frequentElections(rise), in: group.group, since: rise.during.begin)
    }
    if let since = lacking.map(\.during.begin).min() {
      return ClusterFault(
        .withoutLeader(lacking), in: group.group, of: lacking.compactMap(\.subject).uniqued, since: since)
    }
    guard group.leader == nil else { return nil }
    if let end = group.history.leaderships.last?.end, !hasUnnamedSuccessor,
      !end.reason.isPlanned || isLeftWithoutLeader(after: end)
    {
      return ClusterFault(
        .noSuccessor(end), in: group.group, of: [.server(end.server)], since: end.datingLines.latest)
    }
    let errors = open.errors.filter(\.showsFaultOfServer)
    guard !errors.allSatisfy(isBeforeLastStart) else { return nil }
    return ClusterFault(
      .errors(errors), in: group.group, of: errors.map(\.reporter).uniqued, since: errors[0].interval.begin)
  }

  /// Whether a server had a leader after the last known leadership ended.
  private var hasUnnamedSuccessor: Bool {
    guard group.logs.count > 1, let time = ledger.all(.leadershipEnded).last?.during.end else { return false }
    return (group.situation?.lastLed).isAfter(time + Thresholds.step)
  }

  /// Whether an error's reporter has started Raft since, and another log would show a lasting fault.
  private func isBeforeLastStart(_ error: Problem) -> Bool {
    guard group.logs.count > 1, error.level < .fatal else { return false }
    let starts = ledger.all(.started).filter { $0.subject == error.reporter }.map(\.during.begin)
    let firstRole = ledger.timelines[error.reporter]?.periods.first {
      [.follower, .learner].contains($0.condition)
    }
    return (starts.last ?? firstRole?.during.begin).isAfter(error.interval.end)
  }

  /// Whether the leader has left the cluster, and the logs of the others would show a successor.
  private func isLeftWithoutLeader(after end: ClusterHistory.LeadershipEnd) -> Bool {
    ledger.holds(.removed, about: .server(end.server)) && group.logs.count > 1 && !ledger.holds(.hasLeader)
  }

  private var otherClusters: [ClusterFault] {
    guard group.situation?.otherSides.isEmpty != false, !open.isAboutSplit else {
      return []
    }
    return clusters.filter { $0.group != group.group && $0.leader == nil }.compactMap { other in
      other.ledger?.current(.lacksLeader).first.map {
        ClusterFault(.otherCluster($0), in: other.group, of: $0.says.subjects, since: $0.during.begin)
      }
    }
  }

  /// The groups in which a server has no leader or quorum, if the input has several.
  private var groupsWithoutLeader: ClusterFault? {
    let named = statistics.groups.filter { !$0.history.isReplaced && !symbols.isUnnamed($0.group) }
    let warnings = named.flatMap(\.warningsOfMissingLeader)
    guard named.count > 1, !warnings.isEmpty else { return nil }
    let since = warnings.compactMap(\.evidence.latest).min()
    return ClusterFault(
      .groupsWithoutLeader(warnings.map(\.group).uniqued, among: named.count), in: group.group, since: since)
  }
}

extension StatisticsReport.Group {
  /// The time of the first line of any log.
  var firstTime: WallTime { logs.map(\.during.begin).min() ?? Interval.withoutClock.begin }

  /// The warnings that the group has no leader when the logs end, or that it had no quorum and never a leader.
  fileprivate var warningsOfMissingLeader: [ClusterWarning] {
    guard history.finalState.hasLeader != true else { return [] }
    return warnings.filter { warning in
      guard warning.kind.category == .noLeader else { return false }
      let neverHadQuorum = warning.kind == .noQuorum && history.leaderships.isEmpty
      return !warning.claims.isEmpty || neverHadQuorum
    }
  }

  /// The members at a time of their own lines, or at the end; nil if the logs do not show who votes.
  func members(at time: WallTime?) -> (voters: [Party], learners: [Party])? {
    guard let last = history.finalState.voters else { return nil }
    let changes = history.membershipChanges
    let count =
      time.map { time in changes.partitioningIndex { $0.lines.latest.isAfter(time) } } ?? changes.count
    let kinds = Dictionary(changes[..<count].map { ($0.server, $0.kind) }) { $1 }
    let next = Dictionary(changes[count...].map { ($0.server, $0.kind) }) { first, _ in first }
    var voters: [Party] = []
    var learners: [Party] = []
    for server in history.servers.map(\.id) {
      let isLearner = [.addedAsLearner, .demoted].contains(kinds[server])
      // A server whose next change takes its vote away has one until then.
      let votes =
        next[server].map { [.removed, .demoted].contains($0) && !isLearner } ?? last.contains(server)
      if votes { voters.append(.server(server)) } else if isLearner { learners.append(.server(server)) }
    }
    return (voters, learners)
  }
}
