import RaftTraceChecker
import TraceFormat
import TraceWording

/// The parts that all first screens share: the verdict at the top, and what was read and what to run next at the bottom.
struct ScreenFrame {
  /// The full report, of which a screen is a summary.
  @Indirect private(set) var whole: ReportText
  let diagnosis: Diagnosis
  @Indirect private(set) var headline: Headline
  @Indirect private(set) var input: InputAccount
  let words: StatisticsSentences
  let rows: EventRows

  var report: CheckReport { whole.report }
  var context: ReportContext { whole.context }
  var sentences: Sentences { whole.sentences }
  var groups: [StatisticsReport.Group] { diagnosis.statistics?.groups ?? [] }

  init(_ whole: ReportText) {
    self.whole = whole
    diagnosis = whole.context.diagnosis(of: whole.report)
    headline = Headline(whole.report, context: whole.context)
    input = InputAccount(whole.report, context: whole.context, nameWidth: whole.options.width / 2)
    words = StatisticsSentences(whole.context)
    rows = EventRows(whole.context.symbols)
  }

  /// Whether the run is a test or a simulation, whose report leaves all but the finding to `--details`.
  var isShort: Bool {
    let run = context.recording
    guard headline.cluster == nil, headline.violatedCluster == nil else { return false }
    let isOwnTrace = !run.declaresKind && context.inputs.allSatisfy { $0.format == InputFormat.native.name }
    return run.kind == .test || run.kind == .cluster && isOwnTrace && !run.hasServerLogs
  }

  func section(_ write: (inout TextPage) -> Void) -> TextPage { TextPage(width: whole.options.width, write) }

  /// A section that is laid out again only when a limit that it reads has changed.
  func section(_ name: SectionCache.Section, _ limits: ScreenLimits, _ write: (inout TextPage) -> Void)
    -> TextPage
  {
    limits.cached(name) { section(write) }
  }

  /// The most detailed page that fits the height; quoted lines get half a screen more.
  func fitted(_ sections: (ScreenLimits) -> [TextPage]) -> TextPage {
    let height = whole.options.heightMaximum
    // The print to add takes the room of the leaders, but not that of a finding.
    let yieldsToPrint = headline.story == nil && input.printAdvice != nil
    let hasQuotations = !context.quotations.isEmpty && !yieldsToPrint
    let extra = hasQuotations ? min(height / 2, .max - max(height, 0)) : 0
    return ScreenLimits.page(
      height: height + extra, width: whole.options.width,
      stages: isShort ? ScreenBudget.shortStages : ScreenBudget.stages, sections: sections)
  }

  /// The first line.
  var heading: TextPage { section { $0.flow(headline.spans, hanging: 4) } }

  /// The first line, the input's own verdict, and why there is no better one.
  var verdict: TextPage {
    section { page in
      page.append(heading)
      writeStatedVerdict(to: &page)
      if let reason = input.indecision, report.suspicion == nil { page.paragraph(reason, indent: 2) }
    }
  }

  func writeStatedVerdict(to page: inout TextPage) {
    guard let stated = input.statedVerdict else { return }
    page.flow([.location(stated.place), TextSpan(stated.text)], indent: 2, hanging: 4)
  }

  /// What fails the command, what was and was not read, and the next command.
  ///
  /// - Parameter request: returns the command that collects more input, which takes the place of the next one.
  func ending(_ limits: ScreenLimits, request: () -> (text: String, command: String)? = { nil }) -> TextPage {
    limits.cached(.ending) { newEnding(limits, request: request()) }
  }

  private func newEnding(_ limits: ScreenLimits, request: (text: String, command: String)?) -> TextPage {
    section { page in
      if let failure = input.failure { page.paragraph(failure, .violated, hanging: 2) }
      let decision = whole.decision
      let qualifications =
        isShort ? input.shortQualifications : input.qualifications
      for caveat in qualifications + input.caveats(atMost: limits.remarks) {
        page.paragraph(caveat, .undecided, hanging: 2)
      }
      if let period = input.period, diagnosis.story == nil { page.paragraph(period, .faint) }
      let coverage = isShort ? input.shortCoverage : input.coverage
      page.paragraph((coverage.asList + input.age.asList).joined(separator: " "), .faint)
      if let decision {
        page.paragraph(decision.text, .heading)
        return page.command(decision.command, after: "  ")
      }
      // An operator cannot change what a released program logs.
      let lacksFacts = report.verdict == .inconclusive && report.reservation == nil && report.suspicion == nil
      if lacksFacts, !context.isFromLogs, !report.isGuess,
        let wish = LoggingWish.all(in: report.properties).first
      {
        page.paragraph(InputAccount.wish(toLog: wish.fact), maximum: 2)
      }
      if let advice = input.printAdvice {
        page.blank()
        return whole.write(advice, to: &page)
      }
      if let request, whole.commandAfterGuess == nil, !context.hasOnlyEmptyJournals {
        page.paragraph(request.text, .heading)
        return page.line([LineFiller.margin(2), TextSpan(request.command)])
      }
      let listsUnits = ShellCommand(["journalctl", "--field", "_SYSTEMD_UNIT"])
      let command = context.hasOnlyEmptyJournals ? listsUnits : whole.commandAfterGuess ?? nextCommand
      // A recorder names a trace after its test, and that name may be wider than the page.
      let isOneTrace = context.inputs.count { $0.format == InputFormat.native.name } == 1
      let isTooWide = "Next: \(command.line)".count > whole.options.width
      if isShort || isOneTrace && isTooWide { return page.command(command, after: "Next: ") }
      page.next { width in
        let wrapped = command.lines(width: width, fileMaximum: whole.options.fileMaximum)
        let fits = wrapped.count == 1 || limits.wrapsCommand && wrapped.count == 2
        let tree = isDrawable || report.verdict != .violates ? [] : whole.treeOfEntries(width: width)
        return (fits ? wrapped : command.lines(width: width, fileMaximum: 0))
          + tree
      }
    }
  }

  /// More events than this are easier to understand after minimization.
  static let drawableEvents = 40

  private var isDrawable: Bool { context.isFromLogs || report.events <= Self.drawableEvents }

  private var nextCommand: ShellCommand {
    func run(_ words: String...) -> ShellCommand? {
      context.inputs.isEmpty ? nil : whole.onInput(words).first
    }
    if case .separateRuns? = report.reservation, run() != nil {
      return ShellCommand(
        ["raft-trace", "check", "--each"], options: context.readingOptions, files: context.inputs.map(\.file))
    }
    let isNative = context.inputs.allSatisfy { $0.format == InputFormat.native.name }
    if case .unusedPromise? = report.reservation, !isNative { return .explain(StatePrint.topic) }
    guard report.verdict != .violates else {
      return (isDrawable ? whole.treeOfEntries.first ?? run("view") : run("minimize", "-o", "small.ndjson"))
        ?? .explain(report.distinctFindings.first?.checkName ?? ConformanceDescription.name)
    }
    let warning =
      (headline.story?.warning ?? headline.cluster?.warnings.first)?.kind.name
      ?? report.deviations.first?.rule.name
    if let warning, headline.cluster == nil { return .explain(warning) }
    let topic = headline.cluster?.current.first?.cause?.name ?? warning
    return
      (report.verdict == .inconclusive && headline.cluster != nil ? run("check", "--details") : run("view"))
      ?? ShellCommand(["raft-trace", "explain"] + topic.asList)
  }
}
