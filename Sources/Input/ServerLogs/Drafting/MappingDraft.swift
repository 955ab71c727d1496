package import TraceEvents
package import TraceIO
package import TraceReading

/// Prints the guessed reading of an unknown program's logs as a mapping, which gives the same events.
///
/// The text is a complete, loadable mapping.
///
///     let draft = try MappingDraft(fileCount: 3) { number in LineReader(try ByteSource(path: paths[number])) }
///     print(draft.text)
package struct MappingDraft {
  /// The mapping in YAML.
  package let text: String
  /// What the user should know before using the mapping.
  package private(set) var warnings: [String] = []
  /// The numbers of active rules and of rules that are commented out with a question.
  package let ruleCount: Int
  package let questionCount: Int
  package let unmatchedPatterns: [LinePattern]

  /// Drafts a mapping; with a `judge`, its first lines name the violations that a check with it reports.
  package init(
    fileCount: Int, judge: ((TraceSymbols) -> any DraftJudge)? = nil,
    open: @escaping (Int) throws(ReadingError) -> LineReader
  ) throws(ReadingError) {
    try self.init(fileCount: fileCount, stating: [], judge: judge, open: open)
  }

  package init(
    fileCount: Int, stating patterns: [LinePattern], options: RecordOptions = RecordOptions(),
    judge: ((TraceSymbols) -> any DraftJudge)?,
    open: @escaping (Int) throws(ReadingError) -> LineReader
  ) throws(ReadingError) {
    let symbols = TraceSymbols()
    let names = ServerAliases(symbols: symbols)
    let logs = UnknownLogs(mapping: LogMapping(stating: patterns, guessesOthers: true), options: options)
    var readers: [(path: String, reader: GuessingLogReader)] = []
    for number in 0..<fileCount {
      let lines = try open(number)
      lines.unwrap(.ofUnknownLog)
      if lines.isUnwrapped { symbols.note(lines.unwrapping, of: symbols.file(lines.name)) }
      readers.append((lines.name, GuessingLogReader(lines, among: logs, names: names)))
    }
    // The judge checks what the mapping will give, which is no guess.
    var judge = judge?(symbols)
    var shapes = DraftShapes()
    for (number, (path, reader)) in readers.enumerated() {
      try shapes.read(reader, path: path) { judge?.consider($0, dialect: SourceDialect(), file: number) }
    }
    let reports = Self.reports(judge?.finish() ?? [], symbols)
    let draft = DraftText(
      shapes, stating: patterns, options, style: logs.style, paths: readers.map(\.path), reports: reports)
    text = draft.text
    unmatchedPatterns = logs.unmatchedPatterns
    ruleCount = draft.ruleCount
    questionCount = draft.questionCount
    let omitted = shapes.omittedLineCount + draft.omittedLineCount
    if omitted > 0 {
      warnings.append(
        "the logs have too many kinds of lines, so \(omitted) lines that the guess reads have no rule")
    }
    if shapes.all.contains(where: \.appliesWithoutCommand) {
      warnings.append(
        "a rule for applied entries captures no command, so it cannot show that servers applied different ones"
      )
    }
    warnings += reports.map(Self.warning)
    if ruleCount == 0 {
      warnings.append("no line was clear enough for a rule; start with the questions in the draft")
    }
  }

  /// Drafts the mapping of printed states.
  ///
  /// - Parameters:
  ///   - read: the fields that a check reads.
  ///   - suggestions: the fields that it might also read.
  package init(
    statesReadBy read: RecordOptions, stating patterns: [LinePattern], unmatched: [LinePattern],
    suggestions: [Lexicon.Statement], objections: [DraftObjection], _ symbols: TraceSymbols
  ) {
    let questions = suggestions.map { "# Possibly also: \(ReadingError.escape($0.text))\n" }
    text =
      "# Draft mapping: how raft-trace reads these printed states. Correct the fields, and pass it to --mapping.\n"
      + "mapping: draft\ntitle: drafted from printed states\nlines: states\n"
      + DraftText.text(of: read, patterns) + questions.joined()
    warnings = Self.reports(objections, symbols).map(Self.warning)
    ruleCount = read.lexicon.statements.count + patterns.count
    questionCount = questions.count
    unmatchedPatterns = unmatched
  }

  private static func warning(about report: String) -> String {
    "if the logs are of one run, check with this draft reports \(report)"
  }

  /// The first violation of each kind, with up to four of its lines.
  private static func reports(_ objections: [DraftObjection], _ symbols: TraceSymbols) -> [String] {
    var seen: Set<String> = []
    return objections.filter { seen.insert($0.rule).inserted }.map { objection in
      let places = objection.lines.prefix(4).map { DraftText.shortName(of: symbols.describe($0)) }
      return "\(objection.rule): \(objection.sentence) (\(places.joined(separator: ", ")))"
    }
  }
}
