public import ArgumentParser
public import TraceFormat
import TraceRendering

/// Converts logs or traces to another trace format.
struct Convert: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "convert",
    abstract: "Convert logs or traces to NDJSON, or for TLA+ tools, ShiViz or Perfetto.",
    discussion: """
      Examples:
        raft-trace convert -o trace.ndjson n1.log n2.log n3.log
        raft-trace convert --to perfetto -o timeline.json logs/

      Output formats:
      \(formatList)
      """)

  private static var formatList: String {
    OutputFormat.allCases.map { "  \($0.rawValue): \($0.title)" }.joined(separator: "\n")
  }

  @OptionGroup var input: InputOptions

  @Option(help: "Output format. Documentation/Formats.md lists the information that each format drops.")
  var to: OutputFormat = .native

  @Option(
    name: [.customShort("o"), .long],
    help:
      "Output file, or - for standard output. Without --keep-going, the file is written only if the whole input could be read.",
    completion: .file())
  var output = "-"

  @OptionGroup var overwrite: OverwriteOptions

  func run() throws {
    let input = try input.resolved(output: overwrite.output(output))
    let destination = try OutputFile(output, protecting: input.protected)
    var conversion = Conversion(
      input: input, destination: destination, surveyed: try input.surveyForRedaction())
    let trace =
      switch to {
      case .native: try conversion.pass { NativeTraceWriter(symbols: $0, dialect: $1) }
      case .shiViz: try conversion.pass(joinsSources: true) { ShiVizTraceWriter(symbols: $0, dialect: $1) }
      case .perfetto: try conversion.writePerfetto()
      case .itf, .tlcJSON: try conversion.writeStates(as: to)
      }
    Console.say(errorsOf: trace, continued: input.options.skipsBadLines)
    if conversion.symbols.hasGuesses { Console.say("raft-trace: \(TraceSymbols.guessNotice)") }
    if to == .itf || to == .tlcJSON, trace.files.contains(where: { $0.tally.badLines > 0 }) {
      Console.say(
        "raft-trace: \(to.rawValue) cannot record the lines that could not be read, so a check of it may report a false violation"
      )
    }
    guard trace.wasReadToEnd || input.options.skipsBadLines || destination.isStream else {
      throw Console.fail(
        "\(ReadingError.escape(output)) was not written, because it would lack part of the input; --keep-going writes what can be read",
        .malformedInput)
    }
    try destination.commit()
    if !trace.wasReadToEnd { throw ExitStatus.malformedInput.code }
  }
}

extension OutputFormat: ExpressibleByArgument {}
