import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Draws a trace, with its violation marked.
///
/// `ViewChoice` says which pictures to try. `validate` refuses an option that the picture would ignore.
struct Render: Subcommand {
  static let configuration = CommandConfiguration(
    commandName: "render",
    abstract: "Draw a storyboard, Mermaid diagram, state graph or timeline.",
    discussion: """
      Examples:
        raft-trace render trace.ndjson
        raft-trace render -o sequence.md trace.ndjson
        raft-trace render --view state -o states.svg trace.ndjson
        raft-trace render -o incident.png --since 1h logs/

      The trace is checked first; of a recorder's traces, the worst is drawn. The storyboard, the Mermaid sequence diagram and the Graphviz state graph draw the story \
      of its report. A cluster or a stuck test gets a timeline. --all, --max-events and the filters show more.

      'render FILES > x.svg' writes to x.svg, in the format of its extension. If standard output is a pipe or a log, the \
      diagram goes there only with -o - or -o /dev/stdout.
      """)

  static let commonOptions = [
    "--output", "--view", "--since", "--until", "--from", "--to", "--server", "--all", "--max-events",
    "--title", "--marks", "--redact",
  ]
  static let outputFormats = PictureFile.spellings

  @OptionGroup(title: "Input") var input: InputOptions

  @Option(
    name: [.customShort("o"), .customLong("output")],
    help: ArgumentHelp(
      "An .svg, .png, .md, .mmd, .dot, .pdf or .html file. The extension selects the format: .svg or .png for any view, .md or .mmd for a sequence diagram, .dot or .gv for a state graph, .pdf for that or a storyboard, .html for the viewer. (default: raft-trace.svg)",
      valueName: "file"),
    completion: .file())
  var chosenOutput: String?

  var output: String {
    if let chosenOutput { return chosenOutput }
    return PictureFile.redirected == nil ? "raft-trace.\((pictureFile ?? .svg).rawValue)" : "-"
  }

  @Option(
    name: .customLong("output-format"),
    help: ArgumentHelp(
      "The format, overriding the extension. Required with -o - (standard output).", valueName: "format"))
  var pictureFile: PictureFile?

  @Option(
    help:
      "Draw a storyboard, state, sequence, timeline or logs. The last is the tree of entries. The name space-time also means sequence. (default: sequence for Mermaid, for a client history, and for messages with --all or a filter, state for .dot, timeline for a cluster without a violation, for a stuck test and with --marks, otherwise storyboard)"
  )
  var view: DiagramView?

  @OptionGroup var picture: PictureOptions

  @OptionGroup(title: "Filters") var filter: FilterOptions

  @Flag(
    help:
      "Draw all events, up to 20,000, or the whole timeline. By default, only those that explain the result are drawn."
  )
  var all = false

  @Option(
    name: .customLong("max-events"),
    help: ArgumentHelp("Maximum number of events. The most relevant ones are drawn.", valueName: "count"))
  var max: Int?

  @Flag(
    help:
      "Treat each file or directory as a trace of its own, and draw all of them as one folded state graph.")
  var each = false

  @OptionGroup(title: "State graph") var layout: LayoutOptions

  @OptionGroup var allowance: AllowanceOptions

  @OptionGroup var overwrite: OverwriteOptions

  func validate() throws {
    let format = try format
    if let max, max < 1 { throw ValidationError("--max-events must be at least 1.") }
    let isStateGraph = view.mayEqual(.state) && DiagramView.state.formats.contains(format)
    if isFolded, !isStateGraph {
      throw ValidationError("--each, --fold and --max-nodes apply only to a state graph.")
    }
    if view == .logs, max != nil || filter.isNarrowing {
      throw ValidationError("--view logs draws the whole run, so only --group narrows it.")
    }
    if all, max != nil { throw ValidationError("Use either --all or --max-events, not both.") }
    if let view, !view.formats.contains(format) {
      let endings = view.formats.map { "." + $0.rawValue }.joined(separator: ", ")
      throw ValidationError(
        "--view \(view.rawValue) cannot be written as .\(format.rawValue). Use \(endings).")
    }
    if format != .html { try validateTimelineOptions(for: format) }
  }

