package import RaftTraceChecker
import TraceFormat

/// The sentences about one incident: what happened, why, which line shows it, and what to do.
///
/// It takes an `Incident`, in which the diagnosis has already chosen the cause and the effects, and decides nothing about the cluster.
/// Reports, diagrams and the viewer all take their sentences from here. `CauseSentence` words a row of `causes.yaml`,
/// `IncidentClause` joins it to the effect, and `PastIncidentSentences` words an incident that is over.
/// `ClusterStateTests`, `CauseTests` and `AttemptReportTests` test them.
package struct IncidentSentences {
  /// The faults of a link that no error states, because they are inferred from several failed connections.
  static let inferredLinkFaults = ["NetworkPartition", "NotListening"]

  package let incident: Incident
  let words: StatisticsSentences

  package init(_ incident: Incident, _ words: StatisticsSentences) {
    self.incident = incident
    self.words = words
  }

  // MARK: - The cause

  /// What to put before `cause`.
  package var label: String { incident.label }

  /// The cause in whole sentences; nil if the logs show none.
  package var cause: String? {
    let isGuess = incident.isGuess && !incident.isCauseLogged
    guard let statement = statement(isGuess: isGuess) else { return nil }
    if incident.isStray {
      return "\(words.names(incident.culprits)) started without data and began a cluster of its own, "
        + "so \(words.names(incident.reporters)) reject its cluster ID."
    }
    let circumstance = statement.cause.isEndOfProcess ? votersAlreadyOut : ""
    let sentences = ["\(statement.opening)\(circumstance)."] + statement.remarks + repetition.asList
    return sentences.joined(separator: " ")
  }

  /// " while n3 and n4 were already out", if all other missing voters clearly failed before the culprit; or nothing.
  private var votersAlreadyOut: String {
    let voters = incident.missingVoters
    let others = voters.filter { !incident.culprits.contains($0.party) }
    guard !others.isEmpty else { return "" }
    let begin = voters.first { incident.culprits.contains($0.party) }?.fault.during.begin ?? .distantPast
    let failedEarlier = others.allSatisfy { other in
      let uncertainty = other.fault.kind == .down ? Thresholds.step : Thresholds.staleReport
      return other.fault.during.begin + uncertainty < begin
    }
    guard failedEarlier else { return "" }
    let parties = others.map(\.party)
    return
      " while \(words.names(parties)) \(Grammar.form(for: Set(parties).count, "was", "were")) already out"
  }

  /// What `cause` adds to `state`; nil unless its first sentence is the state, and more follow.
  var remarksOnState: String? {
    guard let statement = statement(isGuess: false), !incident.isStray else { return nil }
    let isCauseTheState = effect == nil || incident.isEffectStatedByCause
    guard isCauseTheState else { return nil }
    return String(joining: statement.remarks + repetition.asList)
  }

  /// The cause in a few words, for the row of a server.
  package var reason: String? { incident.cause.map { Self.reason($0, isGuess: incident.isGuess, words) } }

  package static func reason(_ cause: Cause, isGuess: Bool, _ words: StatisticsSentences) -> String {
    // How a connection failed is logged, even if its effect is a guess.
    let isLogged = cause.effect.isNetworkFailure && !inferredLinkFaults.contains(cause.name)
    return Grammar.probably(if: isGuess && !isLogged) + words.escaped(cause.summary)
  }

  /// The cause's row of the table, filled in; nil if the logs show no cause.
  func statement(isGuess: Bool) -> CauseSentence? {
    guard let cause = incident.cause else { return nil }
    let isErrorOngoing = (incident.problems.first { $0.cause == cause }?.status).mayEqual(.ongoing)
    return CauseSentence(
      cause: cause, subjects: incident.culprits, reporters: incident.reporters, address: incident.address,
      isCurrent: incident.isOngoing && isErrorOngoing, isGuess: isGuess, words: words)
  }

  /// The failed starts that go on; "It" is the culprit, which the sentence before this one has named.
  private var repetition: String? {
    guard incident.isOngoing, incident.failedStarts > 1 else { return nil }
    let times = words.times(incident.failedStarts)
    let who = incident.culprits.count == 1 ? "It has failed to start" : "Each has failed to start at least"
    return "\(who) \(times) in a row, so a restart alone has not helped."
  }

  // MARK: - The effect with its cause

  /// The effect and the cause in one sentence.
  package var summary: String { clause(startsSentence: true) + "." }

  /// The effect and the cause without a full stop.
  func clause(startsSentence: Bool = false) -> String {
    IncidentClause(says: self, startsSentence: startsSentence).text
  }

  /// An incident that is over, and then the change of leader that it led to.
  var past: [String] { PastIncidentSentences(says: self).sentences }

  /// The incident as part of a cluster's state.
  var state: String {
    guard !incident.isStray else {
      return "\(words.names(incident.culprits)) is outside the cluster, because it has another cluster ID."
    }
    return incident.isOngoing ? summary : past.joined(separator: " ")
  }

  /// Whether `state` says all that `cause` does.
  var stateIncludesCause: Bool {
    guard let statement = statement(isGuess: false) else { return false }
    guard statement.remarks.isEmpty, repetition == nil else { return false }
    // These have sentences of their own for their state.
    guard !incident.isStray, incident.impact != .split, !incident.isAboutLostWrites else { return false }
    let missing = incident.missingVoters.map(\.party).uniqued
    let namesOnlyVoters = missing.count > 1 && !missing.allSatisfy(incident.culprits.contains)
    guard !namesOnlyVoters, !incident.isProbablyKilled else { return false }
    let isParaphrased = incident.restatesEffect && incident.impact == .cannotJoin
    return !isParaphrased
  }

  /// What happened to the cluster, as a clause; nil if the logs show no effect.
  var effect: String? {
    if let effectOnData { return effectOnData }
    let effects = incident.effects
    let main = effects.first { $0.isGuess == incident.isEffectGuess } ?? effects.first
    guard let main else { return nil }
    switch main.kind {
    case .leadershipEnded: return lossOfLeadership(main)
    case .noQuorum:
      let has = incident.isOngoing ? "has" : "had"
      return "the cluster \(Grammar.probably(if: main.isGuess))\(has) no quorum"
    default:
      let claim = main.tense(isCurrent: incident.isOngoing, others: effects.flatMap(\.says.others).uniqued)
      let clause = claim.clause(words, about: incident.victims.isEmpty ? nil : incident.victims)
      guard let length = incident.statedLength else { return clause }
      return "\(clause) for \(length)"
    }
  }

  private func lossOfLeadership(_ claim: Claim) -> String {
    let leader = words.names(incident.victims)
    if case .silent? = (claim.fact as? ClusterHistory.LeadershipEnd)?.reason, incident.cause == nil {
      return "\(leader) lost leadership, probably because its heartbeats stopped arriving"
    }
    if incident.cause?.name == "FollowersSilentAtOnce" { return "\(leader) stepped down" }
    return "\(leader) lost leadership"
  }

  // MARK: - The line

  /// The line to cite for the incident.
  package var line: SourcePosition? {
    if let decidingLine { return decidingLine.position }
    // The evidence may begin with an earlier campaign of the leader.
    let isOnlyFailover = incident.impact == .leaderChange && incident.cause == nil
    if isOnlyFailover, let line = incident.evidence.all(Failover.self).first?.mainLine { return line }
    return incident.start
  }

  /// The quoted message that ended the process or names the cause; nil if the cause follows from events alone.
  package var decidingLine: (position: SourcePosition, text: String, isFatal: Bool)? {
    if let beginning = incident.evidence.all(LifetimeBeginning.self).first, let line = beginning.mainLine {
      return (line, words.sentence(beginning), false)
    }
    let problems = incident.problems
    let ofCause = problems.filter { $0.cause != nil && $0.cause == incident.cause }
    let fatal = (ofCause + problems).first { $0.level == .fatal }
    if let problem = fatal ?? ofCause.first {
      let text = problem.quotation(words) + remark(on: problem, errorOfCause: ofCause.first)
      return (problem.lines[0], text, problem.level == .fatal)
    }
    guard let exit = incident.evidence.all(LoggedExit.self).first?.exit else { return nil }
    return (exit.position, "“\(words.quotation(exit.text))”", exit.manner != .stopped)
  }

  /// What follows a quoted error: the line that names the cause if this one does not, or how slow an operation became.
  private func remark(on quoted: Problem, errorOfCause: Problem?) -> String {
    if let other = errorOfCause, quoted.cause != other.cause {
      return " See also \(words.sentences.location(other.lines[0])): \(other.quotation(words))"
    }
    guard quoted.cause?.effect == .slows, quoted.count > 1, let longest = quoted.longest else { return "" }
    return " (\(words.count(quoted.count, "line")), up to \(words.duration(longest)))"
  }
}

