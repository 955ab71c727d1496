import RaftTraceChecker
import TraceFormat

/// The word for the state of a cluster, and the sentences after it: each fault, then the leader and the margin.
struct StateParagraph {
  /// The faults after these are only counted, and have their rows.
  private static let faultMaximum = 4

  private(set) var state = ClusterAccount.State.noFault
  private(set) var sentences: [String] = []
  private(set) var claims: [Claim] = []

  private let group: StatisticsReport.Group
  private let ledger: Ledger
  private let triage: Triage
  private let words: StatisticsSentences
  private let times: TimeWords

  init(
    _ group: StatisticsReport.Group, _ ledger: Ledger, _ triage: Triage, _ words: StatisticsSentences,
    _ times: TimeWords
  ) {
    (self.group, self.ledger, self.triage, self.words, self.times) = (group, ledger, triage, words, times)
  }

  private var isOneLog: Bool { triage.clusters.flatMap(\.logs).count <= 1 }

  private mutating func say(_ sentence: String, _ stated: [Claim] = []) {
    if !sentences.contains(sentence.asSentenceStart) { sentences.append(sentence.asSentenceStart) }
    claims += stated
  }

  private mutating func say(_ claim: Claim) { say(claim.clause(words) + ".", [claim]) }

  private mutating func say(_ incident: Incident) {
    let own = IncidentSentences(incident, words)
    let stray = "\(words.names(incident.culprits)) is outside the cluster, because it has another cluster ID."
    say(
      incident.isStray ? stray : incident.isOngoing ? own.summary : own.past,
      incident.effects + incident.explanations)
  }

  // MARK: - A chosen period

  mutating func describe(_ period: Period, until: WallTime, worst: Incident?, warning: ClusterWarning?) {
    let when = period.since.map { "between \(times.full($0)) and " } ?? "up to "
    let span = when + times.full(until)
    guard let worst else {
      state = warning == nil ? .noFault : .fault
      guard let warning else {
        guard
          group.logs.isEmpty || triage.clusters.flatMap(\.logs).contains(where: { period.overlaps($0.lines) })
        else {
          return say("No line was logged \(span), so the state at that time is unknown.")
        }
        say("The \(isOneLog ? "log shows" : "logs show") no incident \(span).")
        return addMissingLogs()
      }
      say(warning.sentence(words))
      return say("That is the worst problem \(span).")
    }
    let stopsWrites = worst.effects.contains { [.noLeader, .noQuorum, .refusesWrites].contains($0.kind) }
    state = stopsWrites ? .outage : group.shownLeaderships.isEmpty ? .fault : .degraded
    say(worst)
    say("That is the worst incident \(span).")
    if let end = worst.end, worst.isEndShown { say("It ended at \(times.full(end)).") }
  }

  // MARK: - The end of the logs

  /// - Parameters:
  ///   - lastIncident: when the last unplanned incident ended.
  ///   - end: the time of the last line.
  mutating func describeEnd(_ past: PastEvents, lastIncident: Int64?, end: String?, isViolated: Bool) {
    let stated = addOutage()
    addFaults(besides: stated)
    if sentences.isEmpty { addServersOfOtherGroups() }
    if sentences.isEmpty, isViolated { say("The servers violated a safety property of Raft.") }
    let hasFault = !sentences.isEmpty
    if hasFault, state != .outage { state = hasLeader ? .degraded : .fault }
    if !hasFault, !group.history.finalState.hasShutDown { addUnexplained() }
    if group.history.finalState.hasShutDown { addShutdown() } else if !addSides() { addLeader() }
    addOtherClusters()
    addGroups()
    if hasFault { addMargin() }
    for warning in triage.interventions.grouped(inOrderBy: \.kind) { say(warning[0].sentence(words)) }
    if state == .noFault {
      if !group.history.finalState.hasShutDown {
        addQuiet(since: lastIncident, hasPlanned: past.endsWithPlanned, end: end)
      }
      if let justBefore = past.justBefore {
        say("Shortly before, \(justBefore.hasPrefix("The ") ? "t" + justBefore.dropFirst() : justBefore)")
      }
      addMissingLogs()
    }
    for claim in ledger.current(.lacksLeader) where !ledger.current(.removed, about: claim.subject).isEmpty {
      say(
        "\(words.names(claim.says.subjects)) is no longer a member, but \(claim.isGuess ? "probably " : "")still looks for a leader.",
        [claim])
    }
    if let claim = ledger.all(.lacksEntries).first, sentences.count < 3 {
      let terms = Numerals.count(claim.says.count ?? 0, "term")
      say("\(words.names(claim.says.subjects)) has had no working leader for about \(terms).", [claim])
    }
    if let claim = ledger.all(.termRose).first { say(claim) }
  }

