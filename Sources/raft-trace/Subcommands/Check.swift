import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Checks traces and prints a report.
struct Check: Subcommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: "Check logs or traces, and report what happened and why.",
    discussion: """
      Examples:
        raft-trace check traces/
        raft-trace check n1.log n2.log n3.log
        raft-trace check --fail-on step traces/ run.log
        raft-trace check --every-step run.log
        raft-trace check --since 1h logs/
        raft-trace check --since 07:00 --until 07:05 logs/
        raft-trace check --fail-on warning --output-format junit trace.ndjson
        raft-trace check --fail-on degraded logs/
        raft-trace check --each runs/*
        raft-trace check --follow logs/

      To check your own Raft, add the file that 'raft-trace recorder' prints. Each of its traces is checked as a run of \
      its own, and the worst is shown first. Add the tester's output to have each failure quoted with its trace. \
      Without a recorder, add the print that 'raft-trace explain printing' shows, and pass --every-step.

      A violation is reported with its cause and the lines that prove it. Without one, the report shows the state \
      at the end, the cause of the worst incident and what to do about it. Safety is always checked on the whole input.

      Exit status: 0 no violation, 1 violation (or what --fail-on names), 2 inconclusive (too little could be \
      checked, or a step is only probably wrong), 65 malformed input, 66 missing input.
      """)

  static let commonOptions = [
    "--every-step", "--details", "--fail-on", "--each", "--field", "--trust-guess",
    "--since", "--until", "--why", "--follow", "--output-format", "--redact",
  ]
  static let optionHeadings = [
    "--every-step": "For your own Raft (add 'raft-trace recorder', or else see 'explain printing'):",
    "--since": "For a cluster's logs, and for sharing a report:",
  ]
  static let outputFormats = Output.allValueStrings

  enum Output: String, ReportFormat {
    case text
    case json
    case markdown
    case junit
    case sarif
  }

  @OptionGroup(title: "Input") var input: InputOptions

  /// The options for several clusters and for a running one.
  struct Mode: ParsableArguments {
    @Flag(
      help:
        "Check each argument as a cluster of its own. The report is one table, worst first, or one document for all, or one line of JSON per cluster. The exit status is that of the worst cluster."
    )
    var each = false

    @Option(
      help: ArgumentHelp(
        "With --each or a recorder's traces, the most runs to check at a time. (default: one per processor)",
        valueName: "count")
    )
    var jobs: Int?

    @Flag(
      help:
        "Keep reading, and print findings as they appear. Files may grow and be rotated. Ctrl-C or the end of all pipes prints the summary."
    )
    var follow = false

    func validate() throws {
      if each, follow { throw ValidationError("--each and --follow cannot be combined.") }
      guard let jobs else { return }
      if follow { throw Check.misplacedJobs }
      guard jobs >= 1 else { throw ValidationError("--jobs must be at least 1.") }
    }
  }

  @OptionGroup(title: "Checks") var judgement: JudgementOptions

  @OptionGroup(title: "Period") var window: WindowOptions

  @OptionGroup(title: "Exit status") var failure: FailureOptions

  @OptionGroup(title: "Many or live clusters") var mode: Mode

  @Flag(
    help: "Print everything instead of one screen. This lists every violation, warning, property and file.")
  var details = false

  @Flag(help: "Show how the result follows from the lines.")
  var why = false

  @OptionGroup var report: ReportFormatOptions<Output>

  @OptionGroup var colour: ColourOptions

  var output: Output { report.format }

  func validate() throws {
    if mode.follow, output != .text, output != .json {
      throw ValidationError("--follow writes text or json, not \(output.rawValue).")
    }
    if why, output != .text { throw Self.misplacedWhy }
  }

  static var misplacedWhy: ValidationError {
    ValidationError(
      "--why explains the text report of one cluster. The JSON report has the same under claims.")
  }

  static var misplacedJobs: ValidationError {
    ValidationError("--jobs applies only to --each and to a recorder's traces.")
  }

  var policy: ExitPolicy {
    ExitPolicy(
      isStrict: failure.strict, failingWarnings: failure.failingWarnings, failingState: failure.failingState)
  }

  var textOptions: TextOptions {
    var options = colour.textOptions(isDetailed: details)
    options.showsDerivations = why
    return options
  }

  private var statistics: StatisticsOptions {
    var options = window.statistics
    options.includesTimeline = output == .markdown
    options.describesQuietGroups = output != .text || details || why || mode.follow
    return options
  }

  /// Whether the output or the exit status needs the history of a test or a model, which its first screen does not show.
  private var describesOwnRuns: Bool {
    let showsHistory = output != .text || details || why || mode.follow
    let hasPeriod = window.since != nil || window.until != nil
    let failsOnSymptom = !failure.failingWarnings.isDisjoint(with: WarningKind.all.map(\.name))
    return showsHistory || hasPeriod || failsOnSymptom
  }

  func checkOptions(reading: ReadingOptions) throws -> CheckOptions {
    var options = try CheckOptions(reading: reading, layers: judgement.layers)
    options.properties = try judgement.properties
    options.statistics = statistics
    options.describesOwnRuns = describesOwnRuns
    options.allowed = failure.allowance.names
    return options
  }

  /// Makes the context of a report on some paths; it can be called on any thread.
  var context: @Sendable (CheckResult, _ paths: [String]) -> ReportContext {
    let readingOptions = input.readingOptions
    let policy = policy
    let showsAge = failure.failingState != nil || mode.follow
    return { result, paths in
      var context = ReportContext(result)
      context.readingOptions = readingOptions
      context.isStrict = policy.isStrict
      if !Redaction.isActive { context.arguments = paths }
      context.failingWarnings = policy.failingWarnings
      context.failingState = policy.failingState
      if showsAge { context.now = WallTime(nanoseconds: Duration.seconds(Platform.seconds).nanoseconds) }
      return context
    }
  }

  func run() throws {
    failure.allowance.warnOfIdleNames(failing: failure.selectedWarnings)
    if mode.follow {
      var following = try FollowingCheck(self)
      return try following.run()
    }
    let list = try RunList(showingProgress: input.files, options: input.reading(), each: mode.each)
    if mode.each || list.runs.count > 1 { return try check(each: list) }
    if mode.jobs != nil, !list.isSuite { throw Self.misplacedJobs }
    Console.say(besides: list)
    try check(CommandInput(list.runs[0], of: list, mappings: input.mapping), as: list.runs[0])
  }

  private func check(_ files: CommandInput, as run: TestedRun) throws {
    // The Markdown report has a diagram, which needs a second pass once the violation is known.
    let rereadable = output == .markdown ? try RereadableFiles(files.files.paths) : nil
    let result = try files.check(
      rereadable, layers: judgement.layers, properties: judgement.properties, statistics: statistics,
      allowed: failure.allowance.names, describesOwnRuns: describesOwnRuns)
    try window.requireApplied(by: result.diagnosis.statistics)
    let report = result.report
    let context = context(result, run.paths)
    switch output {
    case .text: try Console.write(ReportText(report, context: context, options: textOptions).text)
    case .json: try Console.write(ReportJSON(report, context: context).text)
    case .markdown:
      let diagram = try rereadable.flatMap { try self.diagram(of: result, files, $0) }
      try Console.write(ReportMarkdown(report, context: context, diagram: diagram).text)
    case .junit: try Console.write(ReportJUnit(report, context: context).text)
    case .sarif:
      let version = RaftTrace.configuration.version
      try Console.write(ReportSARIF(report, context: context, version: version).text)
    }
    throw policy.status(of: result).code
  }

  /// The events that explain the violation; nil if nothing is violated.
  private func diagram(
    of result: CheckResult, _ input: CommandInput, _ files: RereadableFiles
  ) throws -> SequenceDiagram? {
    guard result.report.findsViolation else { return nil }
    let selection = try input.select(StorySelector(for: .sequenceDiagram, of: result), files, result.symbols)
    return SequenceDiagram(selection, symbols: result.symbols)
  }
}