extension Incident {
  /// How long an incident that is over lasted: "about 6 s" if the logs show both of its ends closely enough.
  package var statedLength: String? {
    guard let least = atLeast, least >= .seconds(1), statedTimeAlone == nil else { return nil }
    let tolerance = max(least / 4, .seconds(1))
    guard isEndShown, interval.length - least <= tolerance else {
      return "at least \(DurationWords.whole(least))"
    }
    return DurationWords.about(least)
  }

  /// How long its victim had no leader; nil unless the errors about the link cover only a small part of that.
  var statedTimeAlone: String? {
    guard let timeAlone, timeAlone > (atLeast ?? .zero) * 2 else { return nil }
    return DurationWords.about(timeAlone)
  }

  /// What to put before the cause's sentence.
  package var label: String {
    if isVague, cause != nil { return "Symptom" }
    if isGuess, isCauseLogged { return "Probable cause" }
    return "Cause"
  }

  /// The logged errors among its evidence.
  var problems: [Problem] { evidence.all(Problem.self) }

  /// Whether an error states the cause, so that a doubt is only about what it explains.
  var isCauseLogged: Bool { problems.contains { $0.cause == cause } }

  /// Whether the servers that suffer are those that have the cause.
  var hitsOnlyCulprits: Bool { Set(victims) == Set(culprits) }

