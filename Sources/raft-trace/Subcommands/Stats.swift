import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Reports leaders, elections, restarts and the problems that servers logged, from the same pass as `check`.
struct Stats: Subcommand {
  static let configuration = CommandConfiguration(
    commandName: "stats",
    abstract: "Show leaders, outages, elections and restarts, with their causes.",
    discussion: """
      Examples:
        raft-trace stats n1.log n2.log n3.log
        raft-trace stats --details --since 15m logs/
        raft-trace stats --timeline roles.svg logs/

      Each finding names the lines that show it. Documentation/Guides/DiagnoseACluster.md explains how durations are measured.

      Exit status: 0 success, 2 no Raft events, 65 malformed input, 66 missing input.
      """)

  static let commonOptions = [
    "--details", "--since", "--until", "--json", "--output-format", "--group", "--timeline", "--mapping",
    "--redact",
  ]
  static let outputFormats = Output.allValueStrings

  enum Output: String, ReportFormat {
    case text
    case json
    case markdown
  }

  @OptionGroup(title: "Input") var input: InputOptions

  @OptionGroup var printed: ReportFormatOptions<Output>

  @Option(help: ArgumentHelp("Show only this Raft group. May be repeated.", valueName: "name"))
  var group: [String] = []

  @Option(
    help: ArgumentHelp(
      "Three terms within this many seconds count as an election storm.", valueName: "seconds")
  )
  var stormWindow = 10

  @Option(
    help: ArgumentHelp("Also draw the roles and terms over time.", valueName: "file.svg"),
    completion: .file())
  var timeline: String?

  @Flag(help: "Print everything instead of one screen. This lists every finding with all its lines.")
  var details = false

  @OptionGroup(title: "Period") var window: WindowOptions

  @OptionGroup var colour: ColourOptions

  @OptionGroup var overwrite: OverwriteOptions

  func validate() throws {
    try require("--storm-window", stormWindow, in: 1...86_400, unit: "seconds")
    if let timeline, !timeline.lowercased().hasSuffix(".svg") {
      throw ValidationError("'\(timeline)' must end in .svg, the only format that --timeline writes.")
    }
  }

  func run() throws {
    let input = try input.resolved(output: overwrite.output(timeline))
    let result = try input.check(statistics: statistics, keepsStatisticsAtLimit: true)
    guard var report = result.diagnosis.statistics else {
      preconditionFailure("The check kept no statistics.")
    }
    try restrict(&report, result.symbols)
    try window.requireApplied(by: report)

    let context = ReportContext(result)
    switch printed.format {
    case .text:
      let options = colour.textOptions(isDetailed: details)
      try Console.write(StatisticsText(report, context: context, options: options).text)
    case .json: try Console.write(StatisticsJSON(report, context: context).text)
    case .markdown: try Console.write(StatisticsMarkdown(report, context: context).text)
    }
    if let timeline {
      let document = TimelineSVG.document(report, context: context)
      try OutputFile.write([(timeline, Array(document.utf8))], protecting: input.protected)
    }
    if !result.wasReadToEnd { throw ExitStatus.malformedInput.code }
    if report.groups.isEmpty { throw ExitStatus.undecided.code }
  }

  private var statistics: StatisticsOptions {
    var options = window.statistics
    options.includesTimeline = timeline != nil
    let isSelective = !group.isEmpty || options.window != TimeWindow()
    options.describesQuietGroups = printed.format != .text || details || timeline != nil || isSelective
    options.stormWindow = Int64(stormWindow) * 1_000_000_000
    return options
  }

  /// Keeps the groups that were asked for.
  private func restrict(_ report: inout StatisticsReport, _ symbols: TraceSymbols) throws {
    guard !group.isEmpty else { return }
    let known = report.groups.map { symbols[$0.group] }
    let originals = symbols.withOriginals { report.groups.map { symbols[$0.group] } }
    for name in group where !known.contains(name) && !originals.contains(name) {
      throw ValidationError(
        "The trace has no group '\(name)'. Its groups are: \(known.joined(separator: ", ")).")
    }
    report.groups = known.indices.filter { group.contains(known[$0]) || group.contains(originals[$0]) }
      .map { report.groups[$0] }
  }
}
