import LoggedErrors
import TraceCore

/// Connects problems to what Raft did in the same period on the same servers, and ranks the incidents by their effect.
struct IncidentReading {
  /// An incident with all its problems and effects, before `finish` selects its evidence from them.
  private struct Draft {
    var incident: Incident
    var problems: [Problem]
    var effects: [any Fact]
    /// Whether its cause is only about a client or another service.
    var isForeign = false
  }

  /// Only this many of the latest episodes without a cause become incidents.
  private static let unexplainedMaximum = 1000

  private let evidence: GroupEvidence
  private let history: ClusterHistory
  private let errors: ProblemReading
  /// What the candidates' own lines show about their elections.
  private let campaigns: [any Fact]

  init(_ evidence: GroupEvidence, _ history: ClusterHistory, _ errors: ProblemReading, campaigns: [any Fact])
  {
    (self.evidence, self.history, self.errors, self.campaigns) = (evidence, history, errors, campaigns)
  }

  private var hasLeader: Bool { history.finalState.hasLeader == true }
  private var isExcerpt: Bool { !evidence.hasAllLogs || history.leaderships.isEmpty }

  /// The most serious first.
  var incidents: [Incident] {
    let delays = errors.problems.filter { $0.effect == .slows }
    let episodes = EpisodeReading(
      evidence: evidence, history: history, problems: errors.problems,
      isolations: campaigns.all(Isolation.self), end: errors.end
    ).episodes
    let choices = episodes.indices.compactMap { i in
      CauseChoice(
        episode: episodes[i], evidence: evidence, history: history, delays: delays, isExcerpt: isExcerpt
      ).choice.map { (episode: i, cause: $0.cause, problems: $0.problems) }
    }
    let unexplained = choices.filter { $0.cause == nil }.suffix(Self.unexplainedMaximum)
    let effects = EffectReading(history, campaigns: campaigns, clock: evidence.clock)
    var drafts = (choices.filter { $0.cause != nil } + unexplained).map {
      draft(episodes[$0.episode], cause: $0.cause, problems: $0.problems, effects)
    }
    if history.hasShutDown { drafts.removeAll { $0.incident.isOngoing && $0.incident.isPlanned } }
    drafts = joinedByCause(drafts)
    drafts += withoutEffect(delays.filter { delay in !drafts.contains { $0.problems.contains(delay) } })
    drafts = hasLeader ? drafts + leftWithoutLeader(besides: drafts) : joinedAtTheEnd(drafts)
    return drafts.map(finish).sorted {
      ($0.rank, $1.interval.length, $1.interval.begin) < ($1.rank, $0.interval.length, $0.interval.begin)
    }
  }

  // MARK: - One server

