package import LoggedErrors
package import TraceCore

/// One cause, its effects on the cluster, the lines that show both, and what to do.
package struct Incident: Sendable {
  /// The effect on the cluster, the most serious first.
  package enum Impact: String, CaseIterable, Comparable, Sendable {
    /// Two lifetimes of the cluster run at the same time.
    case split
    case noLeader
    case refusesWrites
    case down
    case cutOff
    /// The server runs, and logs errors with which it cannot do its work.
    case failing
    case cannotJoin
    /// The server runs, and is not a working member.
    case excluded
    case removed
    /// A leader lost leadership.
    case leaderChange
    case none

    package static func < (a: Self, b: Self) -> Bool {
      allCases.firstIndex(of: a) ?? 0 < allCases.firstIndex(of: b) ?? 0
    }
  }

  /// Nil if the logs show the effect and no cause.
  package internal(set) var cause: Cause?
  package internal(set) var impact = Impact.none
  /// Whether it lasts until the logs end.
  package internal(set) var isOngoing = false
  /// The servers that the cause is about.
  package internal(set) var culprits: [Party] = []
  /// The servers that logged the cause.
  package internal(set) var reporters: [Party] = []
  /// The servers that the impact is about; empty for the whole cluster.
  package internal(set) var victims: [Party] = []
  package internal(set) var address: String?
  /// How long the impact of an incident that has ended lasted at least, in nanoseconds.
  package internal(set) var atLeast: Int64?
  /// The logged errors, starting with the one that names the cause, and the effects on Raft.
  package internal(set) var evidence: [any Fact] = []
  /// Whether an operator asked for it: a shutdown or a removal.
  package internal(set) var isPlanned = false
  /// Whether it is a routine failure: one server crashed or was stopped without an error, and restarted.
  package internal(set) var isRoutine = false
  /// Whether only timestamps show the impact.
  package internal(set) var isGuess = false
  /// False if a later lifetime has replaced the cluster.
  var needsRepair = true
  /// The earliest line of the evidence.
  package internal(set) var start: SourcePosition?
  var interval = Interval(0, 0)
  /// How far the servers' own timestamps may be from the common clock of `interval`, in nanoseconds.
  var clockShift: Int64 = 0

  /// From its first sign to its last, in nanoseconds on the group's common clock.
  package var period: ClosedRange<Int64> { interval.begin...interval.end }

  /// Whether the logs name only a symptom, or nothing at all.
  package var isVague: Bool { cause.map { [.noLeader, .symptom, .closed].contains($0.effect) } ?? true }

  /// A copy that is marked as ended.
  package var ended: Incident {
    var incident = self
    incident.isOngoing = false
    return incident
  }

  /// A copy that is also about the servers to which other incidents ascribe the same cause.
  package func widened(by others: [Incident]) -> Incident {
    var incident = self
    incident.culprits =
      ([self] + others).filter { $0.cause == cause }.sorted { $0.interval.begin < $1.interval.begin }.flatMap(
        \.culprits
      ).uniqued
    return incident
  }

  /// What happened to the cluster, as a clause; nil if the logs show no effect.
  package func effect(_ words: any Wording) -> String? {
    let (who, isPlural) = (words.names(victims), victims.count > 1)
    let verb = isOngoing ? (isPlural ? "are" : "is") : (isPlural ? "were" : "was")
    let length = atLeast.flatMap { $0 >= Interval.second ? " for at least \(words.duration($0))" : nil } ?? ""
    switch impact {
    case .split: return "the cluster \(verb) \(isGuess ? "probably " : "")split in two"
    case .noLeader:
      let has = isOngoing ? (isPlural ? "have" : "has") : "had"
      return "\(victims.isEmpty ? "the cluster" : who) \(has) no leader\(length)"
    case .refusesWrites: return "the cluster \(isOngoing ? "refuses" : "refused") writes\(length)"
    case .down: return "\(who) \(verb) down\(length)"
    case .cutOff where cause?.effect == .cuts:
      return "connections with \(who) \(isOngoing ? "fail" : "failed")\(length)"
    case .cutOff: return "\(who) \(verb) unreachable\(length)"
    case .failing: return "\(who) \(verb) failing\(length)"
    case .cannotJoin: return "\(who) \(isOngoing ? "cannot" : "failed to") join the cluster"
    case .excluded:
      return "\(who) \(isOngoing ? (isPlural ? "take" : "takes") : "took") no part in the cluster"
    case .removed: return "\(who) \(isPlural ? "were" : "was") removed from the cluster"
    case .leaderChange: return "\(who) lost leadership"
    case .none: return nil
    }
  }

  /// The effect and the cause in one clause.
  package func headline(_ words: any Wording) -> String {
    // The cause is omitted if it would only repeat the effect.
    let isRepetition =
      cause == Cause.memberRemoved && impact == .removed || cause == Cause.noLeader && impact == .noLeader
      || cause == Cause.joinFailed && impact == .cannotJoin || impact == .split
    let summary = isRepetition ? nil : cause.map { words.escaped($0.summary) }
    guard let effect = effect(words) else {
      return "\(words.names(reporters)) reported: \(summary ?? "errors")"
    }
    return effect + (summary.map { ": \($0)" } ?? "")
  }

  /// The title of a warning whose facts are incidents.
  static let title: @Sendable (ClusterWarning, any Wording) -> String? = { warning, words in
    (warning.facts[0] as? Incident)?.headline(words)
  }

  /// The cause as a sentence.
  package func explanation(_ words: any Wording) -> String? { cause.map { fill($0.says, words) } }

  /// What to do to the cluster.
  package func action(_ words: any Wording) -> String? {
    needsRepair ? cause.map { fill($0.action, words) } : nil
  }

  private func fill(_ template: String, _ words: any Wording) -> String {
    let isNamedByAddress = culprits.contains { words.name($0) == address.map(words.quotation) }
    let text = Cause.fill(
      words.escaped(template), subject: culprits.isEmpty ? "a peer" : words.names(culprits),
      reporter: reporters.isEmpty ? "its peers" : words.names(reporters),
      address: isNamedByAddress && template.contains("{subject}") ? nil : address.map(words.quotation))
    // A server's name keeps its case.
    let isGeneric = ["a peer", "its peers", "the server"].contains(where: text.hasPrefix)
    return isGeneric ? text.prefix(1).uppercased() + text.dropFirst() : text
  }

  /// The sort key: ongoing incidents, ended ones, those without effect, then routine ones, each by impact.
  var rank: Int {
    let place = Impact.allCases.firstIndex(of: impact) ?? 0
    let tier = isRoutine ? 4 : impact == .none ? 3 : isOngoing && impact != .removed ? 0 : 1
    return tier * 100 + place * 2 + (cause == nil ? 1 : 0)
  }
}

