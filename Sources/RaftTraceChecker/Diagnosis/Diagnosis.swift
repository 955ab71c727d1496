package import TraceFormat

/// What happened in a trace and why: the leaders, the warnings, and the story of the first violation.
///
/// It is derived from the same pass as the verdict and never changes it.
public struct Diagnosis: Sendable {
  /// The leaders, elections and restarts of each group; nil if only the properties were checked.
  public var statistics: StatisticsReport? { storedStatistics }
  @Indirect private var storedStatistics: StatisticsReport?
  /// The warnings of all groups, most serious first.
  public private(set) var warnings: [ClusterWarning]
  /// Nil if nothing is violated.
  public var story: ViolationStory? { storedStory }
  @Indirect private var storedStory: ViolationStory?

  /// The groups whose violations endanger no data, and so leave the cluster's state as it is.
  private let containedGroups: Set<GroupID>

  /// Whether something is violated, and it is only that servers have lost their own state.
  package let isViolationContained: Bool

  /// The servers that lost their state, and endanger no data only if they have caught up since.
  package var presumedCaughtUp: [ServerID] {
    (statistics?.groups ?? []).filter { containedGroups.contains($0.group) }.flatMap(\.presumedCaughtUp)
  }

  @Indirect private var decidedCourse: ClusterCourse?

  /// The phases of the cluster; nil for a test or a model, and if the logs may have no common history.
  package func course(_ report: CheckReport, _ symbols: TraceSymbols) -> ClusterCourse? {
    decidedCourse ?? statistics.flatMap { course(of: $0, report, symbols) }
  }

  /// The phases of the groups that a part of the statistics has.
  package func course(of part: StatisticsReport, _ report: CheckReport, _ symbols: TraceSymbols)
    -> ClusterCourse?
  {
    guard report.hasOneHistory, mayShowLeader, report.recording.kind != .test else { return nil }
    let omitted = Set(statistics?.groups.map(\.group) ?? []).subtracting(part.groups.map(\.group))
    let own = warnings.filter { !omitted.contains($0.group) }
    let safety = report.safety(without: omitted.union(containedGroups))
    return ClusterCourse(part, warnings: own, safety: safety, symbols)
  }

  /// The diagnosis with the phases that the events show, even if the input lacks the errors of its logs.
  package var ignoringMissingErrors: Diagnosis {
    var diagnosis = self
    diagnosis.storedStatistics = statistics?.ignoringMissingErrors
    return diagnosis
  }

  /// Decides the phases, once the warnings are complete.
  func addingCourse(_ report: CheckReport, _ symbols: TraceSymbols) -> Diagnosis {
    var diagnosis = self
    diagnosis.decidedCourse = course(report, symbols)
    return diagnosis
  }

  /// The cluster with the most serious incident, or else the first; nil if no server log can show a leader.
  package var cluster: StatisticsReport.Group? { mayShowLeader ? statistics?.clusters.first : nil }

  /// The incidents of all clusters.
  package var incidents: [Incident] { statistics?.clusters.flatMap(\.incidents) ?? [] }

  /// The incident that a report leads with; nil if there is none, or if a violation or a warning outranks it.
  package var leadingIncident: Incident? {
    guard story == nil, let incident = cluster?.incidents.first, incident.cause != nil, !incident.isRoutine
    else {
      return nil
    }
    let isPressing = incident.isOngoing && incident.impact != .none && incident.impact != .removed
    let isOutranked = unexplainedWarnings.contains { warning in
      switch warning.kind.category {
      case .failedTest, .suspectedViolation:
        warning.kind != .missingStep && (warning.kind != .panic || !isPressing)
      case .guaranteesSuspended, .noLeader, .noProgress: !isPressing || incident.isVague
      case .unstableLeader: incident.impact == .none
      case .doubtfulInput: false
      }
    }
    return isOutranked ? nil : incident
  }

  /// The warnings that say more than the sentence about the state at the end.
  package var notableWarnings: [ClusterWarning] { ownWarnings.filter { !$0.isAboutOneElection } }

