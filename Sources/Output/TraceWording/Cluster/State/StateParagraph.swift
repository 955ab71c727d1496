import RaftTraceChecker
import TraceFormat

/// The sentences after the word for a cluster's state: each fault of its phase, then the leader and the margin.
///
///     DEGRADED  n3 is probably down after a crash or a kill. n2 leads term 3 in place of n3, …
///
/// It takes a `ClusterCourse`, which has already decided the state, and only chooses and orders sentences. Each topic with
/// rules of its own is a `ParagraphPart` in this folder. `ClusterAccount` takes the sentences, and uses `stated` to avoid
/// repeating them. `ClusterStateTests` and `PasteTests` test it.
struct StateParagraph: ParagraphPart {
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
  static let faultMaximum = 4

  let facts: ParagraphFacts
  private(set) var sentences: [String] = []
  private(set) var claims: [Claim] = []
  private(set) var stated = Stated()

  init(_ course: ClusterCourse, _ words: StatisticsSentences, _ times: TimeWords) {
    facts = ParagraphFacts(course, words, times)
  }

  // MARK: - A chosen period

  mutating func describe(_ period: Period) {
    let when = period.since.map { "between \(times.full($0)) and " } ?? "up to "
    let span = when + times.full(phase.during.end)
    let isFaulty = phase.state != nil && phase.state != .noFault
    switch (phase.faults.first?.evidence, phase.blindness) {
    case (.incident(let worst)?, _):
      say(worst)
      say("That is the worst incident \(span).")
      if let end = worst.end, worst.isEndShown { say("It ended at \(times.full(end)).") }
    case (.warning(let warning)?, _):
      say(warning)
      say("That is the worst problem \(span).")
    case _ where isFaulty:
      say(PhaseSentences(phase, words).text)
      say("That is the state \(span).")
    case (_, .noLines?): say("No line was logged \(span), so the state at that time is unknown.")
    case (_, let blindness):
      say("The \(isOneLog ? "log shows" : "logs show") no incident \(span).")
      if let blindness { say(blindness.sentence) }
      say(CoverageSentences(facts: facts).missingLogs)
    }
  }

  // MARK: - The end of the logs

  /// - Parameters:
  ///   - quietSince: when the last unplanned incident ended, or else when the chosen period or the logs began.
  ///   - end: the time of the last line.
  mutating func describeEnd(_ past: PastEvents, quietSince: WallTime?, end: String?) {
    let hasFault = !phase.faults.isEmpty
    // A paste without an open fault is about what it shows to have happened.
    if open.isPaste, !hasFault, let event = past.justBefore { say(event) }
    addFaults(besides: addOutage())
    for fault in phase.faults { addUnlessAside(fault) }
    if phase.blindness == .unexplained, !hasFault, !phase.isShutDown { addUnexplained() }

    // Groups without a leader come first only if nothing else is wrong.
    let hasOnlyGroups = sentences.isEmpty
    if hasOnlyGroups { addGroupsWithoutLeader() }
    addLeadership()
    say(SideSentences(facts: facts).otherClusters)
    if !hasOnlyGroups { addGroupsWithoutLeader() }

    if hasFault { say(MarginSentence(facts: facts).sentence.asList) }
    addEvictions()
    addLearners()
    if open.isPaste, hasIDsAndAddresses {
      say("The lines do not show whether an ID and an address stand for the same server.")
    }
    addInterventions()
    if !hasFault { addAbsenceOfFaults(past, quietSince: quietSince, end: end) }
    addSearchesForLeader()
  }

  // MARK: - Faults

  /// States that the cluster as a whole does not work.
  ///
  /// - Returns: the incidents that need no further sentence.
  private mutating func addOutage() -> [Incident] {
    let outage = OutageSentence(facts: facts)
    guard let claim = outage.claims.first else { return [] }
    guard let incident = outage.incident else {
      if !outage.isStatedByLossOfOnlyVoter { say(claim) }
      return []
    }
    if let sentence = outage.sentence(stating: claim, byMissingVotersOf: incident) {
      say([sentence])
    } else {
      say(incident)
    }
    return outage.incidents(coveredBy: incident)
  }

