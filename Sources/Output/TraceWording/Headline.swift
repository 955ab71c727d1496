package import RaftTraceChecker
package import TraceFormat

/// The opening words of a report, which are also the title of every other output.
package struct Headline {
  /// The report's first word.
  package let word: String
  /// The violated property, or "Raft"; nil if nothing is violated.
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
    let account =
      hasHistory && context.symbols.run.kind != .test ? ClusterAccount(report, context: context) : nil
    assessment = Assessment(report, context: context, account: account)
    if behavior == nil { story = RunStory(report, context: context) }
    switch report.verdict {
    case .violates:
      let violation = behavior?.violation ?? ReportedViolation.leading(in: report, diagnosis)
      name = report.keptName ?? violation?.name ?? "Raft"
      tone = .violated
      clause = behavior?.headline ?? story?.headline ?? ""
      if account?.endangering != nil { violatedCluster = account }
      if violatedCluster == nil, account?.isRecovered == true { recoveredCluster = account }
      alarmed = violatedCluster?.alarm.map { [clause] in "\(clause); \($0)" }
      return
    case .conforms:
      clause = behavior?.headline ?? Self.conformity(of: report, context, diagnosis)
      tone = behavior.map { $0.behavior.failure == nil ? .held : .heading } ?? assessment.tone
    case .inconclusive:
      clause = behavior?.headline ?? InconclusiveReason(report, context: context)?.clause ?? ""
      if report.suspectsViolation || report.suspicion != nil { return }
    }
    guard hasHistory else { return }
    if story == nil { cluster = account }
    if let alarm = cluster?.alarm {
      let safety =
        report.verdict == .conforms
        ? Self.conformity(of: report, context, diagnosis, isBrief: true)
        : InconclusiveReason(report, context: context)?.briefClause
      alarmed = ([alarm] + safety.asList).joined(separator: "; ")
    }
    if report.verdict == .conforms, let stall = story?.stall {
      alarmed = "\(Self.safety(of: report, context, diagnosis)), but \(stall)"
    }
    if story?.isUndeclaredTest != false { state = account?.state }
    let warning = diagnosis.statistics?.lacksErrorLines == true ? nil : diagnosis.notableWarnings.first
    finding =
      cluster?.sentence ?? story.map { "\($0.headline)." }
      ?? warning?.sentence(StatisticsSentences(context))
      ?? DeviationSentences.summary(of: report).map { "The trace has \($0)." }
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
    // A run may end in the middle of an election.
    let explainsOutage =
      chapters.endsWithWorkingLeader || story?.warning?.kind == .leaderless && chapters.total.faults > 0
    let routine: [WarningKind.Category] = [.unstableLeader] + (explainsOutage ? [.noLeader] : [])
    let isRoutine = story?.warning.map { $0.missingStep == nil && routine.contains($0.kind.category) } ?? true
    let hasFinding = story?.told != nil || story?.failures.isEmpty == false
    let isOwnRun = chapters.recording.isOwnRun && !result.symbols.run.declaresKind
    let hasIncident = !isOwnRun && (cluster?.current.isEmpty == false || cluster?.state == .outage)
    return isRoutine && !hasFinding && !hasIncident ? chapters : nil
  }

  /// What a stalled run's first line says about safety: one word if nothing qualifies it.
  private static func safety(of report: CheckReport, _ context: ReportContext, _ diagnosis: Diagnosis)
    -> String
  {
    let brief = conformity(of: report, context, diagnosis, isBrief: true)
    let parts = CheckedParts(report, context: context)
    let isUnqualified = brief == "no safety violation" + parts.words.checked
    return isUnqualified
      ? "safe" + parts.safeParts : brief
  }

  /// - Parameter isBrief: whether to name only what was checked.
  private static func conformity(
    of report: CheckReport, _ context: ReportContext, _ diagnosis: Diagnosis, isBrief: Bool = false
  ) -> String {
    let open = diagnosis.leadingIncident == nil ? diagnosis.notableWarnings : diagnosis.unexplainedWarnings
    let isSuspected = open.contains { $0.kind.category == .suspectedViolation } || !report.doubts.isEmpty
    let count = report.properties.count
    let chosen = count == 1 ? "the chosen property" : "the \(count) chosen properties"
    let violation = report.isRestricted && count > 0 ? "violation of \(chosen)" : "safety violation"
    let claim = isSuspected ? "no proven \(violation)" : "no \(violation)"
    if context.unfinishedCount > 0 { return "\(claim) in the part that was read" }
    if !report.allowed.isEmpty { return "\(claim) apart from what is allowed" }
    if !report.serversInParts.isEmpty { return "\(claim) where the order is known" }
    if report.isRestricted, count > 0 { return claim }
    if context.tally.gaps > 0 || report.unusedEvidence.contains(where: { $0.reason == .stepsAfterGap }) {
      return "\(claim) as far as the trace's gaps allow a check"
    }
    guard count > 0 else { return "\(claim) in the replayed steps" }
    let parts = CheckedParts(report, context: context)
    guard isBrief else { return claim + parts.extent }
    return parts.isEmpty ? "no violation, but little was checked" : claim + parts.words.checked
  }
}
