import ArgumentParser
public import TraceFormat
import TraceRendering

/// Converts logs or traces to another trace format.
struct Convert: Subcommand {
  static let configuration = CommandConfiguration(
    commandName: "convert",
    abstract: "Convert a trace to NDJSON, or for TLA+ tools, ShiViz or Perfetto.",
    usage: "raft-trace convert [<options>] [<files> ...]",
    discussion: """
      Examples:
        raft-trace convert -o trace.ndjson n1.log n2.log n3.log
        raft-trace convert --output-format perfetto -o timeline.json logs/

      Output formats:
      \(formatList)

      shiviz keeps every event, and computes missing vector clocks by pairing receipts with sends.

      perfetto, for ui.perfetto.dev, shows each server as a process with its roles, messages, term and commit index, and outages and \
      incidents in the process "cluster". Without timestamps, each event takes one millisecond. It drops log entries, \
      payloads, configurations and clients.

      itf and tlc-json write one state after each event, with currentTerm, state, votedFor, commitIndex, log and \
      messages. action_taken names the step, and stepsMayBeMissing marks a trace that is not both complete and ordered. \
      A variable is written only if it is known for every server in every state, so real logs yield few. With none, or \
      with several groups, nothing is written and the exit status is 2. An event is smaller than a step of raft.tla, so \
      a specification may not accept the output as a behavior. Both drop snapshots, configurations, clients, times, \
      applied entries and the distinction between logged and durable state. Reading the output back can therefore \
      report a violation that the original does not prove.
      """)

  static let commonOptions = [
    "--output", "--output-format", "--input-format", "--mapping", "--keep-going", "--redact",
  ]
  static let outputFormats = OutputFormat.allValueStrings

  /// The stamp in the header of a converted trace.
  private static let producer = "raft-trace convert"

  private static var formatList: String {
    OutputFormat.allCases.map { "  \($0.rawValue): \($0.title)" }.joined(separator: "\n")
  }

  @OptionGroup(title: "Input") var input: InputOptions

  @Option(
    name: .customLong("output-format"),
    help: ArgumentHelp(
      "The format to write, such as itf or perfetto. --help says what each format drops.",
      valueName: "format"))
  var to: OutputFormat = .native

  @Option(
    name: [.customShort("o"), .long],
    help: ArgumentHelp(
      "The file to write, or - for standard output. Without --keep-going, the file is written only if the whole input could be read.",
      valueName: "file"),
    completion: .file())
  var output = "-"

  @OptionGroup var overwrite: OverwriteOptions

  func run() throws {
    let input = try input.resolved(output: overwrite.output(output))
    let destination = try OutputFile(output, protecting: input.protected)
    var conversion = Conversion(
      input: input, destination: destination, files: try input.survey(writesValues: to.hasClientValues))
    conversion.symbols.payloadTexts.appendsNeedNoSecret = true
    let trace =
      switch to {
      case .native:
        try conversion.pass {
          NativeTraceWriter(symbols: $0, dialect: $1, producer: Self.producer)
        }
      case .shiViz:
        try conversion.pass(joinsSources: true) {
          ShiVizTraceWriter(symbols: $0, dialect: $1, producer: Self.producer)
        }
      case .perfetto: try conversion.writePerfetto()
      case .itf, .tlcJSON: try conversion.writeStates(as: to)
      }
    Console.say(errorsOf: trace, continued: input.options.skipsBadLines)
    if trace.hasGuesses { Console.say("raft-trace: \(InputAccount.guessNotice)") }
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