  /// The warnings that do not just name a suspected violation for scripts.
  package var ownWarnings: [ClusterWarning] { warnings.filter { !$0.repeatsViolation } }

  /// The notable warnings that no incident explains.
  package var unexplainedWarnings: [ClusterWarning] {
    let incidents = incidents.filter { !$0.isRoutine }
    return notableWarnings.filter { !$0.isExplained(by: incidents) }
  }

  /// False if the absence of a leader says nothing, because no line could have shown one.
  private var mayShowLeader: Bool { statistics?.mayShowLeader ?? true }

  /// Removes the warnings that rest on what the input cannot show, such as a leader or a tester's faults.
  private mutating func limitWarnings(to recording: Recording) {
    // The line of a missing step may be one of those that were cut.
    if recording.denies(.wholeLines) || statistics?.hasWrappedLogs == true {
      warnings.removeAll { $0.kind == .missingStep }
    }
    let hasFailed = warnings.contains { $0.kind == .testFailed }
    if !hasFailed, recording.denies(.everyFault) { warnings.removeAll(where: \.mayBeInjected) }
    if !mayShowLeader { warnings.removeAll { $0.kind.category == .noLeader || $0.kind == .electionStorm } }
  }

  /// Removes the warnings, which are for operators, if the input is a model's.
  package func limited(toKindOf report: CheckReport) -> Diagnosis {
    guard report.recording.kind == .model else { return self }
    var diagnosis = self
    diagnosis.warnings = []
    return diagnosis
  }

  /// Combines a check with the statistics of the same events.
  ///
  /// - Parameters:
  ///   - report: the result of the check.
  ///   - statistics: the statistics of the same events, if they were collected.
  public init(_ report: CheckReport, statistics: StatisticsReport? = nil) {
    var statistics = statistics
    let contained = report.groupsWithContainedViolations(statistics)
    containedGroups = contained
    isViolationContained = !contained.isEmpty && report.safety(without: contained).proofs.isEmpty
    statistics?.addWarnings(of: report.progress)
    statistics?.protectData(given: report.checkedData.filter { !contained.contains($0.key) })
    storedStatistics = statistics
    storedStory = ViolationStory(report, statistics)
    var warnings =
      statistics.map { $0.groups + $0.groupWithoutEvents.asList }?.flatMap(\.warnings)
      ?? report.progress.flatMap(\.warnings)
    // A loss that is proven is no longer a suspicion.
    warnings.removeAll { warning in
      warning.kind == .suspectedLostWrites
        && report.violations.contains {
          $0.group == warning.group && $0.property?.isAboutCommittedEntries == true
        }
    }
    if case .doubtedWipe? = report.reservation { warnings.removeAll { $0.kind == .clusterRecreated } }
    Self.merge(Self.suspicions(report), into: &warnings)
    let refuted = Set(report.conformance?.refutations.map(\.position) ?? [])
    warnings.removeAll { $0.kind == .suspectedSecondVote && $0.evidence.contains(where: refuted.contains) }
    if report.isConditional {
      Self.merge(report.violations.compactMap(ClusterWarning.init(suspecting:)), into: &warnings)
    }
    warnings += Self.missingSteps(report)
    if report.guess != nil { warnings.removeAll { Self.beyondGuess.contains($0.kind) } }
    if !report.mixedGroups.isEmpty {
      warnings.removeAll { report.mixedGroups.contains($0.group) || Self.withoutGroup.contains($0.kind) }
    }
    self.warnings =
      report.recording.failedTests.map(ClusterWarning.init) + warnings.sorted { $0.precedes($1) }
    limitWarnings(to: report.recording)
  }

  /// The warnings that a line which a guess missed, or the next run in the same file, would raise.
  private static let beyondGuess: Set<WarningKind> = [
    .missingStep, .stateLost, .clusterRecreated, .splitCluster,
  ]