  private func draft(_ episode: Episode, cause: Cause?, problems: [Problem], _ reading: EffectReading)
    -> Draft
  {
    let own = problems.filter {
      $0.cause == cause || $0.effect == .empty && cause == Cause.emptyDataDirectory
    }
    let showing = own.isEmpty ? problems.filter { $0.culprit == episode.party } : own
    var incident = Incident(cause: cause, victims: episode.party.asList, interval: episode.interval)
    incident.culprits = episode.party.map { [$0] } ?? showing.compactMap(\.culprit).uniqued
    incident.reporters = showing.map(\.reporter).uniqued
    if cause?.effect.isOfLink == true, incident.reporters.contains(where: { $0 != episode.party }) {
      incident.reporters.removeAll { $0 == episode.party }
    }
    if showing.isEmpty { incident.reporters = episode.isolations.map { .server($0.server) }.uniqued }
    incident.address = showing.first { $0.culprit == episode.party && $0.address != nil }?.address
    incident.isPlanned = cause == Cause.shutDown || cause == Cause.memberRemoved
    let state = episode.party?.server.flatMap(history.server)?.state
    let isDown = episode.downtimes.contains { $0.restart == nil } && !episode.runsWithoutRaft
    // These causes are inferred from errors of other causes, which then show whether the incident is ongoing.
    let isDerived = cause == Cause.notListening || cause == Cause.partition
    // Nothing can show that a peer has recovered if its line gives only the address from which it connected.
    let named = own.filter { $0.culprit?.server != nil }
    let isOpen =
      (isDerived ? showing : named.isEmpty ? own : named).contains {
        $0.status == .ongoing && $0.effect != .slows && ($0.effect != .empty || !hasLeader)
      }
      || episode.isolations.contains { isolation in
        history.finalState.candidates.contains(isolation.server)
          && overlaps(isolation, Interval(errors.end &- EpisodeReading.slack, errors.end))
      }
    let hasEnded = problems.contains { $0.level == .fatal && $0.reporter == episode.party }
    incident.isOngoing =
      isDown || isOpen || episode.removal != nil || cause == Cause.memberRemoved
      || state == .unreachable && (episode.downtimes.isEmpty || cause?.effect.isOfLink == true)
        && episode.interval.overlaps(Interval(errors.end, errors.end), slack: 15 * Interval.second)
    incident.impact = impact(
      of: episode, cause, showing, isDown: isDown || hasEnded)
    if incident.impact == .none { incident.victims = [] }
    if !incident.isOngoing {
      incident.atLeast =
        incident.impact == .down
        ? episode.downtimes.map(\.atLeast).max()
        : (showing.map(\.interval.length) + episode.isolations.compactMap(\.duration.lower.value)).max()
    }
    incident.isRoutine =
      !incident.isOngoing && (cause == nil || cause == Cause.killed || cause == Cause.shutDown)
    let isForeign = !own.isEmpty && own.allSatisfy { !$0.isOfCluster && $0.effect.isNetworkFailure }
    return Draft(
      incident: incident, problems: problems, effects: reading.effects(of: episode, own), isForeign: isForeign
    )
  }

  private func impact(of episode: Episode, _ cause: Cause?, _ problems: [Problem], isDown: Bool)
    -> Incident.Impact
  {
    if cause?.effect == .blocksWrites { return .refusesWrites }
    if episode.removal != nil || cause == Cause.memberRemoved && episode.party != nil { return .removed }
    if isDown { return isOfOneGroup(episode) ? .failing : .down }
    switch cause?.effect {
    case .stops?: return episode.downtimes.isEmpty ? .failing : .down
    case .excludes?, .empty?:
      return episode.party == nil
        ? .none : problems.contains { $0.cause == Cause.joinFailed } ? .cannotJoin : .excluded
    case .cuts?, .refused?, .silent?:
      let isStranger = episode.party?.server == nil && (!isExcerpt || problems.allSatisfy { !$0.isOfCluster })
      let leads =
        episode.party?.server == history.finalState.leader?.leader
        && problems.contains { $0.status == .ongoing }
      return episode.party == nil || isStranger ? .none : hasLeader && leads ? .failing : .cutOff
    default: return episode.leadershipEnds.isEmpty ? .none : .leaderChange
    }
  }

  /// Whether only one of a server's Raft groups ended with an error, and no line shows that its process did.
  private func isOfOneGroup(_ episode: Episode) -> Bool {
    (!evidence.group.symbols.isUnnamed(evidence.group.group) || !evidence.hasAllLogs)
      && episode.downtimes.last?.stop.manner == .fatalError
      && !episode.problems.contains { $0.level == .fatal || $0.effect.isNetworkFailure }
  }

  private func overlaps(_ fact: any Fact, _ interval: Interval) -> Bool {
    interval.overlaps(evidence.clock.period(of: fact), slack: EpisodeReading.slack)
  }

  /// One incident for each kind of slowness that cost no leader its leadership, if it is more than a brief delay.
  private func withoutEffect(_ delays: [Problem]) -> [Draft] {
    delays.compactMap(\.cause).uniqued.compactMap { cause in
      let own = delays.filter { $0.cause == cause }
      guard let all = ProblemReading.merged(own), isExcerpt || all.count >= 20 || cause.measure == .disk
      else { return nil }
      let reporters = own.map(\.reporter).uniqued
      let incident = Incident(
        cause: cause, isOngoing: all.status == .ongoing, culprits: reporters, reporters: reporters,
        interval: all.interval)
      return Draft(incident: incident, problems: own, effects: [])
    }
  }

