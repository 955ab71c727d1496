import ArgumentParser
public import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Reduces a violating trace to the smallest one found that shows the same violation.
struct Minimize: Subcommand {
  static let configuration = CommandConfiguration(
    commandName: "minimize",
    abstract: "Reduce a trace to a small one that shows the same violation.",
    discussion: """
      Examples:
        raft-trace minimize -o small.ndjson trace.ndjson
        raft-trace minimize --output-format logs -o excerpts/ n1.log n2.log n3.log
        raft-trace minimize --spec MC.tla --output-format tlc -o small.out MC.out
        raft-trace minimize --only OneVotePerTerm -o small.ndjson logs/

      Of a recorder's traces, it takes the worst. With --spec, TLC computes a shorter behavior of that specification. If another trace is detailed enough, \
      minimize reruns it in the Raft model with fewer steps and writes the new run. \
      Otherwise it keeps the wrong step, the first damage, and the steps that support them. The whole trace is held in \
      memory. Ctrl-C stops the search and writes the smallest trace found so far. See Documentation/Minimizing.md.

      --spec needs Java 11 or later with jdk.compiler, as in default-jre-headless. It finds Java through JAVA_HOME or \
      PATH, and JAVA_TOOL_OPTIONS passes -Xmx. It finds tla2tools.jar, such as release 1.7.4, through --tla2tools, \
      TLA2TOOLS, CLASSPATH, the module's folder, or VS Code's TLA+ extension. The configuration is --config, the .cfg \
      file named after the module, or a CONFIG section in the .tla file. Further modules are found in the module's \
      folder, through TLA_LIBRARY, -DTLA-Library in JAVA_TOOL_OPTIONS or .vscode/settings.json, or CLASSPATH, or in \
      CommunityModules*.jar beside the module or the jar.

      Exit status: 0 if a result was written, 2 if --approach rerun cannot reproduce the violation, 3 if the trace has \
      no violation or not the requested one.
      """)

  static let commonOptions = [
    "--output", "--output-format", "--spec", "--only", "--max-seconds", "--json", "--mapping", "--redact",
  ]
  static let outputFormats = ResultFormat.allValueStrings

  @OptionGroup(title: "Input") var input: InputOptions

  @OptionGroup(title: "Specification") var specification: SpecificationOptions

  @Option(
    name: .customLong("only"),
    help: ArgumentHelp(
      "The violation to preserve. Name a property, Conformance, or a rule. (default: the first wrong step and the first damage)",
      valueName: "name"), completion: .names(CheckName.all + Rule.allCases.map(\.name)))
  var property: String?

  @Option(
    name: [.customShort("o"), .customLong("output")],
    help: ArgumentHelp(
      "The file to write, or - for standard output. With --output-format logs it may be a directory, written as dir/. With -, the result goes to standard output and the report to standard error.",
      valueName: "file"), completion: .file())
  var counterexample = "-"

  @Option(
    name: .customLong("output-format"),
    help: ArgumentHelp(
      "A format of convert, logs for excerpts, or tlc.", valueName: "format"))
  var to: ResultFormat = .trace(.native)

  @Option(
    help:
      "How to minimize. rerun executes a shorter run in the model. evidence keeps a subset of the original lines, and is implied by --output-format logs. automatic uses rerun if possible."
  )
  var approach = Minimizer.Approach.automatic

  @Option(
    help: ArgumentHelp(
      "Time limit. When it expires, the smallest trace found so far is written.", valueName: "seconds"))
  var maxSeconds = 60

  @Option(
    help: ArgumentHelp(
      "Maximum number of candidate traces to try. Unlike --max-seconds, this limit does not depend on the speed of the machine.",
      valueName: "count"))
  var maxCandidates: Int?

  @Flag(help: "Print the report as JSON. Its schema is Documentation/minimization.schema.json.")
  var json = false

  @OptionGroup var colour: ColourOptions

  @OptionGroup var allowance: AllowanceOptions

  @OptionGroup var overwrite: OverwriteOptions

