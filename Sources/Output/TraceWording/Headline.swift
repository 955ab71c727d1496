package import RaftTraceChecker
import TraceFormat

/// The opening words of a report, which are also the title of every other output.
///
/// It chooses the account that a report tells: a model checker's behavior, a run's story or a cluster's state. Scripts read the first
/// word, which is always the verdict. The clause must not claim more than was checked (law 2). `HeadlineTests` tests it.
package struct Headline {
  /// The report's first word.
  package let word: String
  /// The damaged property, or else the broken rule; nil if nothing is violated.
  package private(set) var name: String?
  /// The text after the dash of the first line, without a full stop.
  package private(set) var clause = ""
  /// That text on the first line itself, which also says if a cluster is down or split.
  package var opening: String { alarmed ?? clause }
  private var alarmed: String?
  /// The sentence below the first line; nil if that line says all.
  package private(set) var finding: String?
  /// Nil unless the report is about the state of a cluster.
  @Indirect package private(set) var cluster: ClusterAccount?
  /// The state of a cluster whose logs show a violation; nil unless the report is for its operator.
  @Indirect package private(set) var violatedCluster: ClusterAccount?
  /// That state, if the violation endangers no data, so that the cluster's faults and repairs are the usual ones.
  package var sparedCluster: ClusterAccount? { violatedCluster?.endangering == nil ? violatedCluster : nil }
  /// The state of a cluster that an operator has restored or begun anew since its violation.
  @Indirect package private(set) var recoveredCluster: ClusterAccount?
  package private(set) var story: RunStory?
  /// Nil unless the input may be a cluster's, and shows its state.
  package private(set) var state: Phase.State?
  @Indirect package private(set) var behavior: BehaviorAccount?
  package let assessment: Assessment
  private var tone = TextTone.undecided

  package init(_ result: CheckResult) { self.init(result.report, context: ReportContext(result)) }

  package init(_ report: CheckReport, context: ReportContext) {
    let diagnosis = context.diagnosis(of: report)
    word = report.verdict.rawValue.uppercased()
    let behavior = BehaviorAccount(report, context: context)
    self.behavior = behavior
    let hasHistory = behavior == nil && report.hasOneHistory
    let mayBeCluster = hasHistory && context.recording.kind != .test
    let account = mayBeCluster ? ClusterAccount(report, context: context) : nil
    assessment = Assessment(report, context: context, account: account)
    if behavior == nil { story = RunStory(report, context: context) }
    switch report.verdict {
    case .violates:
      describeViolation(in: report, diagnosis, account)
      return
    case .conforms:
      clause = behavior?.headline ?? Self.conformity(of: report, context, diagnosis)
      if let behavior {
        tone = behavior.behavior.failure == nil ? .held : .heading
      } else {
        tone = assessment.tone
      }
    case .inconclusive:
      clause = behavior?.headline ?? InconclusiveReason(report, context: context)?.clause ?? ""
      if report.suspectsViolation || report.suspicion != nil { return }
    }
    guard hasHistory else { return }
    if story == nil { cluster = account }
    alarmed = alarm(in: report, context, diagnosis)
    if story?.isUndeclaredTest != false { state = account?.state }
    finding = mainFinding(in: report, context, diagnosis)
  }

  private mutating func describeViolation(
    in report: CheckReport, _ diagnosis: Diagnosis, _ account: ClusterAccount?
  ) {
    name = behavior?.name ?? diagnosis.story.map(report.name) ?? report.distinctFindings.first?.displayName
    tone = .violated
    clause = behavior?.headline ?? story?.headline ?? ""
    if account?.endangering != nil || diagnosis.isViolationContained {
      violatedCluster = account
    } else if account?.isRecovered == true {
      recoveredCluster = account
    }
    if let alarm = violatedCluster?.alarm { alarmed = "\(clause); \(alarm)" }
  }

  /// The first line of a run that stalls, or of a cluster that is down or split; nil for any other.
  private func alarm(in report: CheckReport, _ context: ReportContext, _ diagnosis: Diagnosis) -> String? {
    let conforms = report.verdict == .conforms
    if conforms, let stall = story?.stall {
      return "\(Self.safety(of: report, context, diagnosis)), but \(stall)"
    }
    guard let alarm = cluster?.alarm else { return nil }
    if conforms { return "\(alarm); \(Self.conformity(of: report, context, diagnosis, isBrief: true))" }
    guard let reason = InconclusiveReason(report, context: context)?.briefClause else { return alarm }
    return "\(alarm); \(reason)"
  }

  /// The cluster's state, or else the run's story, the first warning, or the deviations.
  private func mainFinding(in report: CheckReport, _ context: ReportContext, _ diagnosis: Diagnosis)
    -> String?
  {
    if let sentence = cluster?.sentence { return sentence }
    if let story { return "\(story.headline)." }
    if diagnosis.statistics?.lacksErrorLines != true, let warning = diagnosis.notableWarnings.first {
      return warning.sentence(StatisticsSentences(context))
    }
    return DeviationSentences.summary(of: report).map { "The trace has \($0)." }
  }

  /// What the check found.
  package var sentence: String { finding ?? clause }

  /// The first line.
  package var verdict: String { spans.map(\.text).joined(separator: " ") }

  package var spans: [TextSpan] {
    [TextSpan(word, tone)] + name.map { TextSpan($0, .heading) }.asList
      + (opening.isEmpty ? [] : [TextSpan("– \(opening)")])
  }

  /// The sentence after the word of the state, if there is one.
  package var title: String { (cluster?.state).map { "\($0.word): \(sentence)" } ?? sentence }

  /// The chapters that a diagram tells; nil if the report is about a finding, or the run shows no leader.
  package func chapters(of group: GroupID, _ result: CheckResult) -> Chapters? {
    guard !result.report.findsViolation, behavior == nil, let chapters = result.report.chapters[group]
    else { return nil }
    let hasFinding = story?.told != nil || story?.failures.isEmpty == false
    guard !hasFinding else { return nil }
    if let warning = story?.warning, !Self.isRoutine(warning, in: chapters) { return nil }
    // In a program's own run, the faults are injected.
    if chapters.recording.isOwnRun, !result.report.recording.declaresKind { return chapters }
    let hasIncident = cluster?.current.isEmpty == false || cluster?.state == .outage
    return hasIncident ? nil : chapters
  }

  /// Whether the chapters account for a warning.
  private static func isRoutine(_ warning: ClusterWarning, in chapters: Chapters) -> Bool {
    guard warning.missingStep == nil else { return false }
    if warning.kind.category == .unstableLeader { return true }
    guard warning.kind.category == .noLeader else { return false }
    // A run may end in the middle of an election.
    let endsAfterFault = warning.kind == .leaderless && chapters.total.faults > 0
    return chapters.endsWithWorkingLeader || endsAfterFault
  }

  /// What a stalled run's first line says about safety: one word if nothing qualifies it.
  private static func safety(of report: CheckReport, _ context: ReportContext, _ diagnosis: Diagnosis)
    -> String
  {
    let brief = conformity(of: report, context, diagnosis, isBrief: true)
    let parts = CheckedParts(report, context: context)
    let isUnqualified = brief == "no safety violation" + parts.words.checked
    return isUnqualified ? "safe" + parts.safeParts : brief
  }

  /// The claim of a conforming run, with the first thing that limits it.
  ///
  /// - Parameter isBrief: whether to name only what was checked.
  private static func conformity(
    of report: CheckReport, _ context: ReportContext, _ diagnosis: Diagnosis, isBrief: Bool = false
  ) -> String {
    let open = diagnosis.leadingIncident == nil ? diagnosis.notableWarnings : diagnosis.unexplainedWarnings
    let isSuspected = open.contains { $0.kind.category == .suspectedViolation } || !report.doubts.isEmpty
    let count = report.properties.count
    let chosen = count == 1 ? "the chosen property" : "the \(count) chosen properties"
    let hasChosenProperties = report.isRestricted && count > 0
    let violation = hasChosenProperties ? "violation of \(chosen)" : "safety violation"
    let claim = isSuspected ? "no proven \(violation)" : "no \(violation)"
    if context.unfinishedCount > 0 { return "\(claim) in the part that was read" }
    if !report.allowed.isEmpty { return "\(claim) apart from what is allowed" }
    if !report.serversInParts.isEmpty { return "\(claim) where the order is known" }
    if hasChosenProperties { return claim }
    if context.tally.gaps > 0 || report.unusedEvidence.contains(where: { $0.reason == .stepsAfterGap }) {
      return "\(claim) as far as the trace's gaps allow a check"
    }
    guard count > 0 else { return "\(claim) in the replayed steps" }
    let parts = CheckedParts(report, context: context)
    guard isBrief else { return claim + parts.extent }
    return parts.isEmpty ? "no violation, but little was checked" : claim + parts.words.checked
  }
}
