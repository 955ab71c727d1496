package import RaftTraceChecker
import TraceFormat

extension Phase.State {
  package var word: String {
    switch self {
    case .outage: "OUTAGE"
    case .degraded: "DEGRADED"
    case .fault: "FAULT"
    case .noFault: "NO FAULT"
    }
  }
}

extension Phase.State? {
  /// The word on a screen, which also has one for logs that do not show the state.
  package var word: String { self?.word ?? "UNKNOWN" }

  package var tone: TextTone {
    switch self {
    case .outage: .outage
    case .degraded, .fault: .fault
    case .noFault: .noFault
    case nil: .heading
    }
  }
}

/// Any phase in a few short sentences: its faults with their causes, and its leader.
package struct PhaseSentences {
  /// Further faults are only counted.
  private static let faultMaximum = 3

  private let phase: Phase
  private let words: StatisticsSentences

  package init(_ phase: Phase, _ words: StatisticsSentences) {
    self.phase = phase
    self.words = words
  }

  /// The time of day at which it began; empty without timestamps.
  package var time: String {
    phase.isDated ? String(ClockWords(words.sentences.symbols).time(phase.during.begin).prefix(8)) : ""
  }

  /// The word for the state, as wide as the longest.
  package var paddedWord: String {
    phase.state.word + String(repeating: " ", count: Phase.State.degraded.word.count - phase.state.word.count)
  }

  package var text: String {
    let faults = phase.faults.filter { $0.effect != .stopsCluster }
    let rest = faults.count - Self.faultMaximum
    let all =
      outage.asList + faults.prefix(Self.faultMaximum).map(sentence)
      + (rest > 0 ? ["There \(rest == 1 ? "is" : "are") \(Numerals.count(rest, "more fault"))."] : [])
      + (phase.isShutDown ? ["All servers were shut down on request."] : leader.asList)
    let blind = phase.state == nil ? [(phase.blindness ?? .serverInDoubt).sentence] : []
    return (all.isEmpty && blind.isEmpty ? ["No server reports a fault."] : all.uniqued + blind).joined(
      separator: " ")
  }

  /// An incident that led to an outage says so only in the phases of that outage.
  private func sentence(_ fault: ClusterFault) -> String {
    guard phase.state != .outage, fault.incident?.statesOutage == true, !fault.servers.isEmpty else {
      return fault.sentence(words)
    }
    let reason = fault.cause.map { " (\(IncidentSentences.reason($0, isGuess: true, words)))" } ?? ""
    return "\(words.names(fault.servers)) \(fault.servers.count == 1 ? "is" : "are") affected\(reason)."
      .asSentenceStart
  }

  /// Nil if an incident states the outage together with its cause.
  private var outage: String? {
    guard let stop = phase.faults.first(where: { $0.effect == .stopsCluster }) else {
      return phase.leader == .nobody ? "The cluster has no leader." : nil
    }
    return phase.faults.contains { $0.incident?.statesOutage == true } ? nil : stop.sentence(words)
  }

  private var leader: String? {
    guard case .server(let server, let term, let isGuess) = phase.leader,
      !phase.faults.contains(where: { $0.effect == .takesOut && $0.servers.contains(server) })
    else { return nil }
    return "\(words.name(server)) \(isGuess ? "probably " : "")leads\(term.map { " term \($0)" } ?? "")."
      .asSentenceStart
  }
}

extension Incident {
  fileprivate var statesOutage: Bool {
    effects.contains { [.noLeader, .noQuorum, .refusesWrites].contains($0.kind) }
  }
}

extension Phase.Blindness {
  /// Why logs without a fault get no all-clear.
  var sentence: String {
    switch self {
    case .paste: "These few lines cannot show whether the cluster has a fault."
    case .format: "raft-trace cannot detect a failed server in this log format, so it may miss a fault."
    case .allStopped:
      "All servers probably stopped at about that time, as in a power cut, and no line shows when."
    case .serverInDoubt: "The logs do not show that every server took part at that time."
    case .suspectedViolation: "The logs suggest a violation of Raft, but do not prove it."
    case .noLines: "No line was logged at that time."
    case .noLeader: "No line shows a leader at that time."
    case .noSuccessorInOtherGroup: "A leader of another group stepped down, and no line shows a successor."
    case .unexplained: "The logs do not show whether the errors that they end with affect Raft."
    }
  }
}

extension ClusterFault {
  /// What is wrong, in the present tense.
  package func sentence(_ words: StatisticsSentences) -> String {
    let text: String
    switch evidence {
    case .incident(let incident): return IncidentSentences(incident, words).state
    case .warning(let warning): return warning.sentence(words)
    case .claim(let claim, let cause):
      let reason = cause?.says.cause.map {
        IncidentSentences.reason($0, isGuess: cause?.isGuess == true && !claim.isGuess, words)
      }
      text = claim.inPresentTense.clause(words) + (reason.map { " (\($0))" } ?? "")
    case .withoutLeader(let claims), .downInOtherGroups(let claims):
      let weakest = claims.first(where: \.isGuess) ?? claims[0]
      text = weakest.clause(words, about: claims.compactMap(\.subject).uniqued)
    case .otherCluster(let claim): text = "In another cluster, \(claim.clause(words))"
    case .groupsWithoutLeader(let groups, let total):
      text = Self.clause(ofGroups: groups, among: total, words)
    case .frequentElections: text = "Elections are frequent"
    case .noSuccessor(let end):
      text = "\(words.name(Party.server(end.server))) lost leadership, and no line shows a successor"
    case .errors(let errors): text = errors.clause(words)
    case .violation: text = "The run violates Raft"
    }
    return text.asSentenceStart + "."
  }

  private static func clause(ofGroups groups: [GroupID], among total: Int, _ words: StatisticsSentences)
    -> String
  {
    let names = groups.prefix(3).map { "“\(words.sentences.name(words.sentences.symbols.source(of: $0)))”" }
    let list = Numerals.list(
      names + (groups.count > 3 ? ["\(Numerals.grouped(groups.count - 3)) more"] : []), "and")
    let which =
      groups.count != total
      ? "\(Numerals.grouped(groups.count)) of the \(Numerals.grouped(total)) groups"
      : total == 2 ? "either group" : "any of the \(Numerals.grouped(total)) groups"
    return "No leader is known in \(which): \(list)"
  }
}

extension [Problem] {
  /// What some errors that belong to no incident say; the list is not empty.
  func clause(_ words: StatisticsSentences) -> String {
    if let cause = self[0].cause {
      return CauseSentence(
        cause: cause, subjects: self[0].culprit.asList, reporters: [self[0].reporter], words: words
      ).opening
    }
    let what = contains { $0.level >= .error } ? "errors" : "warnings"
    return "\(words.names(map(\.reporter))) logged \(what) whose cause and effect on Raft are unknown"
  }
}

extension StatisticsSentences {
  /// One cluster's state when the logs end, apart from the other clusters of the input; nil for any other group.
  package func state(of group: StatisticsReport.Group, in course: ClusterCourse?) -> String? {
    guard group.situation != nil else { return nil }
    guard !group.history.isReplaced else { return "A later lifetime of the cluster has replaced this one." }
    return course?.lastPhase(of: group.group).map { PhaseSentences($0, self).text }
  }

  /// What can be said about the end of a run that has no phases, such as a test.
  package func lastLeader(of group: StatisticsReport.Group) -> String {
    guard let last = group.history.leaderships.last?.reference else { return "No line shows a leader." }
    let term = last.term.map { " (term \($0))" } ?? ""
    return "The last known leader is \(name(last.leader))\(term)."
  }
}