  func validate() throws {
    try require("--max-seconds", maxSeconds, in: 0...1_000_000, unit: "seconds")
    if let maxCandidates, maxCandidates < 0 { throw ValidationError("--max-candidates must be at least 0.") }
    if counterexample.hasSuffix("/"), !writesLogs {
      throw ValidationError(
        "'\(counterexample)' is a directory. Only --output-format logs can write to a directory.")
    }
    if specification.spec == nil, to == .tlc {
      throw ValidationError("--output-format tlc needs --spec, because only TLC can compute whole states.")
    }
    if specification.spec != nil, to != .tlc, to != .trace(.native) {
      throw ValidationError(
        "--spec writes the format tlc or native, because the others lack the specification's own variables.")
    }
    if specification.spec != nil, property != nil || approach == .evidence {
      throw ValidationError(
        "--spec keeps the failure that TLC reported in a new behavior, so --only and --approach evidence do not apply."
      )
    }
    if writesLogs, approach == .rerun {
      throw ValidationError(
        "--output-format logs cannot be combined with --approach rerun, which keeps no original lines.")
    }
  }

  func run() throws {
    allowance.warnOfIdleNames()
    if let path = specification.spec { return try shorten(specification: path) }
    let input = try input.resolved(output: overwrite.output(counterexample)) {
      try $0.worst(allowing: allowance.names)
    }
    // Reject protected output paths before the search starts.
    for path in possibleOutputs(of: input) { try input.protected.requireUnprotected(path) }
    let files = writesLogs ? try RereadableFiles(input.files.paths) : nil
    let symbols = TraceSymbols()
    symbols.payloadTexts.isBounded = false
    var source = try input.open(files, symbols: symbols)
    let pipes = source.holdGuessedPipes()
    defer { withExtendedLifetime(pipes) {} }
    let (trace, whole) = try read(&source, input, symbols)
    try LineOptions.reject(unmatched: source.unmatchedPatterns)
    let wanted = try target(
      in: whole, preferring: Counterexample(trace, report: whole, symbols: symbols)?.target,
      context: ReportContext(
        symbols: symbols, inputs: source.files.map(ReportContext.Input.init), recording: whole.recording),
      wasReadToEnd: source.wasReadToEnd)

    // A new run would state as facts what the lines only seem to say.
    let isGuess = whole.guess != nil
    if isGuess, approach == .rerun {
      throw Console.fail(
        "guessed lines cannot be rerun; use --approach evidence to keep original lines", .undecided)
    }
    var minimizer = Minimizer(trace, symbols: symbols, target: wanted, report: whole)
    minimizer.approach = writesLogs || isGuess ? .evidence : approach
    minimizer.keepsDamage = property == nil
    minimizer.writesSummaries = to == .trace(.native)
    let work = MinimizationBudget(seconds: maxSeconds, candidates: maxCandidates)
    guard let minimization = work.run({ minimizer.run(progress: $0) }) else {
      throw Console.fail(
        "a rerun in the model cannot reproduce the violation with the same faults as the trace; use --approach evidence to keep original lines",
        .undecided)
    }
    if minimizer.approach == .automatic, work.ending == .finished, minimization.counterexample != nil,
      case .evidence = minimization.method
    {
      Console.say(
        "raft-trace: no shorter run was found; a rerun needs steps like those of raft.tla, with messages, counted votes and matchIndex"
      )
    }
    let seconds = work.elapsed
    let target = minimization.target

    let result = ResultTrace(minimization, symbols: symbols)
    let name = traceFile ?? ResultTrace.nameWithoutFile
    var (report, context) = try result.check(as: name)
    guard minimization.isConfirmed(by: report) else {
      throw Console.fail(
        "the result does not show \(target.displayName) in the same way when it is read back, so nothing was written; this is a bug in raft-trace, please report it",
        .internalError)
    }
    let excerpts = try files.map { try self.excerpts(of: minimization, symbols, $0, input) }
    if Redaction.isActive {
      Redaction.apply(to: symbols)
      (report, context) = try result.check(as: Redaction.path(name))
    }
    let keptLines = minimization.result.lines.map(\.event.position)
    context.quotations = GuessedLines(of: source.files, symbols).quotations(of: keptLines)
    if let excerpts {
      try write(excerpts, of: minimization.target, input)
    } else if case .trace(let format) = to {
      try OutputFile.write(
        [(counterexample, Redaction.report(try result.bytes(format)))], protecting: input.protected)
    }
    var summary = MinimizationSummary(
      minimization, symbols: symbols, report: report, context: context, ending: work.ending, seconds: seconds)
    summary.printedStates = source.files.lazy.compactMap(\.tally.printedStates).first
    // The story of a cluster's logs has their times and their order, which a list of all lines would lose.
    if case .evidence = minimization.method, minimization.counterexample == nil,
      !context.recording.hasServerLogs
    {
      summary.writtenExcerpt = try result.read(as: Redaction.path(name), symbols: context.symbols)
    }
    try writeReport(summary)
  }

