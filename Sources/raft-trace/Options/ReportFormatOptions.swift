import ArgumentParser

/// The formats of a report, which include text and JSON.
protocol ReportFormat: CaseIterable, Equatable, ExpressibleByArgument {
  static var text: Self { get }
  static var json: Self { get }
}

/// The format in which `check` or `stats` prints its report.
struct ReportFormatOptions<Format: ReportFormat>: ParsableArguments {
  @Flag(help: "Print the report as JSON. Documentation/Commands.md links to its schema.")
  var json = false

  @Option(
    help: ArgumentHelp(
      "The report's format, such as markdown. It is text by default.", valueName: "format"))
  var outputFormat: Format?

  var format: Format { outputFormat ?? (json ? .json : .text) }

  func validate() throws {
    if json, format != .json { throw ValidationError("--json and --output-format select different formats.") }
  }
}