  /// Whether a server seems to be down, and only the absence of a shutdown message suggests why.
  var isProbablyKilled: Bool {
    guard isOngoing, impact == .down else { return false }
    return cause == Cause.killed && isEffectGuess
  }

  /// Whether the cause's sentence says all that the effect's would.
  var isEffectStatedByCause: Bool {
    guard let cause else { return false }
    switch impact {
    case .failing:
      if cause.name == "RaftStopped" { return true }
      return hitsOnlyCulprits && !effects.contains { $0.fact is ServerNote }
    case .lostState: return hitsOnlyCulprits && cause.name == "EmptyDataDirectory"
    case .down: return hitsOnlyCulprits && cause.name == "SealedOnRequest"
    case .cutOff:
      if hitsOnlyCulprits { return IncidentSentences.inferredLinkFaults.contains(cause.name) }
      let namesBothEnds = ["{subject}", "{reporter}"].allSatisfy { cause.says.contains($0) }
      return namesBothEnds && isCauseLogged
    default: return false
    }
  }

  package func effect(_ words: StatisticsSentences) -> String? { IncidentSentences(self, words).effect }

  /// The effect and the cause in one clause.
  package func headline(_ words: StatisticsSentences) -> String { IncidentSentences(self, words).clause() }

  package func explanation(_ words: StatisticsSentences) -> String? { IncidentSentences(self, words).cause }

  func worded(_ words: StatisticsSentences) -> String { explanation(words) ?? "The logs show no cause." }
}
