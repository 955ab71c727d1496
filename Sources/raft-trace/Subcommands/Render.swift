import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Draws a trace, with its violation marked.
struct Render: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Draw a trace as a state graph or a sequence diagram.",
    discussion: """
      Examples:
        raft-trace render -o trace.svg n1.log n2.log n3.log
        raft-trace render -o election.mmd --from t4 --to t6 trace.ndjson

      The trace is checked first, so that the diagram marks a violation and the events that prove it. If there are too \
      many events, the diagram shows the most relevant ones and states how many were omitted.
      """)

  @OptionGroup var input: InputOptions

  @Option(
    name: [.customShort("o"), .long],
    help:
      "Output file. The extension selects the format: .svg, .png, .pdf or .dot for a state graph, .mmd for a Mermaid sequence diagram.",
    completion: .file())
  var output: String

  @Option(
    name: .customLong("as"),
    help: "Output format, overriding the extension. Required with -o - (standard output).")
  var pictureFile: PictureFile?

  @Option(help: "First line or term to draw, such as 120 or t4.")
  var from: String?

  @Option(help: "Last line or term to draw, such as 180 or t6.")
  var to: String?

  @Option(help: ArgumentHelp("Draw only this server's events. May be repeated.", valueName: "name"))
  var server: [String] = []

  @Option(help: "Draw only this Raft group's events.")
  var group: String?

  @Option(help: "Maximum number of events to draw. (default: 50 in a state graph, 200 in a sequence diagram)")
  var max: Int?

  func validate() throws {
    _ = try format
    for bound in [from, to].compactMap({ $0 }) where EventFilter.Bound(bound) == nil {
      throw ValidationError("'\(bound)' must be a line number, such as 120, or a term, such as t4.")
    }
    if let max, max < 1 { throw ValidationError("--max must be at least 1.") }
  }

  func run() throws {
    let format = try format
    let input = try input.resolved()
    try input.protected.requireUnprotected(output)
    let files = try RereadableFiles(input.files.paths)
    let result = try input.check(files)
    let (report, symbols) = (result.report, result.symbols)
    guard report.events > 0 else { throw Console.fail("the trace has no events to draw", .undecided) }

    let selection = try input.select(
      selector(format == .mmd ? .sequenceDiagram : .stateGraph, report, symbols), files, symbols)
    guard !selection.traceEvents.isEmpty else {
      throw Console.fail("no event matches --from, --to, --server and --group", .undecided)
    }
    let bytes =
      format == .mmd
      ? Array(SequenceDiagram(selection, symbols: symbols).mermaid().utf8)
      : try format.stateGraph(selection, symbols)
    try OutputFile.write([(output, bytes)], protecting: input.protected)
    Console.say("\(ReadingError.escape(output)): \(selection.omission.sentence)")
    if !result.wasReadToEnd { throw ExitStatus.malformedInput.code }
  }

  /// Chooses the events to draw, now that the witnesses are known.
  private func selector(_ picture: PictureKind, _ report: CheckReport, _ symbols: TraceSymbols) throws
    -> EventSelector
  {
    let filter = EventFilter(
      from: from.flatMap { EventFilter.Bound($0) }, to: to.flatMap { EventFilter.Bound($0) },
      servers: try server.map { try Self.server($0, symbols) },
      group: try group.map { try Self.group($0, symbols) })
    return EventSelector(
      for: picture, filter: filter, maximum: max, refutations: report.ownRefutations,
      violations: report.violations)
  }

  private static func server(_ name: String, _ symbols: TraceSymbols) throws -> ServerID {
    let servers = symbols.servers
    if let server = servers.first(where: { symbols[$0] == name || symbols.displayName($0) == name }) {
      return server
    }
    // Reports may name a server after its log file.
    let sentences = Sentences(symbols: symbols)
    let namesakes = servers.filter { sentences.name($0) == name }
    if let server = namesakes.first(where: { !symbols.isNamedByFile($0) }) { return server }
    let names = Set(servers.map { symbols.displayName($0) }).sorted(by: NaturalOrder.isBefore)
      .joined(separator: ", ")
    throw ValidationError("Unknown server '\(name)'. The trace has \(names).")
  }

  private static func group(_ name: String, _ symbols: TraceSymbols) throws -> GroupID {
    let groups = symbols.groups
    if let group = groups.first(where: { symbols[$0] == name }) { return group }
    throw ValidationError(
      "Unknown group '\(name)'. The trace has \(groups.map { symbols[$0] }.joined(separator: ", ")).")
  }

  private var format: PictureFile {
    get throws {
      if let pictureFile { return pictureFile }
      let ending = output.split(separator: ".").last.map { $0.lowercased() } ?? ""
      if let format = PictureFile(rawValue: ending) { return format }
      let endings = PictureFile.allCases.map { "." + $0.rawValue }.joined(separator: ", ")
      throw ValidationError(
        "Cannot infer the format of '\(output)'. Use --as, or one of the extensions \(endings).")
    }
  }
}

extension CommandInput {
  /// Reads the trace once more and chooses what to draw.
  func select(
    _ selector: EventSelector, _ files: RereadableFiles, _ symbols: TraceSymbols
  ) throws -> EventSelection {
    var selector = selector
    _ = try read(files, symbols: symbols, reportsErrors: false) { events, _ in
      for event in events { selector.add(event, symbols: symbols) }
    }
    return selector.finish()
  }
}
