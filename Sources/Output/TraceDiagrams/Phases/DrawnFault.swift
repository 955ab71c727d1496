import RaftTraceChecker
import TraceFormat

/// One fault of one machine, which is one bar of a timeline.
struct DrawnFault {
  /// Nil for a fault of the whole cluster.
  var server: String?
  var during: Interval
  var tone: Lane.Tone
  /// The condition, which can follow "is": "down".
  var word: String
  var isGuess = false
  var cause: Cause?
  var isCauseGuess = false
  var line: SourcePosition?
  /// The incident that the report states it in.
  var incident: Incident?
  var isOpen = false

  /// Whether only a restart shows that the process had ended.
  var isUndated: Bool { cause == Cause.killed && !isOpen && during.length <= .nanoseconds(1) }
  var isPlanned: Bool { tone == .absent }

  /// Whether a later fault of the machine is the same one; each peer, and the server itself, notices a failed link in its own way.
  fileprivate func continues(with later: DrawnFault, gap: Duration) -> Bool {
    guard tone == later.tone else { return false }
    let areLinks = [self, later].allSatisfy { $0.word != Self.down && ($0.cause?.effect).mayEqual(.silent) }
    if areLinks, tone == .out {
      return during.overlaps(later.during, slack: max(gap, Thresholds.staleReport))
    }
    return cause == later.cause && during.overlaps(later.during, slack: gap)
  }

  func bar(_ words: StatisticsSentences) -> Lane.Bar {
    let reason = cause.map { IncidentSentences.reason($0, isGuess: false, words) }
    let labels =
      reason.map { word == Self.vague ? [$0] : isPlanned ? [$0, word] : ["\(word): \($0)", $0, word] } ?? [
        word
      ]
    return Lane.Bar(
      during: during, tone: tone, labels: labels, isGuess: isGuess || isCauseGuess,
      isDown: tone == .out && word == Self.down)
  }

  /// The condition, or else the cause.
  func briefly(_ words: StatisticsSentences) -> String {
    guard word == Self.vague, let cause else { return (isGuess ? "probably " : "") + word }
    return IncidentSentences.reason(cause, isGuess: isCauseGuess, words)
  }

  /// What is wrong with some machines, as a sentence.
  func sentence(about names: [String], _ words: StatisticsSentences) -> String {
    let reason = cause.map { IncidentSentences.reason($0, isGuess: isCauseGuess && !isGuess, words) }
    let subject = names.isEmpty ? "The cluster" : Numerals.list(names, "and")
    if isUndated {
      return "\(subject) \(names.count > 1 ? "start" : "starts") again, and had logged no shutdown."
    }
    if word == Self.vague, let reason { return "\(subject): \(isGuess ? "probably " : "")\(reason)." }
    return
      "\(subject) \(names.count > 1 ? "are" : "is") \(isGuess ? "probably " : "")\(word)\(reason.flatMap { $0.hasPrefix(word) ? nil : ": \($0)" } ?? "")."
  }

  /// The word for a fault that only its cause describes.
  fileprivate static let vague = "affected"
  static let down = "down"
}

/// Lists the faults of a cluster's phases, and the past incidents that changed no phase.
struct DrawnFaults {
  private(set) var all: [DrawnFault] = []
  @Indirect private var course: ClusterCourse
  private let words: StatisticsSentences
  private let end: WallTime

  init(_ course: ClusterCourse, _ words: StatisticsSentences) {
    self.course = course
    self.words = words
    end = course.phases[course.phases.count - 1].during.end
    let recurring = (course.open.incidents + course.open.pastIncidents).filter { $0.recurrence != nil }
    let episodes = recurring.flatMap(episodes)
    let others = course.faults.filter { $0.incident?.recurrence == nil }.flatMap(drawn).filter { fault in
      !episodes.contains { $0.server == fault.server && $0.during.overlaps(fault.during) } || fault.isOpen
    }
    all = episodes + Self.joined(others, gap: Thresholds.reaction)
    let past = course.open.pastIncidents.filter {
      !$0.isPlanned && !$0.isIrrelevantOnceOver && $0.recurrence == nil
    }
    for fault in Self.joined(past.suffix(Thresholds.detail).flatMap(traces), gap: Thresholds.pause)
    where !all.contains(where: { $0.server == fault.server && $0.during.overlaps(fault.during) }) {
      all.append(fault)
    }
    removeRepetitions()
    all.sort { $0.during.begin < $1.during.begin }
  }

  /// A fault begins after a downtime that it begins with, and one of the whole cluster is not also one of each server.
  private mutating func removeRepetitions() {
    let downtimes = all.filter { $0.word == DrawnFault.down }
    let shared = all.filter { $0.server == nil }
    all = all.compactMap { fault in
      guard fault.server != nil, fault.word != DrawnFault.down else { return fault }
      guard !shared.contains(where: { $0.cause == fault.cause && $0.during.overlaps(fault.during) }) else {
        return nil
      }
      let start = Interval(at: fault.during.begin)
      guard
        let down = downtimes.last(where: {
          $0.server == fault.server && $0.during.overlaps(start, slack: Thresholds.reaction)
        }),
        down.during.end > fault.during.begin
      else { return fault }
      var rest = fault
      rest.during.begin = down.during.end
      // Peers notice a restart some seconds late.
      let isOwn =
        rest.during.begin < rest.during.end && (fault.isOpen || rest.during.length > Thresholds.staleReport)
      return isOwn ? rest : nil
    }
  }

