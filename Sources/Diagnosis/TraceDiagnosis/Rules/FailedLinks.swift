import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// The server that is in every failed link is the suspect.
  static let failedLinks = DiagnosisRule(name: "FailedLinks") { seen, ledger in
    let links = ledger.reports.filter(\.problem.isEvidenceAboutLink).filter {
      !ledger.isWhileDown($0, seen) && !ledger.explainsStepDown($0)
    }
    let graph = FailedLinks(seen: seen, links: links, ledger: ledger)
    for (suspect, reports) in links.episodes(by: graph.suspect) {
      guard reports.contains(where: { graph.isWorthShowing($0, among: reports) }) else { continue }
      let inbound = reports.filter { $0.problem.culprit == suspect }
      let relevant = inbound.contains { $0.problem.effect != .closed } ? inbound : reports
      let cause = ledger.concludeCause(of: relevant.mostSpecific)
      guard let suspect else { continue }
      // The address from which a rejected connection came is not one that anybody tries to reach.
      if suspect.isBareIP, cause.says.cause?.effect == .cuts { continue }
      let failures = reports.filter { $0.problem.counts(against: suspect) }
      guard !failures.isEmpty else { continue }
      graph.addEffect(on: suspect, failures, cause, to: &ledger)
    }
  }
}

extension Problem {
  /// Whether it is about a link during the whole of its period, and did not end its reporter's process.
  fileprivate var isEvidenceAboutLink: Bool { effect.isAboutLink && isContinuous && !isFatal }

  /// Whether a link between two servers times out or is rejected.
  fileprivate var breaksLinkInCluster: Bool { isWithinCluster && [.silent, .cuts].contains(effect) }

  /// Whether connections are closed again and again until the logs end, as a proxy does if its server is gone.
  fileprivate var keepsClosing: Bool {
    effect == .closed && isOngoing && count >= Thresholds.repetitions && interval.length >= Thresholds.failure
  }

  /// Whether the error itself shows that the fault is at the peer.
  fileprivate var blamesPeer: Bool {
    switch effect {
    case .refused: true
    case .cuts: cause?.blamesSubject == true
    default: false
    }
  }

  /// Whether it is a failure of one of a suspect's links within the cluster.
  fileprivate func counts(against suspect: Party) -> Bool {
    guard isFailedLink || keepsClosing, isWithinCluster else { return false }
    guard effect == .cuts, let culprit, culprit.isBareIP else { return true }
    // A connection that was rejected from a bare address counts only if that stands for another, named server.
    return suspect.server != nil && suspect != reporter
  }

  /// The other end of the link; nil unless the party is one end.
  fileprivate func counterpart(of party: Party) -> Party? {
    if reporter == party { return culprit }
    return culprit == party ? reporter : nil
  }
}

