package import LoggedErrors
package import TraceEvents
package import TraceHistory

/// One cause, its effects on the cluster, the lines that show both, and what to do.
///
/// An incident is a selection of claims from the ledger, and states nothing else.
package struct Incident: Sendable {
  /// The effect on the cluster, the most serious first.
  package enum Impact: String, CaseIterable, Comparable, Sendable {
    /// Two lifetimes of the cluster run at the same time.
    case split
    /// Writes were lost or may have been, or a violation of safety leaves the servers' data in doubt.
    case dataAtRisk
    case noLeader
    case refusesWrites
    case down
    case cannotJoin
    case cutOff
    /// The server runs, and logs errors about a fault of its own.
    case failing
    /// The server fails again and again, and works in between.
    case intermittent
    /// The server restarted with less state than it had.
    case lostState
    case removed
    /// A leader lost leadership.
    case leaderChange
    case none

    package static func < (a: Self, b: Self) -> Bool { a.place < b.place }

    fileprivate var place: Int { Self.allCases.firstIndex(of: self) ?? 0 }
  }

  package typealias MissingVoter = (party: Party, fault: Claim, explanation: Claim?)

  /// Nil if the logs show the effect and no cause.
  package internal(set) var cause: Cause?
  package internal(set) var impact = Impact.none
  /// Whether it lasts until the logs end.
  package internal(set) var isOngoing = false
  /// The servers that the cause is about.
  package var culprits: [Party] = []
  /// The servers that logged the cause.
  package internal(set) var reporters: [Party] = []
  /// The servers that the impact is about; empty for the whole cluster.
  package internal(set) var victims: [Party] = []
  /// The voters whose faults together explain a missing leader, in the order in which they failed.
  package internal(set) var missingVoters: [MissingVoter] = []
  package internal(set) var address: String?
  /// How long the impact of an incident that has ended lasted at least.
  package internal(set) var atLeast: Duration?
  /// How long its victim then had no leader, although the others had one; nil unless its own log shows that.
  package internal(set) var timeAlone: Duration?
  /// The last committed entry that the cluster has lost, and the line that shows it committed.
  package internal(set) var lostCommit: (index: LogIndex, line: SourcePosition)?
  /// The logged errors, starting with the one that names the cause, and the effects on Raft.
  package internal(set) var evidence: [any Fact] = []
  /// How many starts in a row failed for this cause; of several servers, the least number.
  package internal(set) var failedStarts = 0
  /// Whether the culprit began a cluster of its own, beside the working one of the reporters.
  package private(set) var isStray = false
  /// Whether an operator asked for it: a shutdown or a removal.
  package internal(set) var isPlanned = false
  /// Whether it is a routine failure: one server crashed or was stopped without an error, and restarted.
  package internal(set) var isRoutine = false
  /// Whether it is the operator's shutdown with which the logs end, which explains nothing before it.
  var isLastAct = false
  /// The claims that the headline states as the effect.
  package internal(set) var effects: [Claim] = []
  /// The claims that link the cause to its effects, or that state a cause without an effect.
  package internal(set) var explanations: [Claim] = []
  package internal(set) var isEffectGuess = false
  /// What the cause assumes; nil unless it is a guess.
  package internal(set) var assumption: Assumption?
  package internal(set) var plan = Plan()
  /// The earliest line of the evidence.
  package internal(set) var start: SourcePosition?
  /// From its first sign to its last, on the group's common clock.
  package internal(set) var interval: Interval
  /// False without timestamps, so that `interval` tells no time.
  package internal(set) var isDated = true
  /// How far the servers' own timestamps may be from the common clock of `interval`.
  var clockShift = Duration.zero
  var endOfLogs: WallTime?
  /// Whether a line shows the end; otherwise it is only the last sign of the incident.
  package internal(set) var isEndShown = false

  /// When it ended, on the group's common clock; nil if it is ongoing, or without timestamps.
  package var end: WallTime? { isOngoing ? nil : period?.end }

  /// The time from its end to that of the logs; nil in a lifetime that was replaced.
  package var age: Duration? {
    guard let end, let endOfLogs else { return nil }
    return Interval(min(end, endOfLogs), endOfLogs).length
  }

  /// Whether the cause is only probable.
  package var isGuess: Bool { assumption != nil }

  /// From its first sign to its last; nil without timestamps.
  package var period: Interval? { isDated ? interval : nil }

  /// Whether the logs name only a symptom, or nothing at all.
  package var isVague: Bool { cause.map { [.noLeader, .symptom, .closed].contains($0.effect) } ?? true }

  /// Whether it only shows that something is wrong, as slow requests and timeouts do, and so sets no state.
  package var isSymptom: Bool {
    guard let cause, impact == .none else { return false }
    let problems = evidence.all(Problem.self)
    let isAboutOutsiders = !problems.isEmpty && !problems.contains(where: \.isWithinCluster)
    return isAboutOutsiders || cause.role == .consequence && [.symptom, .slows].contains(cause.effect)
  }

  /// Whether its cause is mere slowness, a failed connection or a symptom, all of which other faults bring about.
  package var isSign: Bool { isVague || cause?.effect.isNetworkFailure == true || cause?.effect == .slows }

  /// Whether it is a symptom without an effect, or the lack of state with which every server begins.
  package var isIrrelevantOnceOver: Bool {
    impact == .none && cause?.role == .consequence || cause?.effect == .empty
  }

  /// Whether the cluster has no leader, and the logs show no cause.
  var isOutageWithoutCause: Bool { impact == .noLeader && cause == nil }

  /// Whether an operator shut the server down or sealed it.
  var isCausedByRequestedStop: Bool { cause?.isRequestedStop == true }

  /// Whether no error names the cause: it is unknown, or the server was killed or stopped on request.
  var hasCauseWithoutError: Bool { cause == nil || cause == Cause.killed || isCausedByRequestedStop }

  /// A copy that is marked as ended, for a cluster that a later lifetime has replaced.
  package var ended: Incident {
    var incident = self
    incident.isOngoing = false
    incident.plan = Plan()
    return incident
  }

  /// Leaves out the repair, unless that is written for the risk itself.
  package mutating func withholdRepair(during risk: DataRisk) {
    if !risk.isAddressed(by: self) { plan.withholdRepair() }
  }

  /// A copy that is also about the servers to which other incidents ascribe the same cause.
  package func widened(by others: [Incident]) -> Incident {
    var incident = self
    let alike = ([self] + others).filter { $0.cause == cause }
    incident.culprits = alike.sorted(byTime: \.interval.begin).flatMap(\.culprits).uniqued
    for i in plan.steps.indices where plan.steps[i].kind == .confirm {
      incident.plan.steps[i].subjects = incident.culprits
    }
    return incident
  }

  /// Whether the cause would only repeat the effect.
  package var restatesEffect: Bool {
    switch impact {
    case .split, .dataAtRisk: true
    case .removed: cause == Cause.memberRemoved
    case .noLeader: cause == Cause.noLeader
    case .cannotJoin: cause == Cause.joinFailed
    case .refusesWrites, .down, .cutOff, .failing, .intermittent, .lostState, .leaderChange, .none: false
    }
  }

  /// Lays a mismatch of cluster IDs on its reporter, if that began without data and `majority` have a leader.
  ///
  /// - Parameter wasAdded: whether they have added its machine as a new member.
  package mutating func singleOutReporter(from majority: [ServerID], wasAdded: Bool) {
    guard let steps = wasAdded ? plan.stepsForAddedStray : plan.stepsForStray else { return }
    culprits = reporters
    reporters = majority.map(Party.server)
    address = nil
    plan.steps = steps
    isStray = true
    missingVoters = []
  }

  /// Whether a server's timestamp is close enough to the incident to be one of its symptoms.
  package func isNear(_ time: WallTime?) -> Bool {
    guard let time else { return !isDated }
    return interval.contains(time, slack: Thresholds.retry + clockShift)
  }

  /// The sort key: ongoing incidents, ended ones, those without effect, then routine ones, each by impact.
  ///
  /// The shutdown with which the logs end comes after every fault, and before mere slowness and symptoms.
  package var rank: Int {
    // A cluster that keeps losing its leader fails writes, which one absent server does not.
    let failsWrites = impact == .leaderChange && isOngoing && cause != nil
    let place = (failsWrites ? .refusesWrites : impact).place
    return tier.rawValue * 100_000 + place * 2000
      + min(cause.map { CauseTable.rank(of: $0) + 1 } ?? 1999, 1999)
  }

  /// The most significant part of `rank`, the most serious first.
  private enum Tier: Int { case ongoing, past, faultWithoutEffect, lastAct, signWithoutEffect, routine }

  private var tier: Tier {
    if isRoutine { return .routine }
    if impact == .none { return isSign ? .signWithoutEffect : .faultWithoutEffect }
    if isLastAct { return .lastAct }
    return isOngoing && impact != .removed ? .ongoing : .past
  }
}

extension Incident: Fact {
  package var lines: [SourcePosition] {
    get { evidence.compactMap { $0.mainLine }.uniqued }
    set { start = newValue.first }
  }

  /// Without timestamps, the evidence is not in order, and its earliest line is the one that shows the cause.
  package var mainLine: SourcePosition? { isDated ? lines.first : lines.min() }

  package var subject: ServerID? { (victims + culprits).lazy.compactMap(\.server).first }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) {
    start = start.map(move)
    lostCommit = lostCommit.map { ($0.index, move($0.line)) }
    for i in effects.indices { effects[i].relocate(move) }
    for i in evidence.indices { evidence[i].relocate(move) }
  }

  package static func == (a: Self, b: Self) -> Bool {
    (a.cause, a.impact, a.start, a.culprits) == (b.cause, b.impact, b.start, b.culprits)
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(start) }
}
