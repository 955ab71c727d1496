import RaftTraceChecker
import TraceFormat

/// The sentences after the word for a cluster's state: each fault of its phase, then the leader and the margin.
struct StateParagraph {
  /// What the sentences have said.
  struct Stated {
    var incidents: [Incident] = []
    var warnings: [WarningKind] = []
    /// The causes of errors that belong to no incident.
    var causes: [Cause?] = []
    /// The groups that a warning has named.
    var groups: [GroupID] = []
    /// Whether they give the time of the last line.
    var hasEnd = false
    /// Whether they name members that may still run beside a recovered cluster.
    var hasFormerMembers = false
  }

  /// The faults after these are only counted, and have their rows.
  private static let faultMaximum = 4

  private(set) var sentences: [String] = []
  private(set) var claims: [Claim] = []
  private(set) var stated = Stated()

  @Indirect private var course: ClusterCourse
  private let phase: Phase
  private let ledger: Ledger
  private let words: StatisticsSentences
  private let times: TimeWords

  init(_ course: ClusterCourse, _ words: StatisticsSentences, _ times: TimeWords) {
    self.course = course
    phase = course.phase
    ledger = course.ledger
    self.words = words
    self.times = times
  }

  private var group: StatisticsReport.Group { course.group }
  private var open: OpenFindings { course.open }
  private var isOneLog: Bool { course.clusters.flatMap(\.logs).count <= 1 }

  private mutating func say(_ sentence: String, _ stated: [Claim] = []) {
    if !sentences.contains(sentence.asSentenceStart) { sentences.append(sentence.asSentenceStart) }
    claims += stated
  }

  private mutating func say(_ claim: Claim) { say(claim.clause(words) + ".", [claim]) }

  private mutating func say(_ incident: Incident) {
    let current = phase.isShutDown ? incident.ended : incident
    say(IncidentSentences(current, words).state, incident.effects + incident.explanations)
    stated.incidents.append(incident)
  }

  // MARK: - A chosen period

  mutating func describe(_ period: Period) {
    let when = period.since.map { "between \(times.full($0)) and " } ?? "up to "
    let span = when + times.full(phase.during.end)
    switch (phase.faults.first?.evidence, phase.blindness) {
    case (.incident(let worst)?, _):
      say(worst)
      say("That is the worst incident \(span).")
      if let end = worst.end, worst.isEndShown { say("It ended at \(times.full(end)).") }
    case (.warning(let warning)?, _):
      say(warning)
      say("That is the worst problem \(span).")
    case _ where phase.state != nil && phase.state != .noFault:
      say(PhaseSentences(phase, words).text)
      say("That is the state \(span).")
    case (_, .noLines?): say("No line was logged \(span), so the state at that time is unknown.")
    case (_, let blindness):
      say("The \(isOneLog ? "log shows" : "logs show") no incident \(span).")
      if let blindness { say(blindness.sentence) }
      addMissingLogs()
    }
  }

  // MARK: - The end of the logs

