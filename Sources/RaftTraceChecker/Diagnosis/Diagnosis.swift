public import TraceFormat

/// What happened in a trace and why: the leaders, the warnings, and the story of the first violation.
///
/// It is derived from the same pass as the verdict and never changes it.
public struct Diagnosis: Sendable {
  /// The leaders, elections and restarts of each group; nil if only the properties were checked.
  public let statistics: StatisticsReport?
  /// The warnings of all groups, most serious first.
  public private(set) var warnings: [ClusterWarning]
  /// Nil if nothing is violated.
  public let story: ViolationStory?

  /// Adds the tests that failed according to the files themselves.
  func adding(testsOf files: [TraceInput.File], _ symbols: TraceSymbols) -> Diagnosis {
    var diagnosis = self
    diagnosis.warnings = ClusterWarning.failedTests(in: files, symbols) + warnings
    return diagnosis
  }

  /// Combines a check with the statistics of the same events.
  ///
  /// - Parameter assumedStarts: the lines at which a reader assumed a restart.
  public init(
    _ report: CheckReport, statistics: StatisticsReport? = nil, assumedStarts: [SourcePosition] = []
  ) {
    self.statistics = statistics
    story = ViolationStory(report, statistics)
    var warnings = statistics?.groups.flatMap(\.warnings) ?? []
    // A loss that is proven is no longer a suspicion.
    warnings.removeAll { warning in
      warning.name == .suspectedLostWrites
        && report.violations.contains { $0.group == warning.group && $0.property.isAboutCommittedEntries }
    }
    Self.merge(Self.suspicions(report, assumedStarts), into: &warnings)
    let refuted = Set(report.conformance?.refutations.map(\.position) ?? [])
    warnings.removeAll { $0.name == .suspectedSecondVote && $0.evidence.contains(where: refuted.contains) }
    self.warnings = (warnings + report.guessedWarnings + Self.missingSteps(report)).sorted {
      $0.name < $1.name
    }
  }

  /// Adds the suspicions whose lines no warning of the same name cites yet.
  private static func merge(_ suspicions: [ClusterWarning], into warnings: inout [ClusterWarning]) {
    guard !suspicions.isEmpty else { return }
    var known: [WarningName: Set<SourcePosition>] = [:]
    var places: [WarningName: [GroupID: Int]] = [:]
    for (i, warning) in warnings.enumerated().reversed() {
      known[warning.name, default: []].formUnion(warning.evidence)
      places[warning.name, default: [:]][warning.group] = i
    }
    for suspicion in suspicions
    where !suspicion.evidence.contains(where: { known[suspicion.name]?.contains($0) == true }) {
      known[suspicion.name, default: []].formUnion(suspicion.evidence)
      if let i = places[suspicion.name]?[suspicion.group] {
        warnings[i].findings += suspicion.findings
      } else {
        places[suspicion.name, default: [:]][suspicion.group] = warnings.count
        warnings.append(suspicion)
      }
    }
  }

  /// One warning for each group with lines that need a step without a line, unless the report covers them otherwise.
  private static func missingSteps(_ report: CheckReport) -> [ClusterWarning] {
    var warnings: [ClusterWarning] = []
    for line in report.conformance?.partial?.unexplained ?? [] {
      // The properties assume that no restart is missing, so they report these lines as violations.
      let isViolation = report.violations.contains {
        $0.firstUnexplained == line.position || $0.group == line.group && line.missingStep?.step == .restart
      }
      guard !isViolation, !report.troubles.secondVotes.contains(line.position) else { continue }
      let finding = Finding(.troubled) {
        ($0.trouble, $0.server) = (.linesDropped, line.server)
        ($0.missingStep, $0.statement) = (line.missingStep, line.shown)
        $0.evidence = [line.position] + line.causes.map(\.position)
      }
      if let i = warnings.firstIndex(where: { $0.group == line.group }) {
        warnings[i].findings.append(finding)
      } else {
        warnings.append(ClusterWarning(.missingStep, group: line.group, findings: [finding]))
      }
    }
    return warnings
  }

  /// What the checker could neither prove nor rule out, one warning for each instance.
  private static func suspicions(_ report: CheckReport, _ assumedStarts: [SourcePosition]) -> [ClusterWarning]
  {
    func warning(
      _ name: WarningName, _ kind: FindingKind, in group: GroupID = TraceSymbols.defaultGroup,
      _ fill: (inout Finding) -> Void
    ) -> ClusterWarning {
      ClusterWarning(name, group: group, findings: [Finding(kind, fill)])
    }
    let rivals = report.rivals.map { rivals in
      warning(.suspectedTwoLeaders, .possibleRivals, in: rivals.group) {
        ($0.others, $0.term, $0.evidence) = (
          rivals.claims.map(\.leader), rivals.term, rivals.claims.map(\.position)
        )
      }
    }
    let votes = report.troubles.secondVotes.sorted().map { line in
      warning(.suspectedSecondVote, .troubled) { ($0.trouble, $0.evidence) = (.secondVote, [line]) }
    }
    let losses = report.possibleLosses.map { loss in
      warning(.suspectedLostWrites, .entriesAbandoned, in: loss.group) {
        $0 = Finding(loss)
        $0.total = loss.acknowledged?.count
        $0.evidence.insert(contentsOf: [loss.acknowledged?.at].compactMap { $0 }, at: 0)
      }
    }
    let regressions = report.setbacks.map { regression in
      warning(.stateLost, .termWentBack) {
        ($0.server, $0.earlierTerm, $0.term) = (regression.server, regression.from, regression.to)
        $0.evidence = [regression.position]
      }
    }
    let restarts = assumedStarts.map { line in
      warning(.unloggedRestart, .restartAssumed) { $0.evidence = [line] }
    }
    return rivals + votes + losses + regressions + restarts
  }
}

extension PropertyName {
  /// Whether a violation means that a committed entry was lost or replaced.
  var isAboutCommittedEntries: Bool {
    [
      .committedNeverOverwritten, .leaderCompleteness, .stateMachineSafety, .stateHashAgrees, .commitLeLast,
      .ackedSurvives,
    ].contains(self)
  }
}
