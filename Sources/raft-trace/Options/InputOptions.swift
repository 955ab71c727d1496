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

  @Flag(help: "Read on behind lines that cannot be read, and say how many there were.")
  var keepGoing = false

  /// The options that say how the files are to be read, as they were given.
  var readingOptions: [String] {
    (format.map { ["--format", $0] } ?? []) + mapping.flatMap { ["--mapping", $0] }
      + dialect.flatMap { ["--dialect", $0] } + (keepGoing ? ["--keep-going"] : [])
  }

  /// Opens all files.
  func open(_ paths: [String]? = nil, symbols: TraceSymbols) throws -> TraceInput {
    try open(symbols: symbols) { try (paths ?? self.distinctFiles).map { try ByteSource(path: $0) } }
  }

  /// Opens all files once more, or for the first time.
  func open(_ files: RereadableFiles, symbols: TraceSymbols) throws -> TraceInput {
    try open(symbols: symbols) { try files.paths.indices.map { try files.source($0) } }
  }

  /// Opens parts of what was read before; nil where they are not recognized by themselves.
  func reopen(_ sources: [ByteSource], symbols: TraceSymbols) throws -> TraceInput? {
    let table = try formatTable()
    let format = try format.map { try Self.format($0, in: table) }
    return try? TraceInput(
      sources: sources, format: format, table: table, symbols: symbols, continuesBehindBadLines: keepGoing)
  }

  func open(symbols: TraceSymbols, _ sources: () throws -> [ByteSource]) throws -> TraceInput {
    let table = try formatTable()
    do {
      let sources = try sources()
      return try TraceInput(
        sources: sources, format: try format.map { try Self.format($0, in: table) }, table: table,
        symbols: symbols, continuesBehindBadLines: keepGoing)
    } catch let error as ReadingError {
      throw Console.fail(error.description, ExitStatus(error))
    }
  }

  /// The formats, with the user's own mappings.
  func formatTable() throws -> FormatTable {
    var logs: [LogMapping] = []
    var states: [SpecMapping] = []
    for path in mapping {
      switch try Self.loadMapping(path) {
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
    } catch let error as ReadingError {
      throw Console.fail(error.description, ExitStatus(error))
    } catch let error as MappingError {
      throw Console.fail(error.description, .malformedInput)
    }
  }

  private static func format(_ name: String, in table: FormatTable) throws -> InputFormat {
    guard let format = table[name] else {
      let names = table.formats.map(\.name).joined(separator: ", ")
      throw ValidationError("Unknown format '\(name)'; known are: \(names).")
    }
    return format
  }

  /// The files, and those of the folders, without repetition: the same lines twice would be two events each.
  ///
  /// Two servers of etcd may have written the same snapshot, and its folder says whose each is.
  var distinctFiles: [String] {
    get throws {
      var seen: Set<String> = []
      var copies = FileCopies()
      return try InputFolder.expand(files, table: format == nil ? formatTable() : nil).filter { file in
        let name = ReadingError.escape(file)
        if !seen.insert(file).inserted {
          Console.say("raft-trace: \(name) is named twice; it is read once")
        } else if !file.hasSuffix(".snap"), let original = copies.original(of: file) {
          Console.say("raft-trace: \(name) is a copy of \(ReadingError.escape(original)); it is not read")
        } else {
          return true
        }
        return false
      }
    }
  }

  /// The source's dialect with what the user declared.
  func dialect(_ source: SourceDialect) throws -> SourceDialect {
    var result = source
    for text in dialect {
      let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
      guard parts.count == 2, result.set(parts[0], to: parts[1]) else {
        throw ValidationError(
          "Unknown dialect parameter '\(text)'; known are: \(SourceDialect.parameterHelp.joined(separator: ", "))."
        )
      }
    }
    return result
  }
}