  /// Gaps in the evidence do not split a fault.
  private static func joined(_ faults: [DrawnFault], gap: Duration) -> [DrawnFault] {
    var joined: [DrawnFault] = []
    var latest: [String?: Int] = [:]
    for fault in faults.sorted(by: { $0.during.begin < $1.during.begin }) {
      if let i = latest[fault.server], joined[i].continues(with: fault, gap: gap) {
        if joined[i].cause != fault.cause, fault.isOpen || fault.cause?.name == "NetworkPartition" {
          joined[i].cause = fault.cause
          joined[i].isCauseGuess = fault.isCauseGuess
          joined[i].word = fault.word
        }
        joined[i].during = joined[i].during.union(fault.during)
        joined[i].line = joined[i].line ?? fault.line
        if fault.isOpen {
          joined[i].isOpen = true
          joined[i].incident = fault.incident
        }
      } else {
        latest[fault.server] = joined.count
        joined.append(fault)
      }
    }
    return joined
  }

  private func group(_ id: GroupID) -> StatisticsReport.Group {
    course.groups.first { $0.group == id } ?? course.group
  }

  private func drawn(_ fault: ClusterFault) -> [DrawnFault] {
    let group = group(fault.group)
    let ledger = group.ledger ?? course.ledger
    let begin = fault.began ?? course.phases[0].during.begin
    var base = DrawnFault(
      during: Interval(begin, fault.ended ?? max(end, begin)),
      tone: fault.effect == .impairs ? .impaired : .out,
      word: DrawnFault.vague, cause: fault.cause, incident: fault.incident, isOpen: fault.ended == nil)
    var claims: [Party?: Claim] = [:]
    switch fault.evidence {
    case .claim(let claim, _):
      // The top row shows a missing leader or quorum.
      guard claim.kind != .noLeader, claim.kind != .noQuorum else { return [] }
      claims[fault.servers.first] = claim
      base.incident = group.incidents.first {
        ($0.effects + $0.missingVoters.map(\.fault)).contains { $0.id == claim.id }
      }
    // Data at risk is no condition of a server, and would be taken for the reason of its next downtime.
    case .incident(let incident) where incident.impact == .dataAtRisk: return []
    case .incident(let incident):
      base.isCauseGuess = incident.isGuess
      base.line = IncidentSentences(incident, words).line
      base.word = incident.word
      if incident.isPlanned { base.tone = .absent }
      for server in fault.servers {
        claims[server] = incident.effects.first { $0.says.subjects == [server] && $0.condition(words) != nil }
      }
    case .warning(let warning):
      base.word = DrawnFault.vague
      base.line = warning.facts[0].mainLine
    case .withoutLeader(let own), .downInOtherGroups(let own):
      for claim in own { claims[claim.subject] = claim }
    case .otherCluster(let claim): claims[claim.subject] = claim
    case .errors(let errors):
      base.word = "logging errors"
      base.line = errors.first?.lines.first
    case .groupsWithoutLeader, .frequentElections, .noSuccessor, .violation: return []
    }
    let parties: [Party?] = fault.servers.isEmpty ? [nil] : fault.servers
    return parties.compactMap { party in
      var own = base
      own.server = party.map(words.name)
      if let claim = claims[party] { describe(&own, by: claim, ledger) }
      return own.word == DrawnFault.vague && own.cause == nil ? nil : own
    }
  }

  private func describe(_ fault: inout DrawnFault, by claim: Claim, _ ledger: Ledger) {
    let explanation = ledger.cause(of: claim)
    fault.word = claim.condition(words) ?? fault.word
    fault.cause = explanation?.says.cause ?? fault.cause
    // If the cause is at the server, it does not matter who noticed.
    if claim.kind == .unreachable, fault.cause?.effect.isAboutLink == false { fault.word = "unreachable" }
    fault.isGuess = claim.isGuess
    if fault.cause != fault.incident?.cause { fault.isCauseGuess = explanation?.isGuess == true }
    if fault.cause == fault.incident?.cause { fault.isCauseGuess = fault.incident?.isGuess == true }
    if fault.cause?.isRequestedStop == true || fault.cause == Cause.memberRemoved && !fault.isOpen {
      fault.tone = .absent
    }
    if fault.cause?.isRequestedStop == true {
      fault.line =
        ledger.derivation(of: explanation.asList).first { $0.says.cause == fault.cause && !$0.lines.isEmpty }?
        .lines.last ?? fault.line
    }
    // A stalled leader's own line shows the stall; those of its loss of office do not.
    if claim.kind == .leadershipEnded, let leader = claim.subject {
      let periods = ledger.timelines[leader]?.periods.overlapping(fault.during) ?? []
      fault.line = periods.first { $0.condition == .paused }?.line ?? fault.line
    }
    let error = ledger.derivation(of: [claim]).first { $0.fact is Problem }?.lines.first
    fault.line =
      fault.line ?? (claim.kind == .down && fault.isOpen ? claim.lines.last : claim.lines.first) ?? error
  }

