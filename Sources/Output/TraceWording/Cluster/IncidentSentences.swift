package import RaftTraceChecker
package import TraceFormat

/// The sentences about one incident: what happened, why, which line shows it, and what to do.
package struct IncidentSentences {
  private static let inferredLinkFaults = ["NetworkPartition", "NotListening"]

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
    guard let statement = statement(isGuess: incident.isGuess && !incident.isCauseLogged) else { return nil }
    if incident.isStray {
      return "\(words.names(incident.culprits)) started without data and began a cluster of its own, "
        + "so \(words.names(incident.reporters)) reject its cluster ID."
    }
    let voters = incident.missingVoters
    let others = voters.filter { !incident.culprits.contains($0.party) }
    let names = words.names(others.map(\.party))
    let isOne = Set(others.map(\.party)).count == 1
    let begin = voters.first { incident.culprits.contains($0.party) }?.fault.during.begin ?? .distantPast
    var sentences = [statement.opening + "."] + statement.remarks + repetition.asList
    if statement.cause.isEndOfProcess, !others.isEmpty,
      others.allSatisfy({
        $0.fault.during.begin + ($0.fault.kind == .down ? Thresholds.step : Thresholds.staleReport) < begin
      })
    {
      sentences[0] = "\(statement.opening) while \(names) \(isOne ? "was" : "were") already out."
    }
    return sentences.joined(separator: " ")
  }

  /// What `cause` adds to `state`; nil unless its first sentence is the state, and more follow.
  var remarksOnState: String? {
    guard let statement = statement(isGuess: false), effect == nil || isToldByCause, !incident.isStray else {
      return nil
    }
    return String(joining: statement.remarks + repetition.asList)
  }

  /// The cause in a few words, for the row of a server.
  package var reason: String? { incident.cause.map { Self.reason($0, isGuess: incident.isGuess, words) } }

  package static func reason(_ cause: Cause, isGuess: Bool, _ words: StatisticsSentences) -> String {
    // How a connection failed is logged, even if its effect is a guess.
    let isLogged = cause.effect.isNetworkFailure && !inferredLinkFaults.contains(cause.name)
    return (isGuess && !isLogged ? "probably " : "") + words.escaped(cause.summary)
  }

  private func statement(isGuess: Bool) -> CauseSentence? {
    incident.cause.map { cause in
      let own = problems.first { $0.cause == cause }
      return CauseSentence(
        cause: cause, subjects: incident.culprits, reporters: incident.reporters, address: incident.address,
        isCurrent: incident.isOngoing && (own?.status ?? .ongoing) == .ongoing, isGuess: isGuess, words: words
      )
    }
  }

  /// "It" is the culprit, which the sentence before this one has named.
  private var repetition: String? {
    guard incident.isOngoing, incident.failedStarts > 1 else { return nil }
    let times = words.times(incident.failedStarts)
    let who = incident.culprits.count == 1 ? "It has failed to start" : "Each has failed to start at least"
    return "\(who) \(times) in a row, so a restart alone has not helped."
  }

  /// The failed starts of an incident that is over, with the server's own words unless the cause gives the reason.
  private var pastFailures: String? {
    guard incident.failedStarts > 0 else { return nil }
    let times = words.times(incident.failedStarts)
    let who = incident.culprits.count == 1 ? "It failed to start" : "Each failed to start at least"
    let quotation =
      incident.cause?.role == .operation ? problems.first(where: \.isFatal)?.quotation(words) : nil
    return "\(who) \(times)\(quotation.map { ": \($0)" } ?? ".")"
  }

  // MARK: - The effect with its cause

  /// The effect and the cause in one sentence.
  package var summary: String { clause(startsSentence: true) + "." }

  /// The incident as part of a cluster's state.
  var state: String {
    guard !incident.isStray else {
      return "\(words.names(incident.culprits)) is outside the cluster, because it has another cluster ID."
    }
    return incident.isOngoing ? summary : past.joined(separator: " ")
  }

  /// Whether `state` says all that `cause` does.
  var stateIncludesCause: Bool {
    guard let statement = statement(isGuess: false), statement.remarks.isEmpty, repetition == nil,
      !incident.isStray, incident.impact != .split, !incident.isAboutLostWrites
    else { return false }
    let missing = incident.missingVoters.map(\.party).uniqued
    let namesOnlyVoters = missing.count > 1 && !missing.allSatisfy(incident.culprits.contains)
    let isParaphrased = isProbablyKilled || incident.restatesEffect && incident.impact == .cannotJoin
    return !namesOnlyVoters && !isParaphrased
  }

  /// An incident that is over, and then the change of leader that it led to.
  var past: [String] {
    let alone = incident.statedTimeAlone.map { "\(words.names(incident.victims)) had no leader for \($0)." }
    var sentences = course
    sentences.insert(contentsOf: pastFailures.asList, at: 1)
    return sentences + alone.map(\.asSentenceStart).asList
  }

  private var course: [String] {
    if let shortage = incident.evidence.all(ClusterHistory.VoterShortage.self).first {
      let reason = statement(isGuess: false)?.clause() ?? "\(words.names(shortage.down)) were down"
      let because = incident.isGuess && !shortage.isGuess ? "probably because" : "because"
      return [
        "The cluster \(shortage.isGuess ? "probably " : "")had no quorum for at least "
          + "\(DurationWords.whole(shortage.least)), \(because) \(reason)."
      ]
    }
    let end = incident.evidence.all(Failover.self).first?.end
    let successor = end.flatMap { $0.successor?.leader == $0.server ? nil : $0.successor?.leader }
    let takeover = successor.map { "\(words.name($0)) took over" }
    let sequel = takeover.map { "\($0)." }.asList
    let isOnlyRestart =
      incident.impact == .down && incident.cause == nil && incident.isEndShown && !incident.isEffectGuess
      && length == nil
    if isOnlyRestart { return ["\(words.names(incident.victims)) restarted."] + sequel }
    guard let statement = statement(isGuess: incident.isGuess || incident.isEffectGuess),
      statement.beginsWithSubject, Set(incident.victims) == Set(incident.culprits)
    else { return [summary] + sequel }
    let isOne = incident.victims.count == 1
    switch (incident.impact, takeover) {
    case (.down, _) where statement.cause.isEndOfProcess:
      guard let length else { return [statement.opening + (takeover.map { ", and \($0)." } ?? ".")] }
      return ["\(statement.opening), and \(isOne ? "was" : "were") down for \(length)."] + sequel
    case (.leaderChange, let takeover?) where incident.effects.count == 1:
      let stall = end?.stall.flatMap {
        statement.cause == Cause.paused ? " for \(DurationWords.rough($0))" : nil
      }
      return ["\(statement.opening)\(stall ?? ""), and \(takeover)."]
    case (.cutOff, let takeover?) where isToldByCause:
      return ["\(clause(startsSentence: true)), and \(takeover)."]
    default: return [summary] + sequel
    }
  }

  /// What happened to the cluster, as a clause; nil if the logs show no effect.
  var effect: String? {
    if let effectOnData { return effectOnData }
    let effects = incident.effects
    let victims = incident.victims
    guard let claim = effects.first(where: { $0.isGuess == incident.isEffectGuess }) ?? effects.first else {
      return nil
    }
    if claim.kind == .leadershipEnded {
      if case .silent? = (claim.fact as? ClusterHistory.LeadershipEnd)?.reason, incident.cause == nil {
        return "\(words.names(victims)) lost leadership, probably because its heartbeats stopped arriving"
      }
      let deed = incident.cause?.name == "FollowersSilentAtOnce" ? "stepped down" : "lost leadership"
      return "\(words.names(victims)) \(deed)"
    }
    if claim.kind == .noQuorum {
      return "the cluster \(claim.isGuess ? "probably " : "")\(incident.isOngoing ? "has" : "had") no quorum"
    }
    return claim.tense(isCurrent: incident.isOngoing, others: effects.flatMap(\.says.others).uniqued)
      .clause(words, about: victims.isEmpty ? nil : victims) + (length.map { " for \($0)" } ?? "")
  }

  /// The effect and the cause without a full stop.
  func clause(startsSentence: Bool = false) -> String {
    guard let effect = startsSentence ? effect?.asSentenceStart : effect else {
      return statement(isGuess: incident.isGuess).map { startsSentence ? $0.opening : $0.clause() }
        ?? "\(words.names(incident.reporters)) logged errors"
    }
    let isGuess =
      incident.isGuess && (!incident.isEffectGuess || incident.effects.first?.kind == .leadershipEnded)
    guard var statement = statement(isGuess: false), !incident.restatesEffect else { return effect }
    if isProbablyKilled { return "\(effect) after a crash or a kill" }
    let isAboutCluster = [.noLeader, .noQuorum, .refusesWrites].contains(incident.effects.first?.kind)
    let named = isAboutCluster ? [] : incident.victims
    let because = isGuess ? "probably because" : "because"
    let missing = words.missingVoters(of: incident)
    if missing.count > 1, !missing.allSatisfy(incident.culprits.contains) {
      // A failed link does not show which of its ends is out.
      guard let caller = incident.missingVoters.first(where: { $0.fault.kind == .cutOff })?.fault.subject,
        !missing.contains(caller)
      else { return "\(effect), \(because) \(words.names(missing)) are out" }
      return
        "\(effect), \(because) \(named == [caller] ? "it" : words.name(caller)) cannot reach \(words.names(missing))"
    }
    if isToldByCause {
      // A logged fault is certain, but that it still lasts may be a guess.
      statement.isGuess =
        incident.isCauseLogged
        ? incident.isEffectGuess && statement.isCurrent && !statement.cause.isPermanent
        : incident.isGuess || incident.isEffectGuess
      let period = incident.impact == .cutOff ? length.map { " for \($0)" } : nil
      return (startsSentence ? statement.opening : statement.clause()) + (period ?? "")
    }
    // A symptom or a failed connection shows the effect, and does not explain it.
    let isSign =
      incident.isVague || statement.cause == Cause.silentFormerLeader
      || statement.cause.effect.isNetworkFailure && [.down, .cutOff].contains(incident.impact)
    if isSign {
      statement.isGuess = isGuess && !incident.isCauseLogged
      return "\(effect): \(statement.clause(after: named))"
    }
    return "\(effect), \(because) \(statement.clause(after: named))"
  }

  private var isProbablyKilled: Bool {
    incident.isOngoing && incident.impact == .down && incident.cause == Cause.killed && incident.isEffectGuess
  }

  /// Whether the cause says all that the effect would.
  private var isToldByCause: Bool {
    guard let cause = incident.cause else { return false }
    let isOwn = Set(incident.victims) == Set(incident.culprits)
    switch incident.impact {
    case .failing:
      return cause.name == "RaftStopped" || isOwn && !incident.effects.contains { $0.fact is ServerNote }
    case .lostState: return isOwn && cause.name == "EmptyDataDirectory"
    case .down: return isOwn && cause.name == "SealedOnRequest"
    case .cutOff:
      let namesBothEnds = ["{subject}", "{reporter}"].allSatisfy { cause.says.contains($0) }
      return isOwn ? Self.inferredLinkFaults.contains(cause.name) : namesBothEnds && incident.isCauseLogged
    default: return false
    }
  }

  private var length: String? { incident.statedLength }

  // MARK: - The line

  private var problems: [Problem] { incident.evidence.all(Problem.self) }

  /// The line to cite for the incident.
  package var line: SourcePosition? {
    // The evidence may begin with an earlier campaign of the leader.
    let isOnlyFailover = incident.impact == .leaderChange && incident.cause == nil
    let failover = isOnlyFailover ? incident.evidence.all(Failover.self).first?.mainLine : nil
    return decidingLine?.position ?? failover ?? incident.start
  }

  /// The quoted message that ended the process or names the cause; nil if the cause follows from events alone.
  package var decidingLine: (position: SourcePosition, text: String, isFatal: Bool)? {
    if let beginning = incident.evidence.all(LifetimeBeginning.self).first, let line = beginning.mainLine {
      return (line, words.sentence(beginning), false)
    }
    let own = problems.filter { $0.cause == incident.cause && $0.cause != nil }
    if let problem = (own + problems).first(where: { $0.level == .fatal }) ?? own.first {
      var text = problem.quotation(words)
      if let reason = own.first, problem.cause != reason.cause {
        text += " See also \(words.sentences.location(reason.lines[0])): \(reason.quotation(words))"
      } else if let longest = problem.longest, problem.count > 1, problem.cause?.effect == .slows {
        text += " (\(words.count(problem.count, "line")), up to \(words.duration(longest)))"
      }
      return (problem.lines[0], text, problem.level == .fatal)
    }
    return incident.evidence.all(LoggedExit.self).first.map {
      ($0.exit.position, "“\(words.quotation($0.exit.text))”", $0.exit.manner != .stopped)
    }
  }
}

