import ArgumentParser
import TraceFormat
import TraceRendering

/// Lists the formats that are read, and tests a mapping on a log.
struct Formats: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract:
      "List the formats that are read; draft a mapping for the logs of a program that none of them knows, and test it.",
    discussion: """
      raft-trace formats --draft n1.log n2.log n3.log > my.yaml writes a first mapping: rules for the lines that speak of \
      terms, leaders and votes, each under one such line. What the words do not prove stands there as a comment, with the \
      question to answer. raft-trace formats --test my.yaml n1.log shows line by line what the mapping makes of a log, and \
      raft-trace check --mapping my.yaml n1.log n2.log n3.log judges the logs by it. Documentation/Mappings.md goes this way \
      on a real log.
      """)

  @Option(
    help: ArgumentHelp(
      "A mapping to test on a log (Documentation/Mappings.md).", valueName: "mapping"))
  var test: String?

  @Flag(help: "Write a first mapping for logs of an unknown program, best with one log of each server.")
  var draft = false

  @Argument(help: "The log that --test shows, or the logs that --draft reads.")
  var log: [String] = []

  func validate() throws {
    if draft {
      guard test == nil else { throw ValidationError("--draft makes a mapping, and --test tries one.") }
      guard !log.isEmpty else { throw ValidationError("--draft needs a LOG.") }
    } else if (test == nil) != log.isEmpty || log.count > 1 {
      throw ValidationError("--test MAPPING needs one LOG, and a LOG needs --test or --draft.")
    }
  }

  func run() throws {
    if draft { return try writeDraft() }
    guard let test, let log = log.first else { return try list() }
    let mapping = try LogMappings.builtIn.first { $0.name == test } ?? Self.logMapping(test)
    try show(mapping, on: log)
  }

  /// Writes the mapping to standard output, and what to know of it to standard error.
  private func writeDraft() throws {
    let files = try RereadableFiles(log)
    do {
      let known = try log.indices.compactMap { number in try Self.knownFormat(try files.source(number)) }
      if known.count == log.count, let format = known.first {
        Console.say(
          "raft-trace check reads \(log.count == 1 ? "this log" : "these logs") as \(format), without a mapping"
        )
      }
      let draft = try MappingDraft(fileCount: log.count, judge: { DraftCheck($0) }) {
        number throws(ReadingError) in
        LineReader(try files.source(number))
      }
      try Console.write(draft.text)
      for warning in draft.warnings { Console.say(warning) }
      Console.say("\(draft.ruleCount) rules in use, \(draft.questionCount) with a question to answer")
    } catch let error as ReadingError {
      throw Console.fail(error.description, ExitStatus(error))
    }
  }

  /// The format that a log is read as without a mapping; nil where there is none.
  ///
  /// Throws for an empty log.
  private static func knownFormat(_ source: ByteSource) throws -> String? {
    let lines = LineReader(source)
    do throws(ReadingError) {
      return try FormatTable().guess(lines.prefix(FormatTable.prefixLength), file: lines.name).name
    } catch {
      if case .unknownFormat = error.kind { return nil }
      throw error
    }
  }

  private static func logMapping(_ path: String) throws -> LogMapping {
    switch try InputOptions.loadMapping(path) {
    case .log(let mapping): return mapping
    case .states:
      throw ValidationError("--test shows lines of logs; a mapping for states is tried with convert.")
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
    var run = MappingTest(LineReader(try ByteSource(path: log)), mapping: mapping)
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
    try Console.write(Self.text(run.summary) + Self.text(unused: run.linesOfUnusedRules))
    if badLines > 0 { throw ExitStatus.malformedInput.code }
  }

  /// The first rules of the mapping that no line followed: a rule before them may take their lines.
  private static func text(unused lines: [Int]) -> String {
    guard !lines.isEmpty else { return "" }
    let shown = lines.prefix(20).map { "\($0)" }.joined(separator: ", ")
    let more = lines.count > 20 ? " and \(lines.count - 20) more" : ""
    return "Rules that took no line, by their line in the mapping: \(shown)\(more)\n"
  }

  /// The totals, and what the mapping misses most often.
  private static func text(_ summary: MappingTest.Summary) -> String {
    var lines = [
      "",
      "\(summary.lines) lines; left \(summary.linesLeft), of another shape \(summary.linesOfOtherShape), without a server \(summary.linesWithoutServer)",
    ]
    if summary.linesCut > 0 {
      lines.append("\(summary.linesCut) last line without a newline, left as it may be cut")
    }
    lines += summary.eventCounts.map { "  \($0.name.rawValue): \($0.count)" }
    let shapes = summary.frequentShapes(10)
    if !shapes.isEmpty { lines.append("What was left, first what speaks of leaders, votes and commits:") }
    lines += shapes.map { "  \($0.count) × \(ReadingError.escape($0.text))" }
    return lines.joined(separator: "\n") + "\n"
  }
}
