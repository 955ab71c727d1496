import TraceCore

extension Rule {
  /// The server that is in every failed link is the suspect.
  static let failedLinks = Rule(name: "FailedLinks") { seen, ledger in
    let links = ledger.reports.filter {
      $0.problem.effect.isAboutLink && $0.problem.isContinuous && $0.problem.level != .fatal
        && !ledger.isWhileDown($0, seen) && !ledger.explainsStepDown($0)
    }
    let graph = FailedLinks(seen: seen, links: links, ledger: ledger)
    for (suspect, reports) in links.episodes(by: graph.suspect) {
      guard reports.contains(where: { graph.isWorthShowing($0, among: reports) }) else { continue }
      let inbound = reports.filter { $0.problem.culprit == suspect }
      let relevant = inbound.contains { $0.problem.effect != .closed } ? inbound : reports
      let cause = ledger.concludeCause(of: relevant.mostSpecific)
      // The address from which a rejected connection came is not one that anybody tries to reach.
      let failures = reports.filter {
        $0.problem.effect != .closed && $0.problem.isWithinCluster
          && ($0.problem.effect != .cuts || $0.problem.culprit?.isBareIP != true
            || suspect?.server != nil && suspect != $0.problem.reporter)
      }
      guard let suspect, !suspect.isBareIP || cause.says.cause?.effect != .cuts, !failures.isEmpty else {
        continue
      }
      graph.addEffect(on: suspect, failures, cause, to: &ledger)
    }
  }
}

extension Ledger {
  /// Whether an error about a peer lies within a time in which that peer was down.
  fileprivate func isWhileDown(_ report: Report, _ seen: Observations) -> Bool {
    guard let peer = report.problem.culprit, peer != report.problem.reporter else { return false }
    let downs = all(.down, about: peer, during: report.during, slack: Thresholds.staleReport)
    // Only a restart may show that a process ended, and then it may have ended at any time since its last line.
    func begin(of down: Claim) -> WallTime {
      let isUndated = (down.fact as? ProcessStop)?.isLastLine == true && report.problem.effect != .cuts
      return isUndated
        ? seen.time(down.lines.first)
        : premises(of: down).map(\.during.begin).filter {
          $0 < down.during.begin && down.during.begin - $0 <= Thresholds.shutdown
        }.min() ?? down.during.begin
    }
    guard let first = downs.lastIndex(where: { report.during.begin >= begin(of: $0) - Thresholds.reaction })
    else {
      return false
    }
    // Failed starts prolong a downtime.
    let end = downs[first...].reduce(downs[first].during.end) { end, down in
      down.during.begin <= end + Thresholds.jitter ? max(end, down.during.end) : end
    }
    guard report.problem.effect != .cuts else { return report.during.end <= end }
    let isAboutRunningProcess = all(.suffers, about: peer, during: report.during).contains {
      $0.says.cause == Cause.notListening && $0.premises.contains(report.observed.id)
    }
    return report.during.end <= end + Thresholds.staleReport && !isAboutRunningProcess
  }
}

/// The failed links between the servers of a group.
private struct FailedLinks {
  let seen: Observations
  let links: [Report]
  let ledger: Ledger
  private let broken: IntervalIndex
  /// The parties that report no leader until the logs end.
  private let leaderless: Set<Party>

  init(seen: Observations, links: [Report], ledger: Ledger) {
    (self.seen, self.links, self.ledger) = (seen, links, ledger)
    leaderless = Set(
      seen.errors.problems.filter { $0.effect == .noLeader && $0.status == .ongoing }.map(\.reporter))
    broken = IntervalIndex(links.indices) {
      let problem = links[$0].problem
      return problem.isWithinCluster && (problem.effect == .silent || problem.effect == .cuts)
        ? problem.interval : nil
    }
  }

  private func simultaneous(with period: Interval) -> [Problem] {
    broken.numbers(overlapping: period, slack: Thresholds.staleReport).map { links[$0].problem }
  }

