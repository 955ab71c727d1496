import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Compares two traces: where they first differ and what differs there.
struct Diff: Subcommand {
  static let configuration = CommandConfiguration(
    commandName: "diff",
    abstract: "Compare two traces and show where each server first differs.",
    discussion: """
      Examples:
        raft-trace diff good.ndjson bad.ndjson
        raft-trace diff run1/ run2/
        raft-trace diff a1.log a2.log --with b1.log b2.log
        raft-trace diff good.ndjson bad.ndjson -o diff.html

      The first trace is called A and the second B. A directory is one trace, with one log per server. Servers are \
      compared by their steps, not by timestamps. A field that only one trace records is not a difference. See \
      Documentation/Diagrams.md.

      Exit status: 0 if the traces are the same, 1 if they differ, 2 if there is nothing to compare. \
      'raft-trace --help' lists the statuses for errors.
      """)

  static let commonOptions = [
    "--with", "--output", "--details", "--json", "--ignore", "--rename", "--mapping",
  ]

  enum Kinds: String, CaseIterable, ExpressibleByArgument {
    case auto
    case all
    case shared
  }

  enum Payloads: String, CaseIterable, ExpressibleByArgument {
    case auto
    case always
    case never
  }

  /// The two traces, and how they are read.
  struct Input: ParsableArguments {
    @Argument(
      help:
        "Traces A and B, each a file or a directory. If --with is given, the files of A. Standard input stands in for a trace that is not named.",
      completion: .file())
    var files: [String] = []

    @Option(
      name: .customLong("with"), parsing: .upToNextOption,
      help: ArgumentHelp("The files of B, if a trace has several.", valueName: "file"), completion: .file())
    var withFiles: [String] = []

    @Option(help: InputOptions.formatHelp("The format of both traces."), completion: InputOptions.formatNames)
    var inputFormat: String?

    @Option(help: InputOptions.formatHelp("The format of A."), completion: InputOptions.formatNames)
    var inputFormatA: String?

    @Option(help: InputOptions.formatHelp("The format of B."), completion: InputOptions.formatNames)
    var inputFormatB: String?

    @Option(help: InputOptions.mappingHelp, completion: .file())
    var mapping: [String] = []

    @Flag(help: InputOptions.keepGoingHelp)
    var keepGoing = false

    @OptionGroup var redaction: RedactionOptions

    /// The files of both sides.
    func sides() throws -> Sides<[String]> {
      var files = withFiles.isEmpty ? files : try StandardInput.orFiles(files)
      if withFiles.isEmpty, files.count == 1, StandardInput.isRedirected { files.append("-") }
      guard files != ["-", "-"], !files.contains("-") || !withFiles.contains("-") else {
        throw ValidationError("Only one trace can be read from standard input.")
      }
      guard withFiles.isEmpty else { return Sides(a: files, b: withFiles) }
      guard files.count == 2 else {
        throw ValidationError(
          "Expected 2 traces, but got \(files.count). If a trace has several files, put the files of A before --with and the files of B after it."
        )
      }
      return Sides(a: [files[0]], b: [files[1]])
    }

    func side(_ paths: [String], format: String?, _ table: FormatTable) throws -> CommandInput {
      let format = try (format ?? inputFormat).map { try InputOptions.format($0, in: table) }
      return try CommandInput(
        paths, options: ReadingOptions(table: table, format: format, skipsBadLines: keepGoing),
        mappings: mapping)
    }
  }

  @OptionGroup(title: "Input") var input: Input

  @Option(
    help: ArgumentHelp(
      "Ignore this event or field. Documentation/TraceFormat.md has the names. May be repeated.",
      valueName: "name"), completion: .names(ignorableNames))
  var ignore: [String] = []

  @Option(
    help: ArgumentHelp(
      "Compare server a of A with server b of B. May be repeated.", valueName: "a=b"))
  var rename: [String] = []

  @Option(
    help:
      "Which kinds of events to compare. all counts a kind that only one trace records as a difference, unless the other has only states and these show its results. shared ignores such kinds. auto means shared if the formats differ or one trace has only the states to which the other's actions lead, and all otherwise."
  )
  var kinds: Kinds = .auto

  @Option(
    help:
      "Whether to compare payloads. auto compares them if the traces have the same format and enough payloads in common."
  )
  var payloads: Payloads = .auto

  @Flag(help: "Print the report as JSON. Its schema is Documentation/comparison.schema.json.")
  var json = false

  @Option(
    name: [.customShort("o"), .customLong("output")],
    help: ArgumentHelp(
      "Also show both side by side in this .html file. It opens at their first difference.",
      valueName: "file"),
    completion: .file())
  var page: String?

  @Flag(help: "Print everything instead of one screen. This lists every server and its differences.")
  var details = false

  @OptionGroup var colour: ColourOptions

  @OptionGroup var overwrite: OverwriteOptions

  func validate() throws {
    guard let page, !View.isPageName(page) else { return }
    throw ValidationError(
      "-o needs the name of an HTML file (.html or .htm). --json prints the report as JSON.")
  }