  /// States that a server is down if only another group of the same processes knows it.
  private mutating func addServersOfOtherGroups() {
    guard !group.history.finalState.hasShutDown else { return }
    let sides = triage.groups.filter { $0.situation == nil && !$0.history.isReplaced }
    let downs = sides.flatMap { $0.ledger?.current(.down) ?? [] }.filter { claim in
      claim.subject?.server.map { server in triage.clusters.allSatisfy { $0.history.server(server) == nil } }
        == true
    }
    guard let first = downs.first(where: \.isGuess) ?? downs.first else { return }
    say(first.clause(words, about: downs.compactMap(\.subject).uniqued) + ".")
  }

  /// A guess from a single log does not show the state of the cluster.
  private var hasLeader: Bool {
    let isSuspicion =
      triage.current.isEmpty && triage.currentWarnings.first?.kind.category == .suspectedViolation
    guard triage.current.first?.impact != .split, !isSuspicion else { return false }
    return group.leader.map { !$0.isGuess || !isOneLog } == true || !ledger.current(.hasLeader).isEmpty
      || group.situation?.otherSides.contains { $0.servers.count > 1 && $0.leader?.kind == .leads } == true
  }

  /// Stopping a whole cluster is no fault, unless its last servers were left waiting for the others.
  private mutating func addShutdown() {
    let downs = ledger.current(.down).filter { ledger.current(.removed, about: $0.subject).isEmpty }
    let stops = downs.map(\.during.begin).sorted()
    let last = stops.last.flatMap { $0 == 0 ? nil : ", the last at \(times.full(WallTime(nanoseconds: $0)))" }
    if let end = stops.last, end &- stops[(stops.count - 1) / 2] > Thresholds.pause { state = .outage }
    say("All servers were shut down on request\(last ?? "").", downs)
  }

  /// States that the cluster as a whole does not work.
  ///
  /// - Returns: the incidents that need no further sentence.
  private mutating func addOutage() -> [Incident] {
    guard !group.history.finalState.hasShutDown else { return [] }
    let all = ledger.current(.noLeader, .noQuorum, .refusesWrites)
    guard let claim = all.first, triage.current.first.map({ $0.isStray || $0.impact == .split }) != true
    else {
      return []
    }
    state = .outage
    let incident = triage.current.first {
      $0.effects.contains { effect in all.contains { $0.id == effect.id } }
    }
    guard let incident else {
      if ledger.current(.noQuorum).first?.says.count != 1 || triage.current.isEmpty { say(claim) }
      return []
    }
    let (voters, missing) = (incident.missingVoters, incident.missingVoters.map(\.party).uniqued)
    let covered =
      [incident] + triage.current.filter { !$0.culprits.isEmpty && $0.culprits.allSatisfy(missing.contains) }
    let isOneCause = missing.allSatisfy(incident.culprits.contains)
    guard !missing.isEmpty, !voters.contains(where: { $0.fault.kind == .cutOff }),
      !isOneCause || incident.cause == Cause.killed
    else {
      say(incident)
      return covered
    }
    // Without an earlier leader, the outage may be older than the logs.
    let isDated = !group.history.leaderships.isEmpty && times.span(since: claim.during.begin) != nil
    let (probably, lacking) = (
      claim.isGuess ? "probably " : "", claim.kind == .noLeader ? "leader" : "quorum"
    )
    let effect =
      isDated
      ? "The cluster has \(probably)had no \(lacking) since \(times.moment(claim.during.begin))"
      : "The cluster \(probably)has no \(lacking)"
    let because = !claim.isGuess && voters.contains { $0.fault.isGuess } ? "probably because" : "because"
    let condition = voters.allSatisfy { $0.fault.kind == .down } ? "down" : "out"
    say(
      "\(effect), \(because) \(words.names(missing)) \(missing.count == 1 ? "is" : "are") \(condition).",
      [claim] + incident.explanations)
    return covered
  }