  private mutating func addFaults(besides stated: [Incident]) {
    let incidents = open.incidents.filter { !stated.contains($0) && needsSentence($0) }
    let warnings = open.warnings.uniqued(by: \.kind).filter { !isStatedByIncident($0.kind) }
      .uniqued(by: \.kind.category)
    let areIncidentsHarmless = open.incidents.allSatisfy { $0.impact == .none }
    // The kinds are ordered by their seriousness.
    let leading = warnings.prefix { $0.kind < .panic || areIncidentsHarmless }
    for warning in leading { say(warning) }
    for incident in incidents.prefix(Self.faultMaximum) { say(incident) }
    if incidents.count > Self.faultMaximum {
      say("--details has \(Numerals.count(incidents.count - Self.faultMaximum, "more fault")).")
    }
    for warning in warnings.dropFirst(leading.count) { say(warning) }
  }

  private func needsSentence(_ incident: Incident) -> Bool {
    // The sides of a split reject each other's cluster ID.
    if isSplit, incident.cause?.name == "ClusterIDMismatch" { return false }
    // Each further cause in a paste has a paragraph of its own.
    if open.isPaste, incident.impact == .none { return incident == open.incidents.first }
    return true
  }

  /// Beside an incident, only a warning of another nature is a fault of its own.
  private func isStatedByIncident(_ kind: WarningKind) -> Bool {
    let isAboutOutage = [.leaderless, .noQuorum].contains(kind)
    if isAboutOutage, open.incidents.contains(where: { $0.impact == .noLeader }) { return true }
    let isAboutLoss = [.suspectedLostWrites, .stateLost].contains(kind)
    if isAboutLoss, open.incidents.contains(where: { $0.cause == Cause.lostWrites }) { return true }
    guard kind.category == .unstableLeader else { return false }
    return open.incidents.contains { !$0.isVague && $0.impact != .none }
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
      let weakest = lacking.first(where: \.isGuess) ?? lacking[0]
      let clause = weakest.clause(words, about: fault.servers)
      let ends = isOneLog ? "log ends" : "logs end"
      if group.history.finalState.candidates.isEmpty {
        say("\(clause) when the \(ends).", lacking)
      } else {
        say("\(clause): the \(ends) during an election.", lacking)
      }
    }
  }

  /// States what keeps logs without a fault from being called free of faults.
  private mutating func addUnexplained() {
    for symptom in open.symptoms.prefix(open.isPaste ? 1 : Self.faultMaximum) { say(symptom) }
    guard open.symptoms.isEmpty else { return }
    say(open.errors.clause(words) + ".")
    stated.causes.append(open.errors[0].cause)
  }

  /// Names the groups in which a server has no leader or quorum, if the input has several.
  private mutating func addGroupsWithoutLeader() {
    for fault in phase.faults {
      guard case .groupsWithoutLeader(let groups, _) = fault.evidence else { continue }
      let isNamedByWarning = groups.count <= 1 && stated.groups.contains(groups[0])
      if !isNamedByWarning { say(fault.sentence(words)) }
    }
  }

  /// Whether the sentences name some peers only by an ID, and others only by an address.
  private var hasIDsAndAddresses: Bool {
    let peers = open.incidents.filter { $0.cause?.effect.isAboutLink == true }.flatMap(\.culprits)
    return Set(peers.map { words.name($0).isLongID }).count == 2
  }

  // MARK: - The leader and the members

  /// Names the leader, or that of each side, unless all servers were shut down.
  private mutating func addLeadership() {
    guard !phase.isShutDown else { return addShutdown() }
    let sides = SideSentences(facts: facts)
    say(sides.otherSides)
    if let halves = sides.halvesOfSplit { return say(halves) }
    guard !sides.isAboutStray else { return }
    say(LeaderSentences(facts: facts).sentences(after: claims))
  }

  private mutating func addShutdown() {
    let downs = ledger.current(.down).filter { !isRemoved($0.subject) }
    let last = downs.map(\.during.begin).max().flatMap(ledger.dated).map { ", the last at \(times.full($0))" }
    say("All servers were shut down on request\(last ?? "").", downs)
  }

  private func isRemoved(_ party: Party?) -> Bool { !ledger.current(.removed, about: party).isEmpty }

  private mutating func addEvictions() {
    guard !open.evicted.isEmpty else { return }
    let who = words.names(open.evicted)
    say("The cluster removed \(who) by itself after a failure, and has not regained its former size.")
    if phase.voters?.count == 2, phase.state == .degraded { say("A leader needs both remaining voters.") }
  }

  private mutating func addLearners() {
    guard !phase.learners.isEmpty, !phase.isShutDown else { return }
    let who = words.names(phase.learners)
    let probably = Grammar.probably(if: ledger.current(.voters).first?.isGuess == true)
    if phase.learners.count == 1 {
      say("\(who) is \(probably)a learner, and does not count towards the quorum.")
    } else {
      say("\(who) are \(probably)learners, and do not count towards the quorum.")
    }
  }

  /// States what operators have recently forced, and names the servers that a recovery left out.
  private mutating func addInterventions() {
    guard !open.interventions.isEmpty else { return }
    for warning in open.interventions.uniqued(by: \.kind) {
      say(warning.sentence(words))
      stated.warnings.append(warning.kind)
    }
    guard let formerMembers = SideSentences(facts: facts).formerMembers else { return }
    say(formerMembers)
    stated.hasFormerMembers = true
  }

  /// Names the servers that look for a leader in vain, and the terms that this has cost.
  private mutating func addSearchesForLeader() {
    for claim in ledger.current(.lacksLeader) where isRemoved(claim.subject) {
      let who = words.names(claim.says.subjects)
      let probably = Grammar.probably(if: claim.isGuess)
      say("\(who) is no longer a member, but \(probably)still looks for a leader.", [claim])
    }
    let isShort = sentences.count < 3
    if isShort, let claim = ledger.all(.lacksEntries).first {
      let terms = Numerals.count(claim.says.count ?? 0, "term")
      say("\(words.names(claim.says.subjects)) has had no working leader for about \(terms).", [claim])
    }
    if let claim = ledger.all(.termRose).first { say(claim) }
  }

  // MARK: - No fault

  private mutating func addAbsenceOfFaults(_ past: PastEvents, quietSince: WallTime?, end: String?) {
    let coverage = CoverageSentences(facts: facts)
    switch (phase.state, phase.blindness) {
    // `addUnexplained` has given the reason.
    case (nil, .unexplained?): return
    case (nil, let blindness?): say(blindness.sentence)
    case (nil, nil):
      let who = words.names(group.situation?.unconfirmed ?? [])
      say("No line shows \(who) taking part since the latest start or election.")
    case (_?, _) where phase.isShutDown: break
    case (_?, _):
      say(coverage.quiet(since: quietSince, after: past, end: end))
      stated.hasEnd = end != nil
    }
    guard !open.isPaste else { return }
    if let justBefore = past.justBefore { say("Shortly before, \(justBefore.asClause)") }
    if let symptom = open.symptoms.first {
      let clause = IncidentSentences(symptom, words).clause(startsSentence: true)
      say("\(clause), with no sign of an effect on Raft.")
    }
    say(coverage.missingLogs)
  }

  // MARK: - Adding a sentence

  /// Adds a sentence, unless the paragraph has it already.
  private mutating func say(_ sentence: String, _ stated: [Claim] = []) {
    if !sentences.contains(sentence.asSentenceStart) { sentences.append(sentence.asSentenceStart) }
    claims += stated
  }

  private mutating func say(_ sentences: [ClaimedSentence]) {
    for sentence in sentences { say(sentence.text, sentence.claims) }
  }

  private mutating func say(_ claim: Claim) { say([sentence(stating: claim)]) }

  private mutating func say(_ incident: Incident) {
    let current = phase.isShutDown ? incident.ended : incident
    say(IncidentSentences(current, words).state, incident.effects + incident.explanations)
    stated.incidents.append(incident)
  }

  private mutating func say(_ warning: ClusterWarning) {
    stated.warnings.append(warning.kind)
    let text = warning.sentence(words)
    let needsGroup = course.groups.count > 1 && !symbols.isUnnamed(warning.group)
    guard needsGroup else { return say(text, warning.claims) }
    let groupCount = (open.warnings + open.pastWarnings).count {
      $0.kind == warning.kind && $0.servers == warning.servers
    }
    if groupCount > 1 {
      say("\(text.dropLast()) in \(Numerals.grouped(groupCount)) groups.", warning.claims)
    } else {
      let name = words.sentences.name(symbols.source(of: warning.group))
      say("\(text.dropLast()) in group “\(name)”.", warning.claims)
      stated.groups.append(warning.group)
    }
  }
}
