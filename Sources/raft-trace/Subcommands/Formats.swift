import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Lists the formats that are read, and tests a mapping on a log.
struct Formats: Subcommand {
  static let configuration = CommandConfiguration(
    commandName: "formats",
    abstract: "List the input formats, or draft and test a mapping for a new one.",
    usage: "raft-trace formats [<options>] [<log> ...]",
    discussion: """
      Examples:
        raft-trace formats --draft n1.log n2.log n3.log > my.yaml
        raft-trace formats --test my.yaml n1.log
        raft-trace check --mapping my.yaml n1.log n2.log n3.log
        raft-trace formats

      --draft prints how a log is read without a mapping, as a mapping that you can correct. Each rule follows a \
      sample line, and a line that was not understood gets a question. --test shows how a mapping reads \
      each line of a log. Documentation/Mappings.md has a worked example.
      """)

  static let commonOptions = ["--draft", "--test", "--redact"]

  @Option(
    help: ArgumentHelp(
      "Show how this mapping reads each line of a log. Give a YAML file or the name of a built-in mapping.",
      valueName: "mapping"),
    completion: .file())
  var test: String?

  @Flag(help: "Draft a mapping for an unsupported log format. It works best with one log from each server.")
  var draft = false

  @Argument(
    help: "One log for --test, or one or more logs for --draft. Without one, standard input is read.",
    completion: .file())
  var log: [String] = []

  @OptionGroup var stated: LineOptions
  @OptionGroup var redaction: RedactionOptions

  mutating func validate() throws {
    if draft, test != nil { throw ValidationError("--draft and --test cannot be combined.") }
    if !draft, let option = stated.arguments.first { throw ValidationError("\(option) needs --draft.") }
    if !draft, log.count > (test == nil ? 0 : 1) {
      throw ValidationError("Use --test MAPPING with exactly one log file, or --draft with one or more.")
    }
    if draft || test != nil { log = try StandardInput.orFiles(log) }
  }

  func run() throws {
    redaction.begin(inputs: log)
    if draft { return try writeDraft() }
    guard let test, let log = log.first else { return try list() }
    let mapping = try LogMappings.mapping(named: test) ?? Self.logMapping(test)
    try show(mapping, on: log)
  }

  /// Writes the drafted mapping to standard output, and its warnings and counts to standard error.
  private func writeDraft() throws {
    let files = try RereadableFiles(log)
    // A draft may quote any line.
    for number in log.indices { Self.surveySecrets(in: try files.source(number)) }
    let known = try log.indices.compactMap { number in try Self.knownFormat(try files.source(number)) }
    if known.count == log.count, let format = known.first {
      Console.say(
        "raft-trace check already reads \(log.count == 1 ? "this log" : "these logs") as \(format), without a mapping"
      )
    }
    // This check runs only so that the redaction learns the names in the logs.
    if Redaction.isActive, let result = try? TraceChecker.check(sources: files.sources()) {
      Redaction.apply(to: result.symbols)
    }
    let draft = try draft(of: files)
    try LineOptions.reject(unmatched: draft.unmatchedPatterns)
    try Console.write(draft.text)
    for warning in draft.warnings { Console.say(Redaction.quotation(warning)) }
    Console.say(
      "active rules: \(draft.ruleCount); commented out, with a question to answer: \(draft.questionCount)"
    )
  }

  private func draft(of files: RereadableFiles) throws -> MappingDraft {
    let patterns = try stated.patterns()
    let table = try InputOptions.formatTable(mappings: [], records: stated.records())
    let mayBeStates = patterns.isEmpty || stated.describesStates
    let states = try log.indices.compactMap { number in
      mayBeStates ? table.lines(ofStates: try files.source(number), areStated: stated.describesStates) : nil
    }
    guard states.count < log.count else {
      return try MappingDraft(statesIn: states, stating: patterns, options: table.records) { DraftCheck($0) }
    }
    return try MappingDraft(
      fileCount: log.count, stating: patterns, options: table.records, judge: { DraftCheck($0) }
    ) {
      number throws(ReadingError) in
      LineReader(try files.source(number))
    }
  }

  private static func surveySecrets(in source: ByteSource) {
    let lines = LineReader(source)
    lines.unwrap(.cautious)
    lines.surveySecrets()
    // The draft reports any error.
    while (try? lines.nextReadable()) != nil {}
  }

  /// The format that is detected for a log without a mapping; nil if none is.
  ///
  /// Throws for an empty log.
  private static func knownFormat(_ source: ByteSource) throws -> String? {
    let lines = LineReader(source)
    lines.unwrap(.cautious)
    do throws(ReadingError) {
      return try FormatTable().guess(lines.prefix(FormatTable.prefixLength), file: lines.name).name
    } catch {
      if case .unknownFormat = error.kind { return nil }
      throw lines.faultBehind ?? error
    }
  }

  private static func logMapping(_ path: String) throws -> LogMapping {
    switch try InputOptions.loadMapping(path) {
    case .log(let mapping) where !mapping.readsStates: return mapping
    case .log, .states:
      throw ValidationError("--test accepts only log mappings. Use convert to test a state mapping.")
    }
  }

  private func list() throws {
    let formats = FormatTable().formats
    let width = formats.map(\.name.count).max() ?? 0
    for format in formats {
      let padding = String(repeating: " ", count: width - format.name.count)
      try Console.write("\(format.name)\(padding)  \(format.title)\n")
    }
  }

  private func show(_ mapping: LogMapping, on log: String) throws {
    let source = try ByteSource(path: log)
    source.cleaning = mapping.cleaning
    let lines = LineReader(source)
    var run = MappingTest(lines, mapping: mapping)
    lines.surveySecrets()
    var badLines = 0
    while true {
      do {
        guard let line = try run.next() else { break }
        try Console.write(ReadingError.escape("\(line)") + "\n")
      } catch let error as ReadingError {
        badLines += 1
        try Console.write("\(error)\n")
        guard error.linesBehindAreReadable else { break }
      }
    }
    if log == "-", run.summary.lines == 0, badLines == 0 {
      throw Console.fail("standard input: found nothing, expected a log", .malformedInput)
    }
    try Console.write(Self.text(run.summary) + Self.text(unused: run.linesOfUnusedRules))
    if badLines > 0 { throw ExitStatus.malformedInput.code }
  }

  /// Lists the first 20 rules that matched no line, possibly because an earlier rule matched first.
  private static func text(unused lines: [Int]) -> String {
    guard !lines.isEmpty else { return "" }
    let shown = lines.prefix(20).map { "\($0)" }.joined(separator: ", ")
    let more = lines.count > 20 ? " and \(lines.count - 20) more" : ""
    return "Rules that matched no line (line numbers in the mapping): \(shown)\(more)\n"
  }

  /// The totals, and the most frequent unmatched lines.
  private static func text(_ summary: MappingTest.Summary) -> String {
    var lines = [
      "",
      "\(summary.lines) lines: \(summary.linesLeft) unmatched, \(summary.linesOfOtherShape) in another line format, \(summary.linesWithoutServer) without a server",
    ]
    if summary.linesCut > 0 {
      lines.append("\(summary.linesCut) final line skipped: it has no newline and may be truncated")
    }
    lines += summary.eventCounts.map { "  \($0.name.rawValue): \($0.count)" }
    let shapes = summary.frequentShapes(10)
    if !shapes.isEmpty {
      lines.append("Most frequent unmatched lines (those about leaders, votes and commits first):")
    }
    lines += shapes.map { "  \($0.count) × \(ReadingError.escape($0.text))" }
    return lines.joined(separator: "\n") + "\n"
  }
}
