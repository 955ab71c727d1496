import ArgumentParser
import TraceFormat

/// What to read, shared by all commands that read traces.
struct InputOptions: ParsableArguments {
  @Argument(
    help:
      "Trace or log files, or folders of them; several are one trace (one log per server). - is standard input; gzip and zstd are read."
  )
  var files: [String]

  @Option(help: "Name of the format (see raft-trace formats); guessed from the content if absent.")
  var format: String?

  @Option(
    help: ArgumentHelp("A mapping of your own for logs or states (YAML); may be repeated.", valueName: "file")
  )
  var mapping: [String] = []

  @Option(
    help: ArgumentHelp(
      "How the source departs from the plainest reading (Documentation/TraceFormat.md); may be repeated: \(SourceDialect.parameterHelp.joined(separator: ", ")).",
      valueName: "parameter=value"))
  var dialect: [String] = []

  @Flag(help: "Skip lines that cannot be parsed, and report how many.")
  var keepGoing = false

  /// The options that say how the files are to be read, as they were given.
  var readingOptions: [String] {
    (format.map { ["--format", $0] } ?? []) + mapping.flatMap { ["--mapping", $0] }
      + dialect.flatMap { ["--dialect", $0] } + (keepGoing ? ["--keep-going"] : [])
  }

  /// Loads the mappings and lists the files.
  func resolved() throws -> CommandInput {
    let table = try Self.formatTable(mappings: mapping)
    var options = ReadingOptions(
      table: table, format: try format.map { try Self.format($0, in: table) }, skipsBadLines: keepGoing)
    for text in dialect {
      let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
      guard parts.count == 2, options.overrideDialect(parts[0], with: parts[1]) else {
        throw ValidationError(
          "Unknown dialect parameter '\(text)'; known are: \(SourceDialect.parameterHelp.joined(separator: ", "))."
        )
      }
    }
    return try CommandInput(files, options: options, mappings: mapping)
  }

  /// The formats, with the user's own mappings.
  static func formatTable(mappings: [String]) throws -> FormatTable {
    var logs: [LogMapping] = []
    var states: [SpecMapping] = []
    for path in mappings {
      switch try loadMapping(path) {
      case .log(let mapping): logs.append(mapping)
      case .states(let mapping): states.append(mapping)
      }
    }
    guard states.count <= 1 else { throw ValidationError("Only one mapping for states can be given.") }
    return FormatTable(mappings: logs, states: states.first ?? .standard)
  }

  static func loadMapping(_ path: String) throws -> MappingFile {
    do {
      let bytes = try ByteSource(path: path).readToEnd(lengthMaximum: LogMapping.lengthMaximum)
      return try MappingFile(yaml: bytes, file: path)
    } catch let error as MappingError {
      throw Console.fail(error.description, .malformedInput)
    }
  }

  static func format(_ name: String, in table: FormatTable) throws -> InputFormat {
    guard let format = table[name] else {
      let names = table.formats.map(\.name).joined(separator: ", ")
      throw ValidationError("Unknown format '\(name)'; known are: \(names).")
    }
    return format
  }
}