  private func validateTimelineOptions(for format: PictureFile) throws {
    let hasMarks = picture.marks != nil
    let impliesTimeline = view == nil && hasMarks && DiagramView.timeline.formats.contains(format)
    let isTimeline = view == .timeline || impliesTimeline
    if hasMarks, !isTimeline || isFolded {
      throw ValidationError(
        "--marks applies only to a timeline (--view timeline, as .svg or .png) and to the viewer.")
    }
    if isTimeline, limitsEvents {
      throw ValidationError(
        "--from, --to, --key and --max-events do not apply to a timeline. Use --since and --until.")
    }
  }

  /// Whether an option selects single events, which a timeline does not draw.
  private var limitsEvents: Bool { max != nil || filter.from != nil || filter.to != nil || filter.key != nil }

  func run() throws {
    allowance.warnOfIdleNames()
    let format = try format
    if each { return try drawEach(as: format) }
    let input = try input.resolved(output: overwrite.output(output), marks: picture.marks) {
      try $0.worst(allowing: allowance.names)
    }
    suggestOutputOption()
    if format == .html {
      try writeViewer(input)
    } else if isFolded {
      let name = self.input.files.count == 1 ? self.input.files[0] : ""
      try drawFolded([(name, { input })], protecting: input.protected, as: format)
    } else {
      try draw(input, as: format)
    }
  }

  private func writeViewer(_ input: CommandInput) throws {
    let wasReadToEnd = try input.writeViewer(
      to: output, limit: max, filter: filter, notes: picture, allowed: allowance.names)
    if !wasReadToEnd { throw ExitStatus.malformedInput.code }
  }

  /// Checks the trace, and then reads it again for the events of its picture.
  private func draw(_ input: CommandInput, as format: PictureFile) throws {
    let marks = try picture.readMarks()
    let files = try RereadableFiles(input.files.paths)
    let result = try input.check(files, statistics: filter.window.statistics, allowed: allowance.names)
    guard result.hasSteps else { throw Console.fail("the trace has no events to draw", .undecided) }

    let notes = try picture.notes(marks, in: result)
    let choice = ViewChoice(
      view: view, format: format, hasMarks: marks != nil, choosesEvents: all || limitsEvents,
      isNarrowed: filter.isNarrowing, result: result)
    let drawing = try drawing(choice, notes, input, files)
    try drawing.write(to: output, protecting: input.protected)
    Console.say(ifInconclusive: result)
    if !result.wasReadToEnd { throw ExitStatus.malformedInput.code }
  }

  private func drawing(
    _ choice: ViewChoice, _ notes: PictureNotes, _ input: CommandInput, _ files: RereadableFiles
  ) throws -> DrawnFile {
    let result = choice.result
    let format = choice.format
    if choice.required == .logs { return try logTree(result, title: notes.title, input, files, as: format) }
    if choice.triesTimeline, let page = try timeline(result, notes, input, files) {
      let drawing = DrawnFile(bytes: try format.bytes(of: page.drawing), summary: page.summary)
      return suggestingAll(drawing, if: page.omitsHistory)
    }
    if choice.required == .timeline {
      if filter.isNarrowing { throw FilterOptions.noMatch }
      throw Console.fail("there are no roles or terms to draw; try --view space-time", .undecided)
    }
    if choice.triesSequence {
      let selection = try select(.sequenceDiagram, result, input, files, title: notes.title)
      if choice.required == .sequence || selection.hasMessages {
        let drawing = try sequenceDiagram(selection, result.symbols, as: format)
        return suggestingAll(drawing, if: selection.omission.shown < selection.omission.total)
      }
    }
    let selection = try select(.stateGraph, result, input, files, title: notes.title)
    let drawing = try stateGraph(selection, result.symbols, as: format)
    return suggestingAll(drawing, if: selection.omission.shown < selection.omission.total)
  }

  private func suggestingAll(_ drawing: DrawnFile, if omitsSome: Bool) -> DrawnFile {
    var drawing = drawing
    if omitsSome, !all { drawing.summary += "; --all draws everything" }
    return drawing
  }