  /// The warnings that a reader's remarks raise, which name no group.
  private static let withoutGroup: Set<WarningKind> = [.stateLost, .unloggedRestart, .suspectedSecondVote]

  /// Adds the suspicions whose lines no warning of the same name cites yet.
  private static func merge(_ suspicions: [ClusterWarning], into warnings: inout [ClusterWarning]) {
    guard !suspicions.isEmpty else { return }
    var known: [WarningKind: Set<SourcePosition>] = [:]
    var places: [WarningKind: [GroupID: Int]] = [:]
    for (i, warning) in warnings.enumerated().reversed() {
      known[warning.kind, default: []].formUnion(warning.evidence)
      places[warning.kind, default: [:]][warning.group] = i
    }
    for suspicion in suspicions
    where !suspicion.evidence.contains(where: { known[suspicion.kind]?.contains($0) == true }) {
      known[suspicion.kind, default: []].formUnion(suspicion.evidence)
      if let i = places[suspicion.kind]?[suspicion.group] {
        warnings[i].facts += suspicion.facts
      } else {
        places[suspicion.kind, default: [:]][suspicion.group] = warnings.count
        warnings.append(suspicion)
      }
    }
  }

  /// One warning for each group whose lines imply an unlogged step, unless another finding covers it.
  private static func missingSteps(_ report: CheckReport) -> [ClusterWarning] {
    var warnings: [ClusterWarning] = []
    for line in report.conformance?.partial?.unexplained ?? [] {
      // The step may be in another part of a log that is out of order.
      guard !report.serversInParts.contains(line.server) else { continue }
      // The properties assume that no restart is missing, so they report these lines as violations.
      let isViolation = report.violations.contains {
        $0.firstUnexplained == line.position || $0.group == line.group && line.missingStep?.step == .restart
      }
      guard !isViolation, !report.troubles.secondVotes.contains(line.position) else { continue }
      let fact = UnloggedStep(
        server: line.server, shown: line.shown, step: line.missingStep,
        lines: [line.position] + line.causes.map(\.position))
      if let i = warnings.firstIndex(where: { $0.group == line.group }) {
        warnings[i].facts.append(fact)
      } else {
        warnings.append(ClusterWarning(.missingStep, group: line.group, facts: [fact]))
      }
    }
    return warnings
  }

  /// What the checker could neither prove nor rule out, one warning for each instance.
  private static func suspicions(_ report: CheckReport) -> [ClusterWarning] {
    func warning(_ kind: WarningKind, _ fact: any Fact, in group: GroupID = TraceSymbols.defaultGroup)
      -> ClusterWarning
    {
      ClusterWarning(kind, group: group, facts: [fact])
    }
    let rivals = report.rivals.map {
      let fact = RivalClaims(
        leaders: $0.claims.map(\.leader), term: $0.term, lines: $0.claims.map(\.position))
      return warning(.suspectedTwoLeaders, fact, in: $0.group)
    }
    let votes = report.troubles.secondVotes.sorted().map {
      warning(.suspectedSecondVote, DoubtfulLine(.secondVote, at: $0))
    }
    let losses = report.possibleLosses.map {
      warning(.suspectedLostWrites, ElectionWithoutEntries($0), in: $0.group)
    }
    let regressions = report.setbacks.map {
      warning(.stateLost, TermLoss(server: $0.server, before: $0.from, after: $0.to, lines: [$0.position]))
    }
    let assumedStarts = report.recording.assumedStarts + report.excusedStates.losses
    let restarts = assumedStarts.map { warning(.unloggedRestart, DoubtfulLine(.restart, at: $0)) }
    return rivals + votes + losses + regressions + restarts
  }
}

extension ClusterWarning {
  /// Whether the warning is about an effect of the crashes and partitions that a test causes on purpose.
  fileprivate var mayBeInjected: Bool {
    let isAboutAvailability =
      [.noLeader, .unstableLeader].contains(kind.category) || kind == .serverUnavailable
    return isAboutAvailability && missingStep == nil
  }
}
