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
    let files = try input.resolved()
    // A diagram needs the events once more, when the witnesses are known.
    let rereadable = output == .markdown ? try RereadableFiles(files.files.paths) : nil
    let result = try files.check(
      rereadable, layers: judgement.layers(), properties: judgement.chosenProperties())
    let report = result.report
    var context = ReportContext(result)
    context.readingOptions = input.readingOptions
    switch output {
    case .text:
      var options = colour.textOptions
      options.isDetailed = details
      try Console.write(ReportText(report, context: context, options: options).text)
    case .json: try Console.write(ReportJSON(report, context: context).text)
    case .markdown:
      let diagram = try rereadable.flatMap { try self.diagram(of: result, files, $0) }
      try Console.write(ReportMarkdown(report, context: context, diagram: diagram).text)
    case .junit: try Console.write(ReportJUnit(report, context: context).text)
    case .sarif:
      let version = RaftTrace.configuration.version
      try Console.write(ReportSARIF(report, context: context, version: version).text)
    }
    throw ExitStatus(report, hasBadInput: !result.wasReadToEnd, isStrict: strict).code
  }

  /// What happened around the violation, small enough to be read beside the report; nil where nothing is violated.
  private func diagram(
    of result: CheckResult, _ input: CommandInput, _ files: RereadableFiles
  ) throws -> SequenceDiagram? {
    let (report, symbols) = (result.report, result.symbols)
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
