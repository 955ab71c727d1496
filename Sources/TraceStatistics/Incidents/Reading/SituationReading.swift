import LoggedErrors
import TraceCore

/// Reads the situation of a cluster from its errors and its history, and adds what the errors show to the final state.
struct SituationReading {
  /// A peer that is still unreachable is reported again within this time, in nanoseconds.
  private static let silenceMaximum = 600 * Interval.second

  private(set) var situation = Situation()
  private(set) var history: ClusterHistory
  private let group: GroupRecord

  init(_ files: [FileErrors], _ reading: HistoryReading, _ answers: [StatisticsAnswer]) {
    (history, group) = (reading.history, reading.evidence.group)
    let errors = ProblemReading(files, reading.evidence)
    // The outages and the ends of leaderships are read from the history.
    let facts = answers.filter { ![.noLeader, .depositions].contains($0.question) }.flatMap(\.facts)
    let failed = facts.all(FailedCampaign.self).reversed().filter { $0.namesCause || $0.votes != nil }
    let campaigns = [any Fact](
      joining: failed.filter { [.staleLog, .leaderKnown, .notInConfiguration].contains($0.cause) },
      Self.isolations(facts).reversed(), history.ongoingElections, failed)
    situation.incidents = IncidentReading(reading.evidence, history, errors, campaigns: campaigns).incidents
    situation.excerptFacts =
      ExcerptReading(evidence: reading.evidence, history: history, facts: facts).excerptFacts
    if let first = situation.incidents.first, first.isVague {
      let fresh = situation.excerptFacts.filter { fact in
        !first.evidence.contains { $0.mainLine == fact.mainLine && !($0 is Problem) }
      }
      situation.incidents[0].evidence.insert(contentsOf: fresh.prefix(2), at: min(first.evidence.count, 1))
    }
    situation.problems = errors.problems.filter { group.period.overlaps($0.lines) }
    situation.otherErrors = errors.otherErrors.filter { group.period.overlaps($0.lines) }
    situation.droppedCount = files.reduce(0) { $0 + $1.droppedCount }
    readRates(files)
    forgetOldFailures(before: errors.end, reading.evidence.clock)
    correctFinalState()
    situation.incidents.removeAll { incident in
      let period = Interval(group.period.since?.nanoseconds ?? .min, group.period.until?.nanoseconds ?? .max)
      return !period.overlaps(
        Interval(incident.interval.begin, incident.isOngoing ? .max : incident.interval.end),
        slack: incident.clockShift)
    }
    readWhatIsNeeded()
  }

  /// The series of campaigns without a reply, and those to which only a minority replied.
  private static func isolations(_ facts: [any Fact]) -> [Isolation] {
    let total = facts.all(Isolation.self)
    let partial = facts.all(FailedCampaign.self).compactMap { campaign -> Isolation? in
      guard campaign.cause == .noAnswer, let attempts = campaign.repetitions, attempts > 2,
        !campaign.others.isEmpty,
        let first = campaign.lines.first, let last = campaign.lines.last,
        !total.contains(where: {
          $0.server == campaign.server && $0.lines[0] <= last && first <= $0.lines[$0.lines.count - 1]
        })
      else { return nil }
      let length = first.time.flatMap { begin in last.time.map { $0.nanoseconds &- begin.nanoseconds } }
      return Isolation(
        server: campaign.server, attempts: attempts, asked: campaign.others,
        duration: DurationBounds(exactly: Observed(length), clock: campaign.server), lines: [first, last])
    }
    return total + partial
  }

  private mutating func readRates(_ files: [FileErrors]) {
    let directory = PeerDirectory(group, [])
    var sums: [Party: ErrorRates] = [:]
    for file in files {
      for (server, rates) in file.rates {
        guard let sample = file.groups.first(where: { $0.server == server }) ?? file.groups.first else {
          continue
        }
        sums[
          server.map { .server(group.symbols.canonical($0)) } ?? directory.reporter(of: sample),
          default: ErrorRates()
        ].add(rates)
      }
    }
    func name(_ party: Party) -> String {
      if case .file(let file) = party {
        group.symbols[file]
      } else {
        party.server.map(group.symbols.displayName) ?? ""
      }
    }
    situation.rates = sums.map { ($0.key, $0.value) }.sorted {
      NaturalOrder.isBefore(name($0.party), name($1.party))
    }
  }