  /// - Parameters:
  ///   - quietSince: when the last unplanned incident ended, or else when the chosen period or the logs began.
  ///   - end: the time of the last line.
  mutating func describeEnd(_ past: PastEvents, quietSince: WallTime?, end: String?) {
    // A paste without an open fault is about what it shows to have happened.
    if open.isPaste, phase.faults.isEmpty, let event = past.justBefore { say(event) }
    addFaults(besides: addOutage())
    for fault in phase.faults { addUnlessAside(fault) }
    if phase.blindness == .unexplained, phase.faults.isEmpty, !phase.isShutDown { addUnexplained() }
    let hasOnlyGroups = sentences.isEmpty
    if hasOnlyGroups { addGroups() }
    if phase.isShutDown { addShutdown() } else if !addSides() { addLeader() }
    addOtherClusters()
    if !hasOnlyGroups { addGroups() }
    if !phase.faults.isEmpty { addMargin() }
    addEvictions()
    addLearners()
    if open.isPaste, hasIDsAndAddresses {
      say("The lines do not show whether an ID and an address stand for the same server.")
    }
    for warning in open.interventions.uniqued(by: \.kind) {
      say(warning.sentence(words))
      stated.warnings.append(warning.kind)
    }
    addFormerMembers()
    if phase.faults.isEmpty { addAbsenceOfFaults(past, quietSince: quietSince, end: end) }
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

  /// States a fault that is neither an incident nor a warning, unless it is about other clusters or groups.
  private mutating func addUnlessAside(_ fault: ClusterFault) {
    switch fault.evidence {
    case .incident, .warning, .claim, .otherCluster, .groupsWithoutLeader: break
    case .downInOtherGroups, .noSuccessor, .violation: say(fault.sentence(words))
    case .errors:
      say(fault.sentence(words))
      stated.causes.append(fault.cause)
    case .frequentElections(let rise):
      say(fault.sentence(words))
      say(rise)
      say("A slow disk or network, or a short election timeout, usually causes that many.")
    case .withoutLeader(let lacking):
      let clause = (lacking.first(where: \.isGuess) ?? lacking[0]).clause(words, about: fault.servers)
      let ends = isOneLog ? "log ends" : "logs end"
      let isElection = !group.history.finalState.candidates.isEmpty
      say(isElection ? "\(clause): the \(ends) during an election." : "\(clause) when the \(ends).", lacking)
    }
  }

  /// States what keeps logs without a fault from being called free of faults.
  private mutating func addUnexplained() {
    for symptom in open.symptoms.prefix(open.isPaste ? 1 : Self.faultMaximum) { say(symptom) }
    guard open.symptoms.isEmpty else { return }
    say(open.errors.clause(words) + ".")
    stated.causes.append(open.errors[0].cause)
  }

  /// Whether the sentences name some peers only by an ID, and others only by an address.
  private var hasIDsAndAddresses: Bool {
    let peers = open.incidents.filter { $0.cause?.effect.isAboutLink == true }.flatMap(\.culprits)
    return Set(peers.map { words.name($0).isLongID }).count == 2
  }

  /// After a recent recovery, names the servers that it left out, unless a line shows that they have stopped.
  private mutating func addFormerMembers() {
    let lifetimes = words.sentences.symbols.run.lifetimes
    guard !open.interventions.isEmpty, let lifetime = lifetimes.beginning(of: group.group),
      lifetime.split == nil, let earlier = course.groups.first(where: { $0.group == lifetime.predecessor })
    else { return }
    // A machine that has joined the recovered cluster under a new ID goes on in the same file.
    let files = group.history.servers.flatMap(\.files)
    let running = earlier.history.servers.filter { server in
      let hasLeft = !server.files.isEmpty && !server.files.contains(where: files.contains)
      let hasStopped = server.processes.last?.end != nil || server.state == .down
      return lifetimes.formerServers.contains(server.id) && hasLeft && !hasStopped
    }.map(\.id)
    guard !running.isEmpty else { return }
    say(
      "If \(words.few(running)) still \(running.count == 1 ? "runs" : "run"), the cluster is split: back up both sides first."
    )
    stated.hasFormerMembers = true
  }

  private mutating func addEvictions() {
    guard !open.evicted.isEmpty else { return }
    say(
      "The cluster removed \(words.names(open.evicted)) by itself after a failure, and has not regained its former size."
    )
    if phase.voters?.count == 2, phase.state == .degraded { say("A leader needs both remaining voters.") }
  }

  private mutating func addLearners() {
    guard !phase.learners.isEmpty, !phase.isShutDown else { return }
    let who = words.names(phase.learners)
    let probably = ledger.current(.voters).first?.isGuess == true ? "probably " : ""
    say(
      phase.learners.count == 1
        ? "\(who) is \(probably)a learner, and does not count towards the quorum."
        : "\(who) are \(probably)learners, and do not count towards the quorum.")
  }

  private mutating func addShutdown() {
    let downs = ledger.current(.down).filter { ledger.current(.removed, about: $0.subject).isEmpty }
    let last = downs.map(\.during.begin).max().flatMap(ledger.dated).map { ", the last at \(times.full($0))" }
    say("All servers were shut down on request\(last ?? "").", downs)
  }

  /// States that the cluster as a whole does not work.
  ///
  /// - Returns: the incidents that need no further sentence.
  private mutating func addOutage() -> [Incident] {
    let all = phase.faults.compactMap { if case .claim(let claim, _) = $0.evidence { claim } else { nil } }
    guard let claim = all.first else { return [] }
    let incident = open.incidents.first {
      $0.effects.contains { effect in all.contains { $0.id == effect.id } }
    }
    guard let incident else {
      if ledger.current(.noQuorum).first?.says.count != 1 || open.incidents.isEmpty { say(claim) }
      return []
    }
    let voters = incident.missingVoters
    let missing = incident.missingVoters.map(\.party).uniqued
    let covered =
      [incident] + open.incidents.filter { !$0.culprits.isEmpty && $0.culprits.allSatisfy(missing.contains) }
    let isOneCause = missing.allSatisfy(incident.culprits.contains)
    guard !missing.isEmpty, !voters.contains(where: { $0.fault.kind == .cutOff }),
      !isOneCause || incident.cause == Cause.killed
    else {
      say(incident)
      return covered
    }
    // Without an earlier leader, the outage may be older than the logs.
    let isDated = !group.history.leaderships.isEmpty && times.span(since: claim.during.begin) != nil
    // A leader may stay in office for some time after it has lost its quorum.
    let steppedDown = ledger.all(.leadershipEnded).last?.during.begin ?? .distantPast
    let isLeaderless = claim.kind == .noLeader && steppedDown <= claim.during.begin + Thresholds.present
    let probably = claim.isGuess ? "probably " : ""
    let lacking = isLeaderless ? "leader" : "quorum"
    let effect =
      isDated
      ? "The cluster has \(probably)had no \(lacking) since \(times.moment(claim.during.begin))"
      : "The cluster \(probably)has no \(lacking)"
    let because = !claim.isGuess && voters.contains { $0.fault.isGuess } ? "probably because" : "because"
    let named = words.missingVoters(of: incident)
    let condition = voters.allSatisfy { $0.fault.kind == .down } ? "down" : "out"
    say(
      "\(effect), \(because) \(words.names(named)) \(named.count == 1 ? "is" : "are") \(condition).",
      [claim] + incident.explanations)
    return covered
  }

  private mutating func addFaults(besides stated: [Incident]) {
    let isSplit = open.incidents.first?.impact == .split
    let incidents = open.incidents.filter {
      !stated.contains($0) && !(isSplit && $0.cause?.name == "ClusterIDMismatch")
        // Each further cause in a paste has a paragraph of its own.
        && !(open.isPaste && $0.impact == .none && $0 != open.incidents.first)
    }
    let hasIncident = open.incidents.contains { !$0.isVague && $0.impact != .none }
    let tellsLoss = open.incidents.contains { $0.cause == Cause.lostWrites }
    // Beside an incident, only a warning of another nature is a fault of its own.
    let warnings = open.warnings.uniqued(by: \.kind).filter {
      ![.leaderless, .noQuorum].contains($0.kind) || !open.incidents.contains { $0.impact == .noLeader }
    }.filter { !hasIncident || $0.kind.category != .unstableLeader }
      .filter { !tellsLoss || ![.suspectedLostWrites, .stateLost].contains($0.kind) }.uniqued(
        by: \.kind.category)
    let leading = warnings.prefix { $0.kind < .panic || open.incidents.allSatisfy { $0.impact == .none } }
    for warning in leading { say(warning) }
    for incident in incidents.prefix(Self.faultMaximum) { say(incident) }
    if incidents.count > Self.faultMaximum {
      say("--details has \(Numerals.count(incidents.count - Self.faultMaximum, "more fault")).")
    }
    for warning in warnings.dropFirst(leading.count) { say(warning) }
  }

  private mutating func say(_ warning: ClusterWarning) {
    let symbols = words.sentences.symbols
    let text = warning.sentence(words)
    let needsGroup = course.groups.count > 1 && !symbols.isUnnamed(warning.group)
    let name = words.sentences.name(symbols.source(of: warning.group))
    let count = (open.warnings + open.pastWarnings).count {
      $0.kind == warning.kind && $0.servers == warning.servers
    }
    let place = count > 1 ? "in \(Numerals.grouped(count)) groups" : "in group “\(name)”"
    say(needsGroup ? "\(text.dropLast()) \(place)." : text, warning.claims)
    stated.warnings.append(warning.kind)
    if needsGroup, count <= 1 { stated.groups.append(warning.group) }
  }

  private mutating func addLeader() {
    guard ledger.current(.noLeader, .noQuorum).isEmpty else { return }
    let name = ledger.namedGroup.map { " in group “\(words.sentences.name($0))”" } ?? ""
    let views = ledger.current(.hasLeader)
    if group.leader == nil, !claims.contains(where: { $0.kind == .lacksLeader }),
      case let lacking = ledger.current(.lacksLeader), lacking.count == 1
    {
      say(lacking[0])
    }
    if let claim = group.leader, !claim.isGuess || !views.isEmpty {
      return say("\(claim.clause(words))\(name)\(claim.isGuess ? "" : takeover).", [claim])
    }
    if let announced = laterAnnouncement {
      let leader = announced.server.map { words.name($0) } ?? words.name(Party.address(announced.name))
      return say("The last known leader is \(leader) (\(words.sentences.location(announced.line))).")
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
    if let term = last.says.term, last.isCurrent, phase.faults.isEmpty,
      last.during.length <= Thresholds.present
    {
      return say("\(leader) leads term \(term)\(name), according to the last lines.", [last])
    }
    let election = ledger.all(.elected).last { $0.subject == last.subject && ledger.isDated }
    let which =
      last.says.term.map { " (term \($0))" }
      ?? election.map {
        " (first shown at \(times.clock.time($0.during.begin).prefix(8)))"
      }
    say("The last known leader\(name) is \(leader)\(which ?? "").", [last])
  }

  /// The announcement of a leader that no line of Raft shows, unless a leader was elected or lost after it.
  private var laterAnnouncement: AnnouncedLeader? {
    guard let announced = group.situation?.announcedLeader, !ledger.holds(.lacksLeader) else { return nil }
    let changes =
      ledger.all(.elected, .leads).map { $0.during.begin + Thresholds.reaction }
      + ledger.all(.leadershipEnded).map(\.during.begin)
    let isKnown = announced.server != nil && announced.server == group.leader?.subject?.server
    return isKnown || changes.max().isAfter(announced.time) ? nil : announced
  }

  /// How the leader came into office, if it replaced a server that is still out.
  private var takeover: String {
    let failovers = open.incidents.filter {
      $0.isOngoing && ![.leaderChange, .intermittent].contains($0.impact)
    }.flatMap(\.evidence).all(Failover.self)
    guard let failover = failovers.first(where: { $0.end.successor == group.history.finalState.leader }),
      failover.end.successor?.leader != failover.server
    else { return "" }
    let outage = failover.outage.flatMap { $0.endsWithCommit ? nil : $0 }
    let after = outage?.isGuess == true ? "probably after" : "after"
    let delay = outage?.briefLength(words, marksGuess: false).map { ", \(after) \($0) without a leader" }
    return " in place of \(words.name(failover.server))\(delay ?? "")"
  }

  /// Describes the parts of a cluster that is split, or whose servers have different cluster IDs.
  ///
  /// - Returns: whether the leader of the main group has been stated.
  private mutating func addSides() -> Bool {
    for (servers, leader) in group.situation?.otherSides ?? []
    where open.incidents.first?.impact != .split && (leader != nil || servers.count > 1) {
      let state = leader.map { ", in which \($0.clause(words))" } ?? ""
      let which = open.incidents.first?.isStray == true ? "the" : "another"
      say("\(words.few(servers)) \(servers.count == 1 ? "forms" : "form") \(which) cluster\(state).")
    }
    guard let lifetime = words.sentences.symbols.run.lifetimes.beginning(of: group.group),
      let split = lifetime.split,
      split.isOngoing, let earlier = course.groups.first(where: { $0.group == lifetime.predecessor })
    else { return open.incidents.first?.isStray == true }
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
    guard group.situation?.otherSides.isEmpty != false, open.incidents.first?.impact != .split else { return }
    let others = course.clusters.filter { $0.group != group.group }
    guard others.count < Self.faultMaximum else {
      return say("The logs have \(Numerals.count(others.count, "other cluster")).")
    }
    for other in others {
      guard let claim = other.ledger?.current(.leads, .lacksLeader).first else { continue }
      // A system may give one server another ID in each of its groups.
      let symbols = words.sentences.symbols
      let own = symbols.source(of: group.group)
      let theirs = symbols.source(of: other.group)
      let place =
        own == theirs || symbols.isUnnamed(theirs)
        ? "another cluster" : "group “\(words.sentences.name(theirs))”"
      say("In \(place), \(claim.clause(words)).")
    }
  }

  /// Names the groups in which a server has no leader or quorum, if the input has several.
  private mutating func addGroups() {
    for fault in phase.faults {
      guard case .groupsWithoutLeader(let groups, _) = fault.evidence else { continue }
      if groups.count > 1 || !stated.groups.contains(groups[0]) { say(fault.sentence(words)) }
    }
  }

  private mutating func addMargin() {
    guard group.situation?.otherSides.isEmpty != false, !phase.isShutDown else { return }
    let minority = ledger.current(.cutOff).filter {
      $0.says.count != nil && [.unknown, .nobody].contains(phase.leader)
    }
    let tallies = ledger.all(.tally).filter {
      group.leader == nil && !ledger.current(.lacksLeader, about: $0.subject).isEmpty
    }
    if let claim = (ledger.current(.noQuorum) + minority).first, let voters = claim.says.count {
      let probably = phase.voters == nil ? "probably " : ""
      let needed = "A leader \(probably)needs \(Quorum.majority(of: voters)) of the \(voters) voters."
      say(
        voters == 1
          ? "The cluster has no other voter." : voters == 2 ? "A leader needs both voters." : needed, [claim])
    } else if let tally = tallies.first {
      say(tally)
    } else if phase.state != .outage, let claim = ledger.current(.bareMajority).first {
      say(margin(claim) + ".", [claim])
    } else if phase.voters == nil, group.situation?.isLeaderElectedAlone == true,
      let peer = ledger.current(.unreachable).sole?.subject
    {
      say(
        "The leader was elected by its own vote, so \(words.name(peer)) was probably added later. "
          + "If it is the only other voter, the cluster has no quorum.")
    }
  }

  /// The margin is an upper bound, so without a leader in office the cluster may have stopped already.
  private func margin(_ claim: Claim) -> String {
    guard group.leader?.isGuess != false else {
      // A server that only the leader misses may still form a quorum with the others.
      let isOneLink = ledger.premises(of: claim).contains {
        $0.kind == .unreachable && $0.says.others.count < 2
      }
      return isOneLink ? "one more failure can stop the cluster" : claim.clause(words)
    }
    let voters = claim.says.count ?? 0
    let left = voters - claim.says.subjects.count
    return
      "\(claim.isGuess ? "Probably at" : "At") most \(left) of \(voters) voters \(left == 1 ? "is" : "are") left"
  }

  // MARK: - No fault

  private mutating func addAbsenceOfFaults(_ past: PastEvents, quietSince: WallTime?, end: String?) {
    guard phase.state != nil || phase.blindness != .unexplained else { return }
    if phase.state == nil, let blindness = phase.blindness {
      say(blindness.sentence)
    } else if phase.state == nil {
      say(
        "No line shows \(words.names(group.situation?.unconfirmed ?? [])) taking part since the latest start or election."
      )
    } else if !phase.isShutDown {
      addQuiet(since: quietSince, after: past, end: end)
    }
    guard !open.isPaste else { return }
    if let justBefore = past.justBefore { say("Shortly before, \(justBefore.asClause)") }
    for symptom in open.symptoms.prefix(1) {
      say(
        "\(IncidentSentences(symptom, words).clause(startsSentence: true)), with no sign of an effect on Raft."
      )
    }
    addMissingLogs()
  }

  private mutating func addQuiet(since begin: WallTime?, after past: PastEvents, end: String?) {
    let isWhole = !past.hasIncident && course.bounds.since == nil
    let logs = course.clusters.flatMap(\.logs)
    let voters = ledger.current(.voters).first?.says.subjects ?? []
    let reachEnd = ledger.logsThatEndEarly(group.history).isEmpty
    let hasAll =
      reachEnd && voters.count > 2 && voters.allSatisfy { voter in logs.contains { $0.subject == voter } }
    let subject =
      isOneLog ? "The log shows" : hasAll ? "The logs of all \(voters.count) voters show" : "The logs show"
    let other = !open.interventions.isEmpty ? "other " : past.endsWithPlanned ? "unplanned " : ""
    let their = isOneLog ? "its" : "their"
    stated.hasEnd = end != nil
    let unknown = group.situation?.otherErrors.first { $0.level >= .error && !begin.isAfter($0.interval.end) }
    if let end, unknown == nil, let span = times.span(since: begin, isSpelledOut: true) {
      let period = isWhole ? "the \(span)" : "\(their) last \(span),"
      say("\(subject) no \(other)incident in \(period) up to \(end).")
    } else if isWhole, unknown == nil {
      say("\(subject) no \(other)incident\(end.map { " up to \($0)" } ?? "").")
    } else {
      say("\(subject) no fault when \(isOneLog ? "it ends" : "they end")\(end.map { " at \($0)" } ?? "").")
    }
    if let line = unknown?.lines.last {
      say("An error was not understood (\(words.sentences.location(line))).")
    }
  }

  /// A dead server logs nothing, so the absence of incidents says little about these servers.
  private mutating func addMissingLogs() {
    let symbols = words.sentences.symbols
    let logs = group.logs
    let missing = group.history.servers.filter { server in
      server.files.isEmpty && server.state != .removed && !symbols.isDoubtful(server.id)
        && !symbols.run.lifetimes.formerServers.contains(server.id)
        && !logs.contains { $0.subject == .server(server.id) }
    }.map(\.id)
    // A log that never names its server may be that of any of them.
    let isAnonymous = logs.contains { $0.subject?.server.map(symbols.isNamedByFile) != false }
    if !missing.isEmpty, !isAnonymous {
      let who = words.few(missing)
      say(missing.count == 1 ? "The log of \(who) is missing." : "The logs of \(who) are missing.")
    } else if isOneLog, group.history.finalState.voters?.count != 1 {
      // The other logs may belong to an earlier lifetime.
      let isAlone = Set(course.groups.flatMap(\.logs).map(\.subject)).count <= 1
      if isAlone { say("No other server's log was given.") }
    } else if missing.count > logs.count
      || group.history.finalState.voters == nil
        && (group.leader == nil || logs.count < Thresholds.usualVoters)
    {
      say(
        "Check that these \(Set(course.clusters.flatMap(\.logs).map(\.subject)).count) are all the servers, because a dead one logs nothing."
      )
    }
    let early = ledger.logsThatEndEarly(group.history)
    guard let last = early.map(\.during.end).max(), let span = times.span(since: last, isSpelledOut: true)
    else { return }
    let who = words.names(early.compactMap(\.subject))
    let isOne = early.count == 1
    say("\(who) logged nothing in the last \(span), so \(isOne ? "its" : "their") state is unknown.", early)
  }
}

extension Ledger {
  /// The servers whose logs end long before the others, and about which nothing later is known.
  fileprivate func logsThatEndEarly(_ history: ClusterHistory) -> [Claim] {
    let logs = all(.logShows)
    guard let end = logs.map(\.during.end).max() else { return [] }
    return logs.filter { log in
      !log.during.contains(end, slack: Thresholds.silence)
        && log.subject?.server.flatMap(history.server)?.state == .unknown
    }
  }
}
