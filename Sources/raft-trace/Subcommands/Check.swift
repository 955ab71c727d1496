import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Checks traces and prints a report.
struct Check: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Check traces against Raft and report what is violated, with witnesses.",
    discussion: """
      Two layers judge a trace. The facts: properties of the whole cluster that the lines alone refute. Conformance: each \
      line is replayed against the rules of Raft's Figure 2, and the first that no step explains is reported.
      """)

  enum Output: String, CaseIterable, ExpressibleByArgument {
    case text
    case json
    case markdown
    case junit
    case sarif
  }

  @OptionGroup var input: InputOptions

  @Option(
    help: """
      text; one JSON document (Documentation/report.schema.json); Markdown with a sequence diagram, to paste into an \
      issue; JUnit XML or SARIF for CI.
      """)
  var output: Output = .text

  @OptionGroup var judgement: JudgementOptions

  @Flag(
    help:
      "Print every violation with its lines, every property and every file, not only what fits on a screen.")
  var details = false

  @Flag(help: "Exit with status 2 when any property was not observable, or the replay decided nothing.")
  var strict = false

  @OptionGroup var colour: ColourOptions

  func run() throws {
    let symbols = TraceSymbols()
    // A picture needs the lines once more, now that the witnesses are known.
    let rereadable = output == .markdown ? try RereadableFiles(input.distinctFiles) : nil
    var trace = try rereadable.map { try input.open($0, symbols: symbols) } ?? input.open(symbols: symbols)
    let whole = try input.check(&trace, symbols: symbols, layers: judgement.layers())
    Console.say(errorsOf: trace, continued: input.keepGoing)

    let report = try judgement.chosen(of: whole)
    var context = ReportContext(symbols: symbols, files: trace.files)
    context.readingOptions = input.readingOptions
    switch output {
    case .text:
      var options = colour.textOptions
      options.isDetailed = details
      try Console.write(ReportText(report, context: context, options: options).text)
    case .json: try Console.write(ReportJSON(report, context: context).text)
    case .markdown:
      let diagram = try rereadable.flatMap { try self.diagram(of: report, $0, symbols) }
      try Console.write(ReportMarkdown(report, context: context, diagram: diagram).text)
    case .junit: try Console.write(ReportJUnit(report, context: context).text)
    case .sarif:
      let version = RaftTrace.configuration.version
      try Console.write(ReportSARIF(report, context: context, version: version).text)
    }
    throw ExitStatus(report, hasBadInput: !trace.wasReadToEnd, isStrict: strict).code
  }

  /// What happened around the violation, small enough to be read beside the report; nil where nothing is violated.
  private func diagram(
    of report: CheckReport, _ files: RereadableFiles, _ symbols: TraceSymbols
  ) throws -> SequenceDiagram? {
    guard report.verdict == .violates else { return nil }
    let selection = try input.select(
      EventSelector(
        for: .sequenceDiagram, maximum: Self.diagramMaximum, refutations: report.ownRefutations,
        violations: report.violations), files, symbols)
    return SequenceDiagram(selection, symbols: symbols)
  }

  /// More events than this are drawn by `render`.
  private static let diagramMaximum = 30
}

extension InputOptions {
  /// Reads the input to its end and checks it by these layers.
  func check(
    _ trace: inout TraceInput, symbols: TraceSymbols, layers: Set<CheckLayer>
  ) throws -> CheckReport {
    var checker = TraceChecker(symbols: symbols, layers: layers)
    var events: [TraceEvent] = []
    while let batch = trace.read(into: &events) {
      let dialect = try dialect(trace.dialect(of: batch.file))
      for event in events { checker.consider(event, dialect: dialect, input: batch.file) }
      if batch.endsInGap { checker.noteGap(dialect: dialect, input: batch.file) }
      events.removeAll(keepingCapacity: true)
    }
    var report = checker.finish()
    if trace.files.contains(where: { !$0.tally.assumedStarts.isEmpty }) {
      for name in [PropertyName.termMonotonic, .commitMonotonic] {
        report.leaveOpen(name, forWantOf: "whether a server that counts anew has restarted")
      }
    }
    return report
  }
}

extension ReportContext {
  init(symbols: TraceSymbols, files: [TraceInput.File]) {
    self.init(
      symbols: symbols,
      inputs: files.map {
        Input(
          file: $0.name, format: $0.format.name, tally: $0.tally, wasReadToEnd: $0.wasReadToEnd)
      })
  }
}

extension TraceInput {
  /// Whether every file was read to its end, or behind every bad line.
  var wasReadToEnd: Bool { refusals.isEmpty && files.allSatisfy(\.wasReadToEnd) }
}

extension Console {
  /// Says which files and which lines could not be read.
  static func say(errorsOf trace: TraceInput, continued: Bool) {
    for refusal in trace.refusals { say("raft-trace: \(refusal); the other files are read") }
    for file in trace.files { say(errorsOf: file, continued: continued) }
  }

  private static func say(errorsOf file: TraceInput.File, continued: Bool) {
    for error in file.errors { say("raft-trace: \(error)") }
    let more = file.errorCount - file.errors.count
    if more > 0 {
      say(
        "raft-trace: \(ReadingError.escape(file.name)): and \(more) more lines that cannot be read")
    }
    if !file.wasReadToEnd, !continued, file.errors.allSatisfy(\.linesBehindAreReadable) {
      say("raft-trace: what comes before that line was read; --keep-going reads on behind it")
    }
  }
}