  /// Discards outdated failures: the history sees only lines that yield events, so it may miss a later recovery.
  private mutating func forgetOldFailures(before end: Int64, _ clock: CommonClock) {
    for i in history.servers.indices {
      let server = history.servers[i]
      if server.id == history.finalState.leader?.leader, server.state == .down,
        !situation.incidents.contains(where: { $0.isOngoing && $0.victims.contains(.server(server.id)) })
      {
        (history.servers[i].state, history.servers[i].stateLine) = (.up, nil)
      }
      guard server.state == .unreachable, let time = clock.time(of: server.stateLine),
        end &- time > Self.silenceMaximum
      else { continue }
      (history.servers[i].state, history.servers[i].stateLine, history.finalState.toleratedFailures) = (
        .unknown, nil, nil
      )
    }
  }

  /// Updates the servers' final states from the ongoing incidents, which may show more than the events.
  private mutating func correctFinalState() {
    for incident in situation.incidents where incident.isOngoing {
      if incident.impact == .refusesWrites { history.finalState.refusesWrites = true }
      let states: [Incident.Impact: ClusterHistory.Server.State] = [
        .down: .down, .cutOff: .unreachable, .failing: .failing, .excluded: .failing, .cannotJoin: .failing,
      ]
      // Without a leader, only the servers that ask for votes are known to be running.
      if incident.impact == .noLeader, incident.cause?.effect.isOfLink == true {
        for i in history.servers.indices where history.servers[i].state == .up {
          let id = history.servers[i].id
          if incident.culprits.contains(.server(id)), !history.finalState.candidates.contains(id) {
            history.servers[i].state = .unreachable
          }
        }
      }
      let isLeftOut = incident.impact == .noLeader && history.finalState.hasLeader == true
      guard let state = isLeftOut ? .unreachable : states[incident.impact] else { continue }
      for i in history.servers.indices where incident.victims.contains(.server(history.servers[i].id)) {
        let server = history.servers[i]
        // A server that alone reports the failure is not marked unreachable, unless it is asking for votes.
        if incident.impact == .cutOff, incident.reporters == [.server(server.id)],
          !history.finalState.candidates.contains(server.id)
        {
          continue
        }
        guard server.state == .up || server.state == .unknown || server.state == .down && state == .failing,
          server.id != history.finalState.leader?.leader
        else { continue }
        (history.servers[i].state, history.servers[i].stateLine) = (state, incident.lines.first)
      }
    }
    // A partitioned server's failure to reach a follower says nothing about that follower.
    for i in history.servers.indices where history.servers[i].state == .unknown {
      let id = history.servers[i].id
      let complainants = situation.problems.filter { $0.culprit == .server(id) && $0.status == .ongoing }.map(
        \.reporter)
      guard let leader = history.finalState.leader?.leader,
        group.history(of: id)?.segments.last?.leader == leader,
        complainants.allSatisfy({
          $0.server.flatMap(history.server).map { $0.state != .up && $0.id != id } == true
        })
      else { continue }
      history.servers[i].state = .up
    }
    history.countToleratedFailures()
  }

  /// Finds the server to recover from, and the logs that would show more about the worst incident.
  private mutating func readWhatIsNeeded() {
    let survivors = SurvivorReading(group: group, history: history)
    let worst = situation.incidents.first.flatMap { $0.isRoutine ? nil : $0 }
    let isLost = worst?.impact == .noLeader && history.finalState.toleratedFailures ?? 0 < 0
    // A trace that shows every step comes from a test, whose cluster needs no recovery.
    let isOfTest = group.servers.contains(where: \.isComplete)
    if isLost && !isOfTest || survivors.isOfDisks { situation.survivor = survivors.survivor }
    guard let worst, worst.impact != .none, !worst.isPlanned, worst.cause != Cause.loopbackAddress else {
      return
    }
    let members = group.withoutLog.filter {
      history.server($0)?.state != .removed && !group.symbols.lifetimes.formerServers.contains($0)
    }
    // An address may be that of a member, or of the server of a file that never names itself.
    let addresses = worst.culprits.filter { if case .address = $0 { true } else { false } }
    situation.missingLogs = members.isEmpty && group.servers.count < 2 ? addresses : members.map(Party.server)
    if group.servers.count > 1, group.servers.contains(where: { group.symbols.isNamedByFile($0.server) }) {
      situation.missingLogs = []
    }
  }
}