  /// One fault for each time that a recurring one struck.
  private func episodes(of incident: Incident) -> [DrawnFault] {
    guard let effect = incident.recurrence,
      let ledger = course.groups.first(where: { $0.incidents.contains(incident) })?.ledger
    else { return [] }
    let pieces = ledger.premises(of: effect).compactMap { claim -> DrawnFault? in
      guard let server = claim.subject else { return nil }
      let isOut = [.down, .unreachable, .lacksLeader].contains(claim.kind)
      guard isOut || effect.kind == .keepsLosingLeader else { return nil }
      return DrawnFault(
        server: words.name(server), during: claim.during, tone: .out,
        word: incident.cause == nil || effect.kind == .keepsFailing
          ? claim.condition(words) ?? "deposed" : DrawnFault.vague, cause: incident.cause,
        isCauseGuess: incident.isGuess, line: claim.lines.first, incident: incident, isOpen: claim.isCurrent)
    }
    let episodes = pieces.sorted { $0.during.begin < $1.during.begin }.episodes(count: effect.says.count ?? 0)
    return episodes.flatMap { Self.joined($0, gap: Thresholds.recurrence) }
  }

  /// The periods in which the lines of an incident that set no condition were logged.
  private func traces(of incident: Incident) -> [DrawnFault] {
    var base = DrawnFault(
      during: incident.interval, tone: .impaired,
      word: DrawnFault.vague,
      cause: incident.cause, isCauseGuess: incident.isGuess, line: IncidentSentences(incident, words).line,
      incident: incident)
    guard incident.cause != nil, incident.impact != .refusesWrites else { return [] }
    if incident.cause == Cause.killed, incident.interval.begin == incident.interval.end {
      base.line = incident.effects.first?.lines.last
    }
    // An incident cites the lines of only some of its servers.
    let others = (course.group.situation?.problems ?? []).filter {
      $0.cause == incident.cause && incident.culprits.contains($0.reporter)
        && $0.interval.overlaps(base.during)
    }
    let slow = (incident.evidence.all(Problem.self) + others).filter { $0.cause?.effect == .slows }.uniqued
    guard slow.isEmpty else {
      return slow.flatMap { problem in
        (problem.delays.isEmpty ? [problem.interval] : problem.delays).map { during in
          base.server = words.name(problem.culprit ?? problem.reporter)
          base.during = during
          base.cause = problem.cause
          base.line = problem.lines.first {
            $0.time.map { during.overlaps(Interval(at: $0), slack: Thresholds.retry) }
              == true
          }
          base.isCauseGuess = false
          return base
        }
      }
    }
    return (incident.culprits.isEmpty ? incident.victims : incident.culprits).map { party in
      base.server = words.name(party)
      return base
    }
  }
}

/// The faults are in the order of their beginnings.
extension [DrawnFault] {
  /// For each fault, the time since all earlier ones have ended.
  private var gaps: [Duration] {
    guard var end = first?.during.begin else { return [] }
    return map { fault in
      defer { end = Swift.max(end, fault.during.end) }
      return fault.during.begin > end ? Interval(end, fault.during.begin).length : .zero
    }
  }

  func episodes(apartBy least: Duration) -> [[DrawnFault]] {
    zip(self, gaps).reduce(into: []) { episodes, next in
      if episodes.isEmpty || next.1 >= least { episodes.append([]) }
      episodes[episodes.count - 1].append(next.0)
    }
  }

  /// Divided at the longest gaps into as many episodes as the report counts.
  func episodes(count: Int) -> [[DrawnFault]] {
    episodes(
      apartBy: Swift.max(
        gaps.sorted(by: >).prefix(Swift.max(count - 1, 0)).last ?? .unbounded, .nanoseconds(1)))
  }
}

extension Incident {
  /// The claim that it keeps returning.
  var recurrence: Claim? { effects.first { $0.kind == .keepsFailing || $0.kind == .keepsLosingLeader } }

  fileprivate var word: String {
    switch impact {
    case _ where isStray: "on its own"
    case .down: DrawnFault.down
    case .cannotJoin: "unable to join"
    case .removed: "removed"
    default: DrawnFault.vague
    }
  }
}

extension Claim {
  /// The words for the condition that the claim states; nil if it states none.
  fileprivate func condition(_ words: StatisticsSentences) -> String? {
    switch kind {
    case .down: DrawnFault.down
    case .unreachable:
      says.others.count == 1 && isCurrent ? "unreachable from \(words.names(says.others))" : "unreachable"
    case .cutOff:
      says.count == nil && !says.others.isEmpty ? "cut off from \(words.names(says.others))" : "cut off"
    case .cannotJoin: "unable to join"
    case .absent: "absent"
    case .lacksLeader: "without a leader"
    case .refusesWrites: "refusing writes"
    case .failing: "failing"
    default: nil
    }
  }
}