extension Incident: Fact {
  package var lines: [SourcePosition] {
    get { evidence.compactMap { $0.mainLine }.uniqued }
    set { start = newValue.first }
  }

  package var subject: ServerID? { (victims + culprits).lazy.compactMap(\.server).first }

  package func sentence(_ words: any Wording) -> String { explanation(words) ?? "The logs show no cause." }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    start = start.map(move)
    for i in evidence.indices { evidence[i].relocate(move) }
  }

  package static func == (a: Self, b: Self) -> Bool {
    (a.cause, a.impact, a.start, a.culprits) == (b.cause, b.impact, b.start, b.culprits)
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(start) }
}

extension ClusterWarning {
  /// Whether any of the incidents says all that the warning would, and more.
  package func isExplained(by incidents: [Incident]) -> Bool {
    let own = Set(facts.all(Incident.self))
    lazy var times = evidence.compactMap { $0.time?.nanoseconds }
    return incidents.contains { incident in
      guard let cause = incident.cause, !incident.isRoutine else { return false }
      guard own.isEmpty else { return own.contains(incident) }
      guard kind.isSymptom || cause.warnings.contains(kind.name) else { return false }
      let slack = 15 * Interval.second &+ incident.clockShift
      return times.isEmpty || times.contains { incident.interval.overlaps(Interval($0, $0), slack: slack) }
    }
  }
}