extension Incident {
  /// How long an incident that is over lasted: "about 6 s" if the logs show both of its ends closely enough.
  package var statedLength: String? {
    guard let least = atLeast, least >= .seconds(1), statedTimeAlone == nil else { return nil }
    let most = interval.length
    return isEndShown && most - least <= max(least / 4, .seconds(1))
      ? DurationWords.about(least) : "at least \(DurationWords.whole(least))"
  }

  /// How long its victim had no leader; nil unless the errors about the link cover only a small part of that.
  fileprivate var statedTimeAlone: String? {
    guard let timeAlone, timeAlone > (atLeast ?? .zero) * 2 else { return nil }
    return DurationWords.about(timeAlone)
  }

  /// What to put before the cause's sentence.
  package var label: String {
    isVague && cause != nil ? "Symptom" : isGuess && isCauseLogged ? "Probable cause" : "Cause"
  }

  /// Whether an error states the cause, so that a doubt is only about what it explains.
  fileprivate var isCauseLogged: Bool { evidence.all(Problem.self).contains { $0.cause == cause } }

  package func effect(_ words: StatisticsSentences) -> String? { IncidentSentences(self, words).effect }

  /// The effect and the cause in one clause.
  package func headline(_ words: StatisticsSentences) -> String { IncidentSentences(self, words).clause() }

  package func explanation(_ words: StatisticsSentences) -> String? { IncidentSentences(self, words).cause }

  func worded(_ words: StatisticsSentences) -> String { explanation(words) ?? "The logs show no cause." }
}

extension DurationWords {
  /// A duration in one unit, rounded to the nearest: `about 6 s`, `about 25 min`.
  package static func about(_ duration: Duration) -> String { "about \(whole(duration, isNearest: true))" }

  /// A duration in the largest unit of which it has two, rounded down unless `isNearest`.
  package static func whole(_ duration: Duration, isNearest: Bool = false) -> String {
    let units: [(length: Duration, name: String)] = [
      (.day, "days"), (.seconds(3600), "h"), (.seconds(60), "min"), (.seconds(1), "s"),
    ]
    guard let unit = units.first(where: { duration >= $0.length * 2 }) else { return rough(duration) }
    let halves = duration.nanoseconds / (unit.length / 2).nanoseconds
    return "\((halves + (isNearest ? 1 : 0)) / 2) \(unit.name)"
  }
}