extension Ledger {
  /// Whether an error about a peer lies within a time in which that peer was down.
  fileprivate func isWhileDown(_ report: Report, _ seen: Observations) -> Bool {
    guard let peer = report.problem.culprit, peer != report.problem.reporter else { return false }
    // The peers of a server that has since been unsealed only noticed that it was sealed.
    let seals = all(.suffers, about: peer, during: report.during).filter {
      $0.says.cause == Cause.sealed && $0.extent == .ended
    }
    if seals.contains(where: { $0.during.contains(report.during, slack: Thresholds.staleReport) }) {
      return true
    }
    let downs = all(.down, about: peer, during: report.during, slack: Thresholds.staleReport)
    // Only a restart may show that a process ended, and then it may have ended at any time since its last line.
    func begin(of down: Claim) -> WallTime {
      if let stop = down.fact as? ProcessStop, stop.isLastLine, report.problem.effect != .cuts {
        return seen.time(down.lines.first)
      }
      return premises(of: down).map(\.during.begin).filter { down.during.begin - $0 <= Thresholds.shutdown }
        .reduce(down.during.begin, min)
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
    return report.during.end <= end + Thresholds.staleReport
      && !isEvidence(report, of: .notListening, at: peer)
  }

  /// Whether a report is a premise of the claim that a party suffers from a cause.
  func isEvidence(_ report: Report, of cause: Cause?, at party: Party) -> Bool {
    all(.suffers, about: party, during: report.during).contains {
      $0.says.cause == cause && $0.premises.contains(report.observed.id)
    }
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
    self.seen = seen
    self.links = links
    self.ledger = ledger
    leaderless = Set(
      seen.errors.problems.filter { $0.effect == .noLeader && $0.isOngoing }.map(\.reporter))
    broken = IntervalIndex(links.indices) {
      links[$0].problem.breaksLinkInCluster ? links[$0].during : nil
    }
  }

  private func simultaneous(with period: Interval) -> [Problem] {
    broken.numbers(overlapping: period, slack: Thresholds.staleReport).map { links[$0].problem }
  }

  /// The other ends of a party's failed links.
  ///
  /// An address may be that of a named server, so names count first.
  private func counterparts(of party: Party, in problems: [Problem]) -> Int {
    let all = Set(problems.compactMap { $0.counterpart(of: party) }).subtracting([party])
    let named = all.count { $0.server != nil }
    return max(named, all.count - named)
  }

  /// The end of a link that is at fault; nil if the line names no peer.
  func suspect(_ report: Report) -> Party? {
    let problem = report.problem
    let near = simultaneous(with: report.during)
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
    let own = counterparts(of: problem.reporter, in: near)
    let other = counterparts(of: peer, in: near)
    let isReported = near.contains { $0.culprit == problem.reporter && $0.reporter != problem.reporter }
    if own > other {
      return isReported || !leads(problem.reporter, through: report.during, losing: own)
        ? problem.reporter : peer
    }
    guard own == other, problem.effect != .cuts, seen.record(of: peer) != nil else { return peer }
    // In a tie, a leader that stays in office is not the one at fault.
    return leads(peer, through: report.during, losing: other) ? problem.reporter : peer
  }

  /// Whether a server was the leader at the end of a period, and could spare the peers that it had lost.
  private func leads(_ party: Party, through period: Interval, losing count: Int) -> Bool {
    guard party.server != nil, seen.leader(at: period.end) == party.server else { return false }
    guard count > 1 else { return true }
    guard let voters = seen.voters(at: period.end) else { return false }
    return voters.count - count >= Quorum.majority(of: voters.count)
  }

  /// Whether a failure is more than the brief one that any restart causes.
  func isWorthShowing(_ report: Report, among episode: [Report]) -> Bool {
    let problem = report.problem
    guard problem.isWithinCluster else { return isOnlyClue(problem) }
    if seen.incumbent == nil, mayPreventElection(problem) { return true }
    let involvesMember = problem.culprit?.server != nil || !seen.evidence.hasAllLogs
    let isLong = problem.interval.length >= Thresholds.failure
    switch problem.effect {
    case .cuts where isLastingRejection(problem): return true
    case .cuts:
      return problem.count >= (involvesMember ? Thresholds.repetitions : Thresholds.manyRepetitions)
        && problem.interval.length >= Thresholds.jitter
    case .silent where involvesMember:
      return isLong || problem.count >= Thresholds.repetitions || isConfirmed(problem, among: episode)
    case .refused where involvesMember: return isLong
    case .closed where involvesMember: return problem.keepsClosing
    default: return false
    }
  }

  /// An error about a client or another service matters only if it gives a reason, and the logs show nothing about Raft.
  private func isOnlyClue(_ problem: Problem) -> Bool {
    guard problem.effect == .cuts, !problem.hasEnded else { return false }
    return !seen.showsLeaderOrFollower
      && seen.coverage.isNearEnd(problem.interval.end, within: Thresholds.silence)
  }

  /// Whether a failure may be why nobody leads when the logs end.
  private func mayPreventElection(_ problem: Problem) -> Bool {
    switch problem.status {
    case .ongoing: true
    case .lapsed: endsWithoutLeader(problem.reporter)
    case .ended: false
    }
  }

  /// Whether a member is rejected for a reason that cannot pass by itself.
  private func isLastingRejection(_ problem: Problem) -> Bool {
    guard problem.isUnrepaired else { return false }
    if problem.culprit?.server != nil { return true }
    // A stray client may cause such an error, so an unnamed peer counts only at the end, or if nobody leads.
    return !seen.evidence.hasAllLogs && (problem.isOngoing || seen.incumbent == nil)
  }

  /// Whether a second server reports a silence too, or the silent peer lost its leadership.
  private func isConfirmed(_ silence: Problem, among episode: [Report]) -> Bool {
    if episode.contains(where: { $0.problem.effect == .silent && $0.problem.reporter != silence.reporter }) {
      return true
    }
    guard let peer = silence.culprit else { return false }
    // If neither end of a link leads, each is the other's suspect, so their reports are in different episodes.
    let isMutual = simultaneous(with: silence.interval).contains { other in
      other.effect == .silent && other.reporter == peer && other.culprit == silence.reporter
    }
    if isMutual { return true }
    return ledger.has(.leadershipEnded, about: peer, during: silence.interval, slack: Thresholds.staleReport)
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
        let reporter = report.problem.reporter
        return report.problem.blamesPeer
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
    let isCurrent = extent == .current
    if !isCurrent {
      // The last lines may report probes that failed before the recovery.
      says.duration = reports.map { max($0.during.length - Thresholds.staleReport, .zero) }.max()
    }
    // Some programs use a connection in both directions, whichever end opened it.
    let connects =
      cause.says.cause?.effect == .refused
      && hasContact(says.subjects, during: reports.period, isCurrent: isCurrent)
    ledger.conclude(
      says, during: seen.period(of: reports, lasting: extent), extent,
      from: [cause] + (isCurrent ? reports.support : reports.map(\.observed)),
      assuming: connects ? .needsItsPort : nil)
  }

  /// Whether one of some parties was in contact during a failure, apart from its last lines if it is over.
  private func hasContact(_ parties: [Party], during failure: Interval, isCurrent: Bool) -> Bool {
    let times = parties.flatMap(seen.errors.contacts).map(\.time).filter {
      failure.contains($0, slack: Thresholds.jitter)
    }
    return times.contains { isCurrent || $0 < failure.end - Thresholds.staleReport }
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
  /// The period of a conclusion from some reports, which reaches the end of the logs if it is current.
  func period(of reports: [Report], lasting extent: Claim.Extent) -> Interval {
    Interval(reports.period.begin, extent == .current ? end : reports.period.end)
  }

  /// Whether any line shows a server in a role.
  var showsLeaderOrFollower: Bool {
    group.servers.contains { $0.segments.contains { $0.leader != nil || $0.role == .follower } }
  }
}