  private mutating func addFaults(besides stated: [Incident]) {
    let isSplit = triage.current.first?.impact == .split
    let incidents = triage.current.filter {
      !stated.contains($0) && !(isSplit && $0.cause?.name == "ClusterIDMismatch")
    }
    let hasIncident = triage.current.contains { !$0.isVague && $0.impact != .none }
    // Beside an incident, only a warning of another nature is a fault of its own.
    let warnings = triage.currentWarnings.grouped(inOrderBy: \.kind).map { $0[0] }.filter {
      ![.leaderless, .noQuorum].contains($0.kind) || !triage.current.contains { $0.impact == .noLeader }
    }.filter { !hasIncident || $0.kind.category != .unstableLeader }.grouped(inOrderBy: \.kind.category).map {
      $0[0]
    }
    let leading = warnings.prefix { $0.kind < .panic || triage.current.allSatisfy { $0.impact == .none } }
    for warning in leading { say(warning) }
    for incident in incidents.prefix(Self.faultMaximum) { say(incident) }
    if incidents.count > Self.faultMaximum {
      say("--details has \(Numerals.count(incidents.count - Self.faultMaximum, "more fault")).")
    }
    for warning in warnings.dropFirst(leading.count) { say(warning) }
  }

  private mutating func say(_ warning: ClusterWarning) {
    let (symbols, text) = (words.sentences.symbols, warning.sentence(words))
    let needsGroup = triage.groups.count > 1 && !symbols.isUnnamed(warning.group)
    let name = words.sentences.name(symbols.source(of: warning.group))
    let count = (triage.currentWarnings + triage.pastWarnings).count {
      $0.kind == warning.kind && $0.servers == warning.servers
    }
    let place = count > 1 ? "in \(Numerals.grouped(count)) groups" : "in group “\(name)”"
    say(needsGroup ? "\(text.dropLast()) \(place)." : text, warning.claims)
  }

  /// States what keeps logs without an incident from being called free of faults.
  private mutating func addUnexplained() {
    let lacking = ledger.current(.lacksLeader).filter { ledger.current(.removed, about: $0.subject).isEmpty }
    let (reporters, ends) = (triage.errors.map(\.reporter), isOneLog ? "log ends" : "logs end")
    if let rise = ledger.all(.termRose).first, group.leader?.isGuess != false,
      triage.isRecent(rise.during.end)
    {
      say("Elections are frequent.")
      say(rise)
      say("A slow disk or network, or a short election timeout, usually causes that many.")
    } else if let first = lacking.first(where: \.isGuess) ?? lacking.first {
      let clause = first.clause(words, about: lacking.compactMap(\.subject).uniqued)
      let isElection = !group.history.finalState.candidates.isEmpty
      say(isElection ? "\(clause): the \(ends) during an election." : "\(clause) when the \(ends).", lacking)
    } else if group.leader == nil, let end = group.history.leaderships.last?.end, !end.reason.isPlanned {
      say("\(words.name(Party.server(end.server))) lost leadership, and no line shows a successor.")
    } else if let error = triage.errors.first, let cause = error.cause {
      let statement = CauseSentence(
        cause: cause, subjects: error.culprit.asList, reporters: [error.reporter], words: words)
      say(statement.opening + ".")
    } else if !reporters.isEmpty {
      let what = triage.errors.contains { $0.level >= .error } ? "errors" : "warnings"
      say("\(words.names(reporters)) logged \(what) whose cause and effect on Raft are unknown.")
    }
    if !sentences.isEmpty { state = hasLeader && !lacking.isEmpty ? .degraded : .fault }
  }

  private mutating func addLeader() {
    guard ledger.current(.noLeader, .noQuorum).isEmpty else { return }
    let name = ledger.groupName.map { " in group “\(words.escaped($0))”" } ?? ""
    let views = ledger.current(.hasLeader)
    if group.leader == nil, !sentences.contains(where: { $0.contains("no leader") }),
      case let lacking = ledger.current(.lacksLeader), lacking.count == 1
    {
      say(lacking[0])
    }
    if let claim = group.leader, !claim.isGuess || !views.isEmpty {
      return say("\(claim.clause(words))\(name)\(claim.isGuess ? "" : takeover).", [claim])
    }
    guard let last = group.leader ?? ledger.all(.elected, .leads).first(where: { $0.extent != .ended }),
      let leader = last.subject.map({ words.name($0) })
    else {
      if let view = views.first {
        say(view.clause(words, about: views.compactMap(\.subject).uniqued) + ".", views)
      }
      return
    }
    // A guess that rests only on silence is worded as what was last seen.
    if let term = last.says.term, last.isCurrent, state == .noFault, last.during.length <= Thresholds.present
    {
      return say("\(leader) leads term \(term)\(name), according to the last lines.", [last])
    }
    let election = ledger.all(.elected).last { $0.subject == last.subject && $0.during.begin != 0 }
    let which =
      last.says.term.map { " (term \($0))" }
      ?? election.map {
        " (first shown at \(times.clock.time(WallTime(nanoseconds: $0.during.begin)).prefix(8)))"
      }
    say("The last known leader\(name) is \(leader)\(which ?? "").", [last])
  }