  /// Points to `-o` if the last input was probably meant as the output, as in `render t.jsonl out.svg`.
  private func suggestOutputOption() {
    guard chosenOutput == nil, input.files.count > 1, let path = input.files.last else { return }
    // Markdown, Mermaid and DOT can also be inputs.
    let mayBeInput = Platform.status(of: path) != nil && ExistingFile(at: path)?.isOutput != true
    guard PictureFile(path: path) != nil, !mayBeInput else { return }
    let name = ReadingError.escape(path)
    Console.say("raft-trace: \(name) is treated as an input; to write the diagram there, use '-o \(name)'")
  }

  /// Chooses the events to draw, based on the result of the check.
  private func select(
    _ picture: PictureKind, _ result: CheckResult, _ input: CommandInput, _ files: RereadableFiles,
    title: String?
  ) throws -> EventSelection {
    let limit = max ?? (filter.isNarrowing ? picture.defaultMaximum : nil)
    let extent: StorySelector.Extent = all ? .all : limit.map { .upTo($0) } ?? .story
    let selector = StorySelector(
      for: picture, of: result, filter: try filter.resolved(result), extent: extent, title: title)
    let selection = try input.select(selector, files, result.symbols)
    guard selection.omission.total > 0 else { throw FilterOptions.noMatch }
    return selection
  }

  private func sequenceDiagram(_ selection: EventSelection, _ symbols: TraceSymbols, as format: PictureFile)
    throws -> DrawnFile
  {
    guard format.isMermaid else {
      let board = SequenceBoard(selection, symbols: symbols)
      let drawing = board?.drawing ?? SpaceTimeDiagram(selection, symbols: symbols).drawing
      return DrawnFile(bytes: try format.bytes(of: drawing), summary: selection.summary)
    }
    let diagram = SequenceDiagram(selection, symbols: symbols)
    let text = format == .md ? diagram.markdown() : diagram.signedMermaid()
    return DrawnFile(bytes: Array(text.utf8), summary: diagram.mermaidSummary)
  }

  /// Reads a stuck test once more, to find its loop; nil if there is nothing to draw.
  private func timeline(
    _ result: CheckResult, _ notes: PictureNotes, _ input: CommandInput, _ files: RereadableFiles
  ) throws -> TimelinePage? {
    let isFiltered = filter.isNarrowing || filter.group != nil
    let isDefaultPicture = !all && !isFiltered && notes.marks.isEmpty
    var loop = isDefaultPicture ? LoopRecorder(result) : nil
    if loop != nil {
      _ = try input.read(files, symbols: result.symbols, reportsErrors: false) { events, _ in
        for event in events { loop?.add(event) }
      }
    }
    return TimelinePage(result, filter: try filter.resolved(result), notes: notes, isWhole: all, loop: loop)
  }

  private var format: PictureFile {
    get throws {
      if let format = pictureFile ?? PictureFile(path: output) { return format }
      if output == "-", let format = PictureFile.redirected { return format }
      if output == "/dev/stdout" { return PictureFile.redirected ?? .svg }
      let endings = PictureFile.allCases.map { "." + $0.rawValue }.joined(separator: ", ")
      throw ValidationError(
        "Cannot infer the format of '\(output)'. Use --output-format, or one of the extensions \(endings).")
    }
  }
}

extension CheckResult {
  /// Whether there is anything to draw; the behavior of another system has states, but no Raft events.
  var hasSteps: Bool {
    report.events > 0 || report.recording.behaviors.values.contains { !$0.states.isEmpty }
  }
}

extension CommandInput {
  /// Reads the trace once more and chooses what to draw.
  func select(
    _ selector: StorySelector, _ files: RereadableFiles, _ symbols: TraceSymbols
  ) throws -> EventSelection {
    var selector = selector
    _ = try read(files, symbols: symbols, reportsErrors: false) { events, batch in
      for event in events { selector.add(event, dialect: batch.dialect) }
    }
    return selector.finish()
  }
}
