import LoggedErrors
import TraceEvents
import TraceHistory

/// Selects the lines that a report shows with an incident: its errors, and what Raft did meanwhile.
struct IncidentEvidence {
  private let ledger: Ledger
  private let seen: Observations
  private let history: ClusterHistory
  private let reports: [Report]
  private let restarts: [SourcePosition: ServerRestart]
  private let campaigns: [(fact: any Fact, period: Interval)]

  /// - Parameter campaigns: what the candidates' own lines show about their elections, the most informative first.
  init(_ ledger: Ledger, _ seen: Observations, _ history: ClusterHistory, campaigns: [any Fact]) {
    self.ledger = ledger
    self.seen = seen
    self.history = history
    reports = ledger.reports
    restarts = Dictionary(history.restarts.all(ServerRestart.self).map { ($0.lines[0], $0) }) { $1 }
    self.campaigns = campaigns.prefix(Thresholds.detail).map { fact in
      let times = fact.lines.compactMap(seen.evidence.clock.time)
      return (fact, Interval(times.min() ?? .distantPast, times.max() ?? .distantFuture))
    }
  }

  func add(to incident: inout Incident, effects: [Claim], causes: [Claim]) {
    let premises = ledger.derivation(of: effects + causes).compactMap { $0.fact as? Problem }
    let problems = (premises + supporting(incident)).uniqued
    // Without a cause, the report shows the symptom that the servers logged.
    if incident.isOutageWithoutCause,
      let symptom = [Cause.Effect.noLeader, .symptom].lazy.compactMap({ effect in
        problems.filter { $0.effect == effect }.compactMap(\.cause).min(by: Cause.isMoreSpecific)
      }).first
    {
      incident.cause = symptom
      incident.reporters = problems.filter { $0.cause == symptom }.map(\.reporter).uniqued
      incident.culprits = incident.reporters
    }
    let addresses = problems.filter { $0.hasCulprit(among: incident.culprits) }.compactMap(\.address)
    incident.address = incident.culprits.count == 1 ? addresses.first : nil

    let quotations = quotations(of: problems, for: incident.cause, about: incident.culprits)
    let notes = causes.filter { $0.says.cause == incident.cause }.sorted { $0.id < $1.id }.compactMap(\.fact)
      .filter { !($0 is Problem || $0 is LoggedExit) }
    var events = Array(notes.prefix(1)) + events(of: incident, effects, problems)
    if let shortage = lostQuorum(in: incident) {
      events.insert(shortage, at: 0)
      incident.isRoutine = false
    }
    incident.evidence = arranged(quotations, events, for: incident)
    if quotations.first?.cause != incident.cause { Self.putEndOfProcessFirst(in: &incident) }
    let lines = incident.lines.isEmpty ? effects.flatMap(\.lines) : incident.lines
    incident.start =
      lines.filter { $0.time != nil && seen.time($0) >= incident.interval.begin - Thresholds.staleReport }
      .min { seen.time($0) < seen.time($1) } ?? lines.first
  }

  /// The evidence in the order of a report; errors without a cause come early if the incident has no specific one.
  private func arranged(_ quotations: [Problem], _ events: [any Fact], for incident: Incident) -> [any Fact] {
    let first = Array(quotations.prefix(1))
    let rest = Array(quotations.dropFirst())
    guard incident.cause != Cause.fatalError, !incident.isVague else {
      let unexplained = unexplainedErrors(during: incident, beside: quotations.first)
      return [any Fact](
        joining: first, Array(unexplained.prefix(1)), events, Array(unexplained.dropFirst()), rest)
    }
    let showsEnough = seen.evidence.hasAllLogs || seen.incumbent != nil
    let unexplained = showsEnough ? [] : unexplainedErrors(during: incident, beside: quotations.first)
    return [any Fact](
      joining: first, Array(events.prefix(2)), rest, Array(events.dropFirst(2)), Array(unexplained.prefix(2)))
  }

  /// Up to three errors without a cause; none for a routine incident.
  private func unexplainedErrors(during incident: Incident, beside quotation: Problem?) -> [Problem] {
    guard !incident.isRoutine else { return [] }
    // A warning that a process outlived is no evidence beside the line with which it ended.
    let level: LogLevel = quotation?.level == .fatal ? .error : .routine
    let errors = seen.errors.otherErrors.filter {
      $0.level >= level && $0.interval.overlaps(incident.interval, slack: Thresholds.reaction)
    }
    return Array(errors.prefix(3))
  }

  /// If no error names the cause, the line of systemd or the kernel is the best evidence.
  ///
  /// So is the end of the voter that took the majority away, beside errors about those that failed before.
  private static func putEndOfProcessFirst(in incident: inout Incident) {
    let isOneOfSeveral = incident.missingVoters.contains { !incident.culprits.contains($0.party) }
    let place = incident.evidence.firstIndex { $0 is LoggedExit || isOneOfSeveral && $0 is ProcessStop }
    guard let place else { return }
    let exit = incident.evidence.remove(at: place)
    incident.evidence.insert(exit, at: 0)
  }