  // MARK: - Several servers

  /// Merges simultaneous incidents with one cause, and attributes a leader's lost quorum to the failure of its followers.
  private func joinedByCause(_ drafts: [Draft]) -> [Draft] {
    var joined: [Draft] = []
    var latest: [Cause: Int] = [:]
    for draft in drafts.filter({ $0.incident.cause != nil }) {
      guard let cause = draft.incident.cause else { continue }
      if let i = latest[cause], joined[i].incident.interval.overlaps(draft.incident.interval),
        joined[i].incident.isOngoing == draft.incident.isOngoing, joined[i].isForeign == draft.isForeign
      {
        Self.add(draft, to: &joined[i])
      } else {
        latest[cause] = joined.count
        joined.append(draft)
      }
    }
    for draft in drafts where draft.incident.cause == nil {
      if let i = joined.lastIndex(where: {
        $0.incident.cause != nil
          && $0.incident.interval.overlaps(draft.incident.interval, slack: EpisodeReading.slack)
      }) {
        joined[i].effects += draft.effects
      } else {
        joined.append(draft)
      }
    }
    return joined.map(withLostQuorum)
  }

  private static func add(_ other: Draft, to draft: inout Draft) {
    draft.problems += other.problems
    draft.effects += other.effects
    draft.incident.interval = draft.incident.interval.union(other.incident.interval)
    draft.incident.isPlanned = draft.incident.isPlanned && other.incident.isPlanned
    guard other.incident.cause == draft.incident.cause, other.isForeign == draft.isForeign else { return }
    draft.incident.culprits = (draft.incident.culprits + other.incident.culprits).uniqued
    draft.incident.reporters = (draft.incident.reporters + other.incident.reporters).uniqued
    if other.incident.address != draft.incident.address { draft.incident.address = nil }
    if other.incident.impact < draft.incident.impact {
      (draft.incident.impact, draft.incident.victims) = (other.incident.impact, other.incident.victims)
    } else if other.incident.impact == draft.incident.impact {
      draft.incident.victims = (draft.incident.victims + other.incident.victims).uniqued
      draft.incident.atLeast = [draft.incident.atLeast, other.incident.atLeast].compactMap { $0 }.min()
    }
  }

  /// Adds the lost quorum to an ended incident of several servers that caused one; it is then not routine.
  private func withLostQuorum(_ draft: Draft) -> Draft {
    let servers = draft.incident.culprits.compactMap(\.server)
    guard !draft.incident.isOngoing, servers.count > 1,
      let shortage = history.shortages.first(where: {
        $0.isNotable && !$0.isOngoing && $0.atLeast >= Interval.second
          && $0.down.contains(where: servers.contains)
          && overlaps($0, draft.incident.interval)
      })
    else { return draft }
    var draft = draft
    draft.effects.insert(shortage, at: 0)
    (draft.incident.isRoutine, draft.incident.atLeast) = (false, shortage.atLeast)
    return draft
  }