  /// How the leader came into office, if it replaced a server that is still out.
  private var takeover: String {
    let failovers = triage.current.filter { $0.isOngoing && $0.impact != .leaderChange }.flatMap {
      $0.evidence.all(Failover.self)
    }
    guard let failover = failovers.first(where: { $0.end.successor == group.history.finalState.leader }),
      failover.end.successor?.leader != failover.server
    else { return "" }
    let gap = failover.outage.flatMap { $0.endsWithCommit ? nil : $0.briefLength(words) }
    let after = gap.map { $0.hasPrefix("probably ") ? "probably after" + $0.dropFirst(8) : "after \($0)" }
    return " in place of \(words.name(failover.server))" + (after.map { ", \($0) without a leader" } ?? "")
  }

  /// Describes the parts of a cluster that is split, or whose servers have different cluster IDs.
  ///
  /// - Returns: whether the leader of the main group has been stated.
  private mutating func addSides() -> Bool {
    for (servers, leader) in group.situation?.otherSides ?? []
    where triage.current.first?.impact != .split && (leader != nil || servers.count > 1) {
      let state = leader.map { ", in which \($0.clause(words))" } ?? ""
      let which = triage.current.first?.isStray == true ? "the" : "another"
      say("\(words.few(servers)) \(servers.count == 1 ? "forms" : "form") \(which) cluster\(state).")
    }
    guard let lifetime = words.sentences.symbols.lifetimes.beginning(of: group.group),
      let split = lifetime.split,
      split.isOngoing, let earlier = triage.groups.first(where: { $0.group == lifetime.predecessor })
    else { return triage.current.first?.isStray == true }
    for (name, side, servers) in [
      ("earlier cluster", earlier, split.servers), ("new one", group, group.servers),
    ] {
      let last = side.history.leaderships.last.flatMap { servers.contains($0.leader) ? $0 : nil }
      let leader = last.map {
        "last elected \(words.name($0.leader))" + ($0.term.map { " in term \($0)" } ?? "")
      }
      say("The \(name) (\(words.few(servers))) \(leader ?? "shows no leader of its own").")
    }
    return true
  }

  private mutating func addOtherClusters() {
    guard group.situation?.otherSides.isEmpty != false, triage.current.first?.impact != .split else { return }
    let others = triage.clusters.filter { $0.group != group.group }
    guard others.count < Self.faultMaximum else {
      return say("The logs have \(Numerals.count(others.count, "other cluster")).")
    }
    for other in others {
      guard let claim = other.ledger?.current(.leads, .lacksLeader).first else { continue }
      if claim.kind == .lacksLeader, state == .noFault { state = .fault }
      // A system may give one server another ID in each of its groups.
      let symbols = words.sentences.symbols
      let (own, theirs) = (symbols.source(of: group.group), symbols.source(of: other.group))
      let place =
        own == theirs || symbols.isUnnamed(theirs)
        ? "another cluster" : "group “\(words.sentences.name(theirs))”"
      say("In \(place), \(claim.clause(words)).")
    }
  }

  /// Names the groups in which a server has no leader or quorum, if the input has several.
  private mutating func addGroups() {
    let symbols = words.sentences.symbols
    let named = triage.groups.filter { !$0.history.isReplaced && !symbols.isUnnamed($0.group) }
    let lacking = named.filter { group in
      group.warnings.contains {
        $0.kind.category == .noLeader
          && (!$0.claims.isEmpty || $0.kind == .noQuorum && group.history.leaderships.isEmpty)
      } && group.history.finalState.hasLeader != true
    }
    guard named.count > 1, !lacking.isEmpty, !group.history.finalState.hasShutDown else { return }
    if state == .noFault { (state, sentences, claims) = (hasLeader ? .degraded : .fault, [], []) }
    let names = lacking.prefix(3).map { "“\(words.sentences.name(symbols.source(of: $0.group)))”" }
    guard lacking.count > 1 || !sentences.contains(where: { $0.hasSuffix(" in group \(names[0]).") }) else {
      return
    }
    let (share, total) = (Numerals.grouped(lacking.count), Numerals.grouped(named.count))
    let list = Numerals.list(
      names + (lacking.count > 3 ? ["\(Numerals.grouped(lacking.count - 3)) more"] : []), "and")
    let which =
      share != total
      ? "\(share) of the \(total) groups" : named.count == 2 ? "either group" : "any of the \(total) groups"
    say("No leader is known in \(which): \(list).")
  }