  /// The errors that show the same period from another side, although no claim of the incident rests on them.
  private func supporting(_ incident: Incident) -> [Problem] {
    let isSilentCause = incident.hasCauseWithoutError || incident.cause?.effect == .slows
    let lacksLeader = !ledger.holds(.leads)
    func supports(_ problem: Problem) -> Bool {
      if problem.isFatal(becauseOf: incident.cause) {
        guard incident.culprits.contains(problem.reporter) else { return false }
        // In a crash loop, the first fatal line would misdate the later downtimes that have ended.
        return incident.isOngoing || problem.interval.begin >= incident.interval.begin - Thresholds.reaction
      }
      if problem.effect.isNetworkFailure {
        guard isSilentCause, incident.impact != .noLeader else { return false }
        return problem.isWithinCluster && problem.isContinuous && problem.hasCulprit(among: incident.culprits)
      }
      guard lacksLeader, problem.isOpenSymptom else { return false }
      return incident.victims.isEmpty || (incident.reporters + incident.victims).contains(problem.reporter)
    }
    return reports.lazy.filter { $0.during.overlaps(incident.interval, slack: Thresholds.reaction) }.map(
      \.problem
    ).filter(supports)
  }

  /// One quotation for each cause, starting with the incident's own.
  private func quotations(of problems: [Problem], for main: Cause?, about culprits: [Party]) -> [Problem] {
    let causes = problems.compactMap(\.cause).uniqued.sorted(by: Cause.isMoreSpecific)
    return (causes.filter { $0 == main } + causes.filter { $0 != main }).compactMap { cause in
      let all = problems.filter { $0.cause == cause }
      let own = all.filter { problem in
        guard cause == main, problem.effect.isAboutLink, let server = problem.culprit?.server else {
          return true
        }
        return culprits.contains(.server(server))
      }
      var quotation = ProblemBuilder.merged(own.isEmpty ? all : own)
      quotation?.isLabelled =
        cause != main && [.stops, .excludes, .empty, .cuts, .slows].contains(cause.effect)
      return quotation
    }
  }

  /// What happened to the incident's servers, the most informative first.
  private func events(of incident: Incident, _ effects: [Claim], _ problems: [Problem]) -> [any Fact] {
    let servers = (incident.victims + incident.culprits).uniqued
    let downs = effects.filter { $0.kind == .down }
    let stops = downs.compactMap { $0.fact as? ProcessStop }.filter { stop in
      !problems.contains {
        $0.lines.first == stop.mainLine || stop.manner == .fatalError && $0.isFatal
      }
    }
    let exit = downs.max { $0.during.begin < $1.during.begin }.flatMap(loggedExit)
    let own = effects.filter { $0.kind == .removed || $0.kind == .lostState }.compactMap(\.fact)
    let cleared = problems.last(where: \.hasLatchedCause)?.recovery.map { Recovery(lines: [$0]) }
    let period = Interval(incident.interval.begin - Thresholds.staleReport, incident.interval.end)
    let changes = servers.flatMap { ledger.all(.leadershipEnded, about: $0, during: period) }
      .filter { $0.during.begin >= period.begin && incident.impact != .none }.compactMap(failover)
    let restarted = servers.flatMap { ledger.all(.started, about: $0, during: incident.interval) }
    let restart = restarted.max { $0.during.begin < $1.during.begin }.flatMap { restarts[$0.lines[0]] }
    let ends = [any Fact](
      joining: own, cleared.asList, exit.asList, Array(changes.suffix(1)),
      Array(stops.suffix(exit == nil ? 1 : 0)))
    let campaign = campaign(in: incident, besides: problems).asList
    return incident.impact == .noLeader
      ? [any Fact](joining: campaign, ends, restart.asList)
      : [any Fact](joining: ends, campaign, restart.asList)
  }

  /// The most informative campaign of an affected server, unless an error already quotes its line.
  private func campaign(in incident: Incident, besides problems: [Problem]) -> (any Fact)? {
    guard incident.impact != .down else { return nil }
    let candidates =
      incident.impact == .noLeader ? ledger.current(.lacksLeader).compactMap(\.subject) : incident.victims
    return campaigns.first { fact, period in
      guard let server = fact.subject, candidates.contains(.server(server)) else { return false }
      return period.overlaps(incident.interval, slack: Thresholds.reaction)
        && !problems.contains { $0.lines.first == fact.mainLine }
    }?.fact
  }

  /// The last end that systemd or the kernel logged during a downtime.
  private func loggedExit(during down: Claim) -> LoggedExit? {
    guard let party = down.subject else { return nil }
    let period = Interval(down.during.begin - Thresholds.reaction, down.during.end)
    return seen.exits[party]?.last { period.contains(seen.time($0.position)) }.map {
      LoggedExit($0, of: party)
    }
  }

  private func failover(_ claim: Claim) -> (any Fact)? {
    guard let end = claim.leadershipEnd, let place = claim.says.count else { return claim.fact }
    guard !end.reason.isPlanned, !end.isReelectionOfOnlyVoter else { return nil }
    let next = history.leaderships[(place + 1)...].first { $0.reference == end.successor }
    return Failover(end: end, outage: next?.outageBefore)
  }

  /// The loss of the quorum that an ended downtime of several servers caused.
  private func lostQuorum(in incident: Incident) -> ClusterHistory.VoterShortage? {
    guard !incident.isOngoing, incident.impact == .down, incident.victims.count > 1 else { return nil }
    return ledger.all(.noQuorum, about: incident.victims[0], during: incident.interval)
      .compactMap { $0.fact as? ClusterHistory.VoterShortage }.first {
        $0.isNotable && $0.least >= .seconds(1)
      }
  }
}