  /// Merges all open incidents under the most specific cause, for logs that end without a known leader.
  private func joinedAtTheEnd(_ drafts: [Draft]) -> [Draft] {
    func isOpen(_ draft: Draft) -> Bool {
      draft.incident.isOngoing && !(draft.incident.impact == .removed && evidence.hasAllLogs)
        || !evidence.hasAllLogs && draft.problems.contains { $0.status != .ended }
    }
    func rank(_ draft: Draft) -> (Int, Int) {
      let isFatal = draft.problems.contains { $0.namesFatalCause && $0.cause == draft.incident.cause }
      let isOwnShutdown = draft.incident.cause == Cause.shutDown && !evidence.hasAllLogs
      // A connection that no longer fails explains less than slowness that goes on.
      let isStale = draft.incident.cause?.effect.isNetworkFailure == true && !draft.incident.isOngoing
      let cause = isStale ? Cause.connectionClosed : draft.incident.cause
      return (isFatal ? 0 : draft.isForeign || isOwnShutdown ? 2 : 1, cause.map(CauseTable.rank) ?? .max)
    }
    let symptoms = errors.problems.filter {
      [.noLeader, .symptom].contains($0.effect) && $0.status != .ended
    }
    let open = (drafts.filter(isOpen) + symptoms.map(draft(ofSymptom:))).sorted { rank($0) < rank($1) }
    let leaderless = leaderlessParties(symptoms)
    guard !open.isEmpty || leaderless != nil, !history.hasShutDown || drafts.contains(where: isOpen) else {
      return drafts
    }
    var last =
      open.first
      ?? Draft(incident: Incident(interval: Interval(errors.end, errors.end)), problems: [], effects: [])
    // With all logs, another server's failure for another reason is an incident of its own too.
    let separate = open.dropFirst().filter {
      !isExcerpt && $0.incident.impact != .none && $0.incident.cause != last.incident.cause
        && $0.incident.cause != nil
        && $0.incident.culprits != last.incident.culprits
    }
    for other in open.dropFirst() { Self.add(other, to: &last) }
    let (culprits, reporters) = (last.incident.culprits, last.incident.reporters)
    if last.incident.cause == Cause.noAnswer, culprits.count > 1, Set(culprits) == Set(reporters) {
      last.incident.cause = .partition
    }
    // If a server reports its own end, that remains the impact unless the whole cluster has no leader.
    let isOwnEnd = last.incident.impact == .down && last.incident.victims == last.incident.reporters
    if let leaderless, !(isOwnEnd && !leaderless.isEmpty), last.incident.impact != .refusesWrites {
      (last.incident.impact, last.incident.victims) = (.noLeader, leaderless)
      (last.incident.isOngoing, last.incident.isRoutine, last.incident.atLeast) = (true, false, nil)
      let attempts = campaigns.filter { fact in history.finalState.candidates.contains { $0 == fact.subject }
      }
      let fresh = attempts.filter { fact in
        !last.effects.contains {
          $0.subject == fact.subject && !($0 is Failover || $0 is ServerRestart || $0 is ProcessStop)
        } && overlaps(fact, last.incident.interval)
      }
      last.effects = fresh.prefix(1) + last.effects
      last.effects.removeAll { fact in
        fact is FailedCampaign && last.problems.contains { $0.lines.first == fact.mainLine }
      }
      if last.effects.isEmpty, last.problems.isEmpty { last.effects = Array(attempts.prefix(2)) }
    } else if let end = last.problems.last(where: { $0.level == .fatal && $0.status == .ongoing }) {
      (last.incident.impact, last.incident.victims, last.incident.isOngoing) = (.down, [end.reporter], true)
    } else if last.incident.impact > .down,
      let join = last.problems.first(where: { $0.cause == Cause.joinFailed })
    {
      (last.incident.impact, last.incident.victims) = (.cannotJoin, [join.reporter])
      last.incident.isOngoing = join.status == .ongoing
    }
    return drafts.filter { !isOpen($0) } + separate
      + (last.effects.isEmpty && last.problems.isEmpty ? [] : [last])
  }

  /// The servers that still report that they have no leader long after the others have elected one.
  private func leftWithoutLeader(besides drafts: [Draft]) -> [Draft] {
    guard let elected = evidence.clock.time(of: history.leaderships.last?.start) else { return [] }
    let reports = errors.problems.filter { problem in
      problem.effect == .noLeader && problem.status == .ongoing
        && (problem.cause == Cause.noLeader || problem.count > 2)
        && problem.interval.end &- max(elected, lastStart(of: problem.reporter)) > 2 * EpisodeReading.slack
        && problem.reporter.server.flatMap(evidence.group.history).map { $0.segments.last?.leader == nil }
          == true
        && !drafts.contains { $0.incident.isOngoing && $0.incident.victims.contains(problem.reporter) }
    }
    return reports.map(\.reporter).uniqued.map { reporter in
      let own = reports.filter { $0.reporter == reporter }
      var draft = draft(ofSymptom: own[0])
      (draft.problems, draft.incident.impact, draft.incident.victims) = (own, .noLeader, [reporter])
      return draft
    }
  }