  private mutating func addMargin() {
    guard group.situation?.otherSides.isEmpty != false, !group.history.finalState.hasShutDown else { return }
    let minority = ledger.current(.cutOff).filter { $0.says.count != nil && !hasLeader }
    let tallies = ledger.all(.tally).filter {
      group.leader == nil && !ledger.current(.lacksLeader, about: $0.subject).isEmpty
    }
    if let claim = (ledger.current(.noQuorum) + minority).first, let voters = claim.says.count {
      let needed = "A leader needs \(Quorum.majority(of: voters)) of the \(voters) voters."
      say(
        voters == 1
          ? "The cluster has no other voter." : voters == 2 ? "A leader needs both voters." : needed, [claim])
    } else if let tally = tallies.first {
      say(tally)
    } else if state != .outage, let claim = ledger.current(.bareMajority).first {
      say(StateSummary.margin(claim, ledger, words) + ".", [claim])
    }
  }

  // MARK: - No fault

  private mutating func addQuiet(since lastIncident: Int64?, hasPlanned: Bool, end: String?) {
    let logs = triage.clusters.flatMap(\.logs)
    let voters = ledger.current(.voters).first?.says.subjects ?? []
    let hasAll = voters.count > 2 && voters.allSatisfy { voter in logs.contains { $0.subject == voter } }
    let subject =
      isOneLog ? "The log shows" : hasAll ? "The logs of all \(voters.count) voters show" : "The logs show"
    let (other, their) = (
      !triage.interventions.isEmpty ? "other " : hasPlanned ? "unplanned " : "", isOneLog ? "its" : "their"
    )
    let begin = lastIncident ?? logs.map(\.during.begin).min() ?? 0
    guard let end, let span = times.span(since: begin, isSpelledOut: true), span != "1 second" else {
      guard lastIncident != nil else {
        return say("\(subject) no \(other)incident\(end.map { " up to \($0)" } ?? "").")
      }
      return say(
        "\(subject) no fault when \(isOneLog ? "it ends" : "they end")\(end.map { " at \($0)" } ?? "").")
    }
    say(
      lastIncident == nil
        ? "\(subject) no \(other)incident in the \(span) up to \(end)."
        : "\(subject) no \(other)incident in \(their) last \(span), up to \(end).")
  }

  /// A dead server logs nothing, so the absence of incidents says little about these servers.
  private mutating func addMissingLogs() {
    let (symbols, logs) = (words.sentences.symbols, group.logs)
    let missing = group.history.servers.filter { server in
      server.files.isEmpty && server.state != .removed && !symbols.isDoubtful(server.id)
        && !symbols.lifetimes.formerServers.contains(server.id)
        && !logs.contains { $0.subject == .server(server.id) }
    }.map(\.id)
    // A log that never names its server may be that of any of them.
    let isAnonymous = logs.contains { $0.subject?.server.map(symbols.isNamedByFile) != false }
    if !missing.isEmpty, !isAnonymous {
      say(
        missing.count == 1
          ? "The log of \(words.few(missing)) is missing." : "The logs of \(words.few(missing)) are missing.")
    } else if isOneLog, group.history.finalState.voters?.count != 1 {
      // The other logs may belong to an earlier lifetime.
      let isAlone = Set(triage.groups.flatMap(\.logs).map(\.subject)).count <= 1
      if isAlone { say("No other server's log was given.") }
    } else if missing.count > logs.count
      || group.history.finalState.voters == nil
        && (group.leader == nil || logs.count < Thresholds.usualVoters)
    {
      say("Check that these \(logs.count) are all the servers, because a dead one logs nothing.")
    }
    let early = ledger.logsThatEndEarly(group.history)
    guard let last = early.map(\.during.end).max(), let span = times.span(since: last, isSpelledOut: true)
    else { return }
    let (who, isOne) = (words.names(early.compactMap(\.subject)), early.count == 1)
    say("\(who) logged nothing in the last \(span), so \(isOne ? "its" : "their") state is unknown.", early)
  }
}