  func run() throws {
    let paths = try input.sides()
    input.redaction.begin(inputs: paths.a + paths.b)
    let table = try InputOptions.formatTable(mappings: input.mapping)
    let inputs = Sides(
      a: try input.side(paths.a, format: input.inputFormatA, table),
      b: try input.side(paths.b, format: input.inputFormatB, table))
    let protected = ProtectedFiles(
      inputs: paths.a + paths.b + inputs.a.files.paths + inputs.b.files.paths + input.mapping,
      isForced: overwrite.force)
    if let page { try protected.requireUnprotected(page) }
    let a = try ComparedInput(inputs.a, isShown: page != nil)
    let b = try ComparedInput(inputs.b, isShown: page != nil)
    let options = try comparisonOptions(a, b)
    let report = TraceComparison(a: a.trace, b: b.trace, options: options).report()
    Redaction.apply(to: a.context.symbols, b.context.symbols)
    let context = ComparisonContext(a: a.context, b: b.context)
    if let page {
      let comparison = ViewerComparison(report, context: context)
      if let first = try a.viewerTrace(around: comparison.anchors(.a)),
        let second = try b.viewerTrace(around: comparison.anchors(.b))
      {
        let bytes = ViewerPage(Sides(a: first, b: second), comparison: comparison).bytes
        try DrawnFile(bytes: bytes, summary: "\(first.extent) of A and \(second.extent) of B")
          .write(to: page, protecting: protected)
      }
    }
    try Console.write(
      json
        ? ComparisonJSON(report, context: context).text
        : ComparisonText(report, context: context, options: colour.textOptions(isDetailed: details)).text)
    throw ExitStatus(report, hasBadInput: !a.wasReadToEnd || !b.wasReadToEnd).code
  }

  private func comparisonOptions(_ a: ComparedInput, _ b: ComparedInput) throws -> ComparisonOptions {
    var options = ComparisonOptions()
    let facesStates = a.trace.statesResults(of: b.trace) || b.trace.statesResults(of: a.trace)
    let recordAlike = a.formats == b.formats && !facesStates
    options.kinds =
      switch kinds {
      case .all: .all
      case .shared: .shared
      case .auto: recordAlike ? .all : .shared
      }
    options.payloads =
      switch payloads {
      case .always: .always
      case .never: .never
      case .auto: a.formats == b.formats ? .whereShared : .never
      }
    for name in ignore { try add(ignored: name, to: &options) }
    options.renames = try rename.map { text in
      let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
      guard parts.count == 2 else { throw ValidationError("--rename expects a=b, but got '\(text)'.") }
      return ComparisonOptions.Rename(a: parts[0], b: parts[1])
    }
    return options
  }

  private static var ignorableNames: [String] {
    EventName.allCases.map(\.rawValue)
      + ComparedField.allCases.map(\.name).filter { !ComparedField.named($0).isEmpty }
  }

  private func add(ignored name: String, to options: inout ComparisonOptions) throws {
    let fields = ComparedField.named(name)
    let event = EventName(rawValue: name)
    guard event != nil || !fields.isEmpty else {
      throw ValidationError(
        "Unknown event or field '\(name)'. Documentation/TraceFormat.md lists the valid names.")
    }
    if let event { options.ignoredEvents.insert(event) }
    for field in fields { options.ignoredFields.insert(field) }
  }
}

/// One side of a comparison, read to its end.
private struct ComparedInput {
  let trace: ComparedTrace
  let context: ReportContext
  let wasReadToEnd: Bool
  private let files: CommandInput
  /// The files and their check, which the viewer needs; nil unless a page is written.
  private var checked: (files: RereadableFiles, result: CheckResult)?

  /// - Parameter isShown: whether a page will show the trace.
  init(_ files: CommandInput, isShown: Bool) throws {
    self.files = files
    let rereadable = isShown ? try RereadableFiles(files.files.paths) : nil
    let symbols = TraceSymbols()
    var steps = ComparedSteps(symbols: symbols)
    let input = try files.read(rereadable, symbols: symbols) { events, batch in
      for event in events { steps.append(event, dialect: batch.dialect, input: batch.source) }
    }
    trace = steps.finish()
    if input.hasGuesses { Console.say("raft-trace: \(InputAccount.guessNotice)") }
    context = ReportContext(symbols: symbols, inputs: input.files.map(ReportContext.Input.init))
    wasReadToEnd = input.wasReadToEnd
    guard let rereadable else { return }
    let result = try TraceChecker.check(
      sources: rereadable.sources(), options: CheckOptions(reading: files.options))
    Redaction.apply(to: result.symbols)
    checked = (rereadable, result)
  }

  /// The trace as the viewer shows it; nil unless it was read for a page.
  func viewerTrace(around lines: [SourcePosition]) throws -> ViewerTrace? {
    try checked.map { try files.viewerTrace(of: $0.result, $0.files, anchors: lines) }
  }

  var formats: Set<String> { Set(context.inputs.map(\.format)) }
}

extension ExitStatus {
  /// The status of a comparison: 0 or 1 as in diff(1), but an error if a trace was not read to its end.
  fileprivate init(_ report: ComparisonReport, hasBadInput: Bool) {
    if hasBadInput {
      self = .malformedInput
      return
    }
    switch report.verdict {
    case .same: self = .conforms
    case .differ: self = .violates
    case .notComparable: self = .undecided
    }
  }
}