  /// The other ends of a party's failed links.
  ///
  /// An address may be that of a named server, so names count first.
  private func counterparts(of party: Party, in problems: [Problem]) -> Int {
    let all = Set(
      problems.compactMap { $0.reporter == party ? $0.culprit : $0.culprit == party ? $0.reporter : nil }
    )
    .subtracting([party])
    let named = all.count { $0.server != nil }
    return max(named, all.count - named)
  }

  /// The end of a link that is at fault; nil if the line names no peer.
  func suspect(_ report: Report) -> Party? {
    let (problem, near) = (report.problem, simultaneous(with: report.during))
    guard problem.isWithinCluster, problem.effect != .refused, problem.culprit != problem.reporter else {
      return problem.culprit
    }
    var peer = problem.culprit
    if peer?.server == nil, problem.effect == .cuts {
      // An error that names no server is about the only server that simultaneous errors of its cause name.
      let named = near.filter { $0.cause == problem.cause && $0.culprit != problem.reporter }.compactMap(
        \.culprit?.server)
      if Set(named).count == 1 { peer = .server(named[0]) }
    }
    guard let peer else { return nil }
    let (own, other) = (counterparts(of: problem.reporter, in: near), counterparts(of: peer, in: near))
    let isReported = near.contains { $0.culprit == problem.reporter && $0.reporter != problem.reporter }
    if own > other {
      return isReported || !leads(problem.reporter, through: report.during, losing: own)
        ? problem.reporter : peer
    }
    let involvesLeader = own == other && problem.effect != .cuts && seen.record(of: peer) != nil
    return involvesLeader && leads(peer, through: report.during, losing: other) ? problem.reporter : peer
  }

  /// Whether a server was the leader at the end of a period, and could spare the peers that it had lost.
  private func leads(_ party: Party, through period: Interval, losing count: Int) -> Bool {
    guard party.server != nil, seen.leader(at: period.end) == party.server else { return false }
    return count <= 1
      || seen.voters(at: period.end).map { $0.count - count >= Quorum.majority(of: $0.count) } == true
  }

  /// Whether a failure is more than the brief one that any restart causes.
  func isWorthShowing(_ report: Report, among episode: [Report]) -> Bool {
    let problem = report.problem
    // An error about a client or another service matters only if it gives a reason, and the logs show nothing about Raft.
    guard problem.isWithinCluster else {
      return problem.effect == .cuts && problem.status != .ended && !seen.showsLeaderOrFollower
        && seen.coverage.isNearEnd(problem.interval.end, within: Thresholds.silence)
    }
    if seen.incumbent == nil,
      problem.status == .ongoing || problem.status == .lapsed && endsWithoutLeader(problem.reporter)
    {
      return true
    }
    let involvesMember = problem.culprit?.server != nil || !seen.evidence.hasAllLogs
    switch problem.effect {
    // A stray client may cause such an error, so an unnamed peer counts only at the end, or if nobody leads.
    case .cuts
    where problem.isUnrepaired && involvesMember
      && (problem.culprit?.server != nil || problem.status == .ongoing || seen.incumbent == nil):
      return true
    case .cuts:
      return problem.count >= (involvesMember ? Thresholds.repetitions : Thresholds.manyRepetitions)
        && problem.interval.length >= Thresholds.jitter
    case .silent where involvesMember:
      let isConfirmed =
        episode.contains { $0.problem.effect == .silent && $0.problem.reporter != problem.reporter }
        || problem.culprit.map {
          !ledger.all(.leadershipEnded, about: $0, during: problem.interval, slack: Thresholds.staleReport)
            .isEmpty
        } == true
      return isConfirmed || problem.count >= Thresholds.repetitions
        || problem.interval.length >= Thresholds.failure
    case .refused: return involvesMember && problem.interval.length >= Thresholds.failure
    default: return false
    }
  }

  /// Whether a log ends with attempts to be elected or reports of no leader, or has nothing but errors.
  private func endsWithoutLeader(_ party: Party) -> Bool {
    seen.group.servers.isEmpty || leaderless.contains(party) || seen.endsInCampaign(party)
  }