  private func lastStart(of party: Party) -> Int64 {
    party.server.flatMap { evidence.lifetimes[$0]?.last?.start?.time } ?? .min
  }

  private func draft(ofSymptom problem: Problem) -> Draft {
    let incident = Incident(
      cause: problem.cause, isOngoing: problem.status == .ongoing, culprits: [problem.reporter],
      reporters: [problem.reporter], interval: problem.interval)
    return Draft(incident: incident, problems: [problem], effects: [])
  }

  /// The servers without a leader at the end: empty for the whole cluster, nil if no line shows any.
  private func leaderlessParties(_ symptoms: [Problem]) -> [Party]? {
    if history.hasShutDown { return nil }
    if history.finalState.hasLeader == false { return [] }
    let reporters = symptoms.filter { $0.effect == .noLeader && $0.status == .ongoing }.map(\.reporter)
    let parties = (history.finalState.candidates.map(Party.server) + reporters).uniqued.filter { party in
      party.server.flatMap(history.server)?.state != .down
    }
    return parties.isEmpty ? nil : parties
  }

  // MARK: - The evidence

  private func finish(_ draft: Draft) -> Incident {
    var incident = draft.incident
    incident.clockShift = evidence.clock.largestShift
    // Once a server's own error explains its end, its peers' failed connections add nothing.
    let isOwnError =
      incident.cause?.effect.isOfLink == false && draft.problems.contains { $0.cause == incident.cause }
    let consequences = errors.problems.filter {
      isExcerpt && $0.effect == .noLeader && incident.reporters.contains($0.reporter)
        && !draft.problems.contains($0)
        && $0.interval.overlaps(incident.interval, slack: EpisodeReading.slack)
    }
    let telling =
      draft.problems.filter { !isOwnError || !$0.effect.isNetworkFailure || !evidence.hasAllLogs }
      + consequences
    let quotations = telling.compactMap(\.cause).uniqued.compactMap { cause -> Problem? in
      let all = telling.filter { $0.cause == cause }
      let own = all.filter(\.isOfCluster)
      var quotation = ProblemReading.merged(own.isEmpty ? all : own)
      quotation?.isLabelled =
        cause != incident.cause && [.stops, .excludes, .empty, .cuts, .slows].contains(cause.effect)
      return quotation
    }.sorted { a, b in
      (a.cause == incident.cause ? 0 : 1, a.cause.map(CauseTable.rank) ?? 0)
        < (b.cause == incident.cause ? 0 : 1, b.cause.map(CauseTable.rank) ?? 0)
    }
    let isExplained =
      incident.cause.map { $0 != Cause.fatalError && !incident.isVague } ?? false
    let unexplained = errors.otherErrors.filter { error in
      !incident.isRoutine && (!isExplained || isExcerpt)
        && error.interval.overlaps(incident.interval, slack: EpisodeReading.slack)
    }
    let leading = quotations.prefix(1).map { $0 as any Fact }
    incident.evidence =
      isExplained
      ? [any Fact](
        joining: leading, Array(draft.effects.prefix(2)), Array(quotations.dropFirst()),
        Array(draft.effects.dropFirst(2)), Array(unexplained.prefix(2)))
      : [any Fact](
        joining: leading, Array(unexplained.prefix(1)), draft.effects,
        Array(unexplained.dropFirst().prefix(2)), Array(quotations.dropFirst()))
    let lines = incident.lines
    incident.start =
      lines.filter { $0.time != nil }.min { $0.time?.nanoseconds ?? 0 < $1.time?.nanoseconds ?? 0 }
      ?? lines.first
    return incident
  }
}