  private func possibleOutputs(of input: CommandInput) -> [String] {
    guard counterexample.hasSuffix("/") else { return [counterexample] }
    return input.files.paths.map { counterexample + LineExcerpts.baseName(Redaction.path($0)) }
  }

  private var writesLogs: Bool { to == .logs }

  /// The output file, if it holds the result as a trace that `check` can read.
  var traceFile: String? {
    counterexample != "-" && to.isReadable ? counterexample : nil
  }

  /// Reads the trace into memory and checks it.
  private func read(
    _ source: inout TraceInput, _ input: CommandInput, _ symbols: TraceSymbols
  ) throws -> (trace: RecordedTrace, report: CheckReport) {
    var (trace, prefix) = RecordedTrace.read(&source)
    trace.acceptance.allowedNames = allowance.names
    prefix?.acceptance = trace.acceptance
    if writesLogs, let file = source.files.first(where: { !$0.isQuotable }) {
      throw Console.fail(
        "--redact can write excerpts only of server logs, but \(ReadingError.escape(file.name)) is a trace or a history; omit --output-format logs",
        .usage)
    }
    Redaction.apply(to: symbols)
    symbols.showOriginals()
    Console.say(errorsOf: source, continued: input.options.skipsBadLines)
    var report = trace.check(symbols: symbols)
    // `check` replays a complete trace up to an unreadable line, so a violation may show in that prefix only.
    if !report.findsViolation, let prefix, case let early = prefix.check(symbols: symbols),
      early.findsViolation
    {
      trace = prefix
      report = early
    }
    trace.isMinimized = source.files.indices.allSatisfy {
      source.producer(of: $0)?.hasPrefix(ResultTrace.producer) == true
    }
    return (trace, report)
  }

  private func excerpts(
    of minimization: Minimization, _ symbols: TraceSymbols, _ files: RereadableFiles, _ input: CommandInput
  ) throws -> LineExcerpts {
    var excerpts = try LineExcerpts(of: minimization.result, symbols: symbols, files: files)
    _ = excerpts.complete { Self.show(minimization.target, $0, input) }
    return excerpts
  }

  private static func show(
    _ target: ViolationTarget, _ excerpts: [LineExcerpts.Excerpt], _ input: CommandInput
  ) -> Bool {
    // A few lines may not be enough to detect the format.
    let sources = excerpts.map { ByteSource(bytes: $0.bytes, name: $0.file) }
    let result = try? TraceChecker.check(sources: sources, options: CheckOptions(reading: input.options))
    return result.map { target.isShown(by: $0.report) } ?? false
  }

  private func write(_ original: LineExcerpts, of target: ViolationTarget, _ input: CommandInput) throws {
    let excerpts = original.quoted
    if !Self.show(target, original.excerpts, input) {
      Console.say(
        "raft-trace: the excerpts lack context that other lines provide; check the whole files to see the violation again"
      )
    } else if !Self.show(target, excerpts.excerpts, input) {
      if !Redaction.isActive, let place = original.firstDifference(from: excerpts) {
        throw Console.fail(
          "\(place): nothing was written, because the violation depends on text that is masked as a secret; omit --output-format logs to write a trace that shows the violation without it",
          .undecided)
      }
      Console.say(
        "raft-trace: a check of the excerpts does not show the violation, because it depends on text that was replaced; omit --output-format logs to write a trace that shows it"
      )
    }
    guard counterexample.hasSuffix("/") else {
      return try OutputFile.write([(counterexample, excerpts.joined)], protecting: input.protected)
    }
    do { try Platform.makeFolder(counterexample) } catch { throw OutputError(error, path: counterexample) }
    try OutputFile.write(excerpts.files(in: counterexample), protecting: input.protected)
  }

  /// The standard stream that the trace does not use.
  var reportStream: CInt { counterexample == "-" ? Platform.standardError : Platform.standardOutput }

  private func writeReport(_ summary: MinimizationSummary) throws {
    let text =
      json
      ? MinimizationJSON(summary).text
      : MinimizationText(summary, file: traceFile, options: colour.textOptions(on: reportStream)).text
    try Console.write(text, to: reportStream)
  }
}

extension Minimizer.Approach: ExpressibleByArgument {}