  func addEffect(on suspect: Party, _ failures: [Report], _ cause: Claim, to ledger: inout Ledger) {
    let inbound = failures.filter { $0.problem.reporter != suspect }
    let reporters = inbound.map(\.problem.reporter).uniqued
    let near = simultaneous(with: failures.period)
    let isCorroborated =
      reporters.count { counterparts(of: $0, in: near) < counterparts(of: suspect, in: near) } > 1
      || inbound.contains { report in
        let (reporter, problem) = (report.problem.reporter, report.problem)
        return problem.effect == .refused || problem.effect == .cuts && problem.cause?.blamesSubject == true
          || leads(reporter, through: report.during, losing: counterparts(of: reporter, in: near))
      }
    if isCorroborated {
      return add(Proposition(.unreachable, [suspect], others: reporters), inbound, cause, to: &ledger)
    }
    var outbound = failures.filter { $0.problem.reporter == suspect && $0.problem.culprit != suspect }
    // A particular reason, such as a wrong cluster ID, does not explain why another peer is silent.
    if case let own = outbound.filter({ $0.problem.cause == cause.says.cause && $0.problem.effect == .cuts }),
      !own.isEmpty
    {
      outbound.removeAll { other in !own.contains { $0.problem.culprit == other.problem.culprit } }
    }
    let shown = outbound.isEmpty ? inbound.filter { $0.problem.reporter == reporters.first } : outbound
    guard let reporter = shown.first?.problem.reporter else { return }
    let lasting = shown.filter { $0.latest.extent == shown.extent }
    let peers = lasting.compactMap(\.problem.culprit).uniqued
    let named = peers.filter { $0.server != nil }
    let says = Proposition(.cutOff, [reporter], others: named.count * 2 >= peers.count ? named : peers)
    add(says, lasting, cause, to: &ledger)
  }

  private func add(_ proposition: Proposition, _ reports: [Report], _ cause: Claim, to ledger: inout Ledger) {
    var says = proposition
    if says.kind == .cutOff, cause.says.cause?.isPermanent == true { says.cause = cause.says.cause }
    // A server that went down afterwards is no longer merely unreachable.
    let isDown = says.subjects.contains { ledger.holds(.down, .removed, about: $0) }
    var extent = isDown ? min(reports.extent, .open) : reports.extent
    // An error that names only an address cannot be ended by its server's restart before the suspect is known.
    let later = Interval(reports.period.end, seen.end)
    if !isDown, ledger.has(.started, about: says.subjects[0], during: later) {
      extent = .ended
    }
    // The last lines may report probes that failed before the recovery.
    says.duration =
      extent == .current ? nil : reports.map { max($0.during.length - Thresholds.staleReport, .zero) }.max()
    // Some programs use a connection in both directions, whichever end opened it.
    let connects =
      cause.says.cause?.effect == .refused
      && says.subjects.flatMap(seen.errors.contacts).contains { sign in
        reports.period.contains(sign.time, slack: Thresholds.jitter)
          && (extent == .current || sign.time < reports.period.end - Thresholds.staleReport)
      }
    ledger.conclude(
      says, during: Interval(reports.period.begin, extent == .current ? seen.end : reports.period.end),
      extent, from: [cause] + (extent == .current ? reports.support : reports.map(\.observed)),
      assuming: connects ? .needsItsPort : nil)
  }
}

extension Party {
  fileprivate var isBareIP: Bool {
    if case .address(let text) = self { PeerDirectory.isIP(text) } else { false }
  }
}

extension Cause {
  /// Whether the row says that the fault is at the other end of the link, as with that end's certificate.
  fileprivate var blamesSubject: Bool { !says.contains("{reporter}") }
}

extension Observations {
  /// Whether any line shows a server in a role.
  var showsLeaderOrFollower: Bool {
    group.servers.contains { $0.segments.contains { $0.leader != nil || $0.role == .follower } }
  }
}
