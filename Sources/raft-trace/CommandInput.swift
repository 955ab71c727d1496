import RaftTraceChecker
import TraceFormat

/// The files that a command reads, with the options for reading them.
struct CommandInput {
  let options: ReadingOptions
  let files: InputFiles
  /// Everything that the command reads, which none of its outputs may replace.
  let protected: ProtectedFiles
  /// Keeps the pipes and archives of the arguments readable.
  @Indirect private var list: RunList

  /// Lists the files of one run, and reports those that are skipped.
  ///
  /// - Parameters:
  ///   - marks: the file of `--marks`, which is not read as a log if it lies in an input folder.
  ///   - output: the path that the command will write; a protected one is refused before any work.
  init(
    _ run: TestedRun, of list: RunList, mappings: [String], marks: String? = nil, output: PlannedOutput? = nil
  ) throws {
    self.list = list
    options = run.reading(list.options)
    files = try InputFiles(run.paths, options: options) {
      Self.candidates(among: $0, marks: marks, output: output)
    }
    // Without an output, nothing is written; the runs of a suite are many.
    let others = output == nil ? [] : list.arguments + list.runs.flatMap(\.paths)
    protected = ProtectedFiles(
      inputs: others + run.paths + files.paths + mappings + marks.asList,
      isForced: output?.isForced ?? false)
    if let output { try protected.requireUnprotected(output.path) }
    for omission in files.omissions.compactMap(\.notable) { Console.say("raft-trace: \(omission)") }
  }

  /// Refuses paths that stand for several runs.
  init(_ paths: [String], options: ReadingOptions, mappings: [String]) throws {
    let list = try RunList(showingProgress: paths, options: options)
    try self.init(list.only(), of: list, mappings: mappings)
    Console.say(besides: list)
  }

  /// The files of a folder without the marks and the command's earlier output.
  static func candidates(among found: [String], marks: String?, output: PlannedOutput?) -> [String] {
    let skipped = marks.flatMap(Platform.absolutePath(of:))
    return (output?.inputs(among: found) ?? found).filter {
      skipped == nil || Platform.absolutePath(of: $0) != skipped
    }
  }

  /// Reads the trace to its end, reports what could not be read, and returns the exhausted input.
  ///
  /// - Parameter rereadable: the same files, if the command reads them more than once.
  func read(
    _ rereadable: RereadableFiles? = nil, symbols: TraceSymbols, reportsErrors: Bool = true,
    _ body: ([TraceEvent], TraceInput.Batch) throws -> Void
  ) throws -> TraceInput {
    let trace = try ProgressMeter.reading(files.paths) {
      try symbols.withOriginals {
        if let kept = rereadable?.kept.take(), kept.symbols === symbols, let trace = try kept.replay(body) {
          return trace
        }
        var trace = try open(rereadable, symbols: symbols)
        try trace.forEachBatch(body)
        return trace
      }
    }
    try LineOptions.reject(unmatched: trace.unmatchedPatterns)
    if reportsErrors { Console.say(errorsOf: trace, continued: options.skipsBadLines) }
    return trace
  }

  /// Reads the trace once to learn all its secrets, and under `--redact` its names, before any text is written.
  ///
  /// - Parameter writesValues: whether the output has the values of clients.
  /// - Returns: the files to read again.
  func survey(writesValues: Bool) throws -> RereadableFiles {
    let rereadable = try RereadableFiles(files.paths)
    let symbols = TraceSymbols()
    var appended = AppendedValues()
    _ = try read(rereadable, symbols: symbols, reportsErrors: false) { events, _ in
      if writesValues { appended.add(events) }
    }
    Redaction.apply(to: symbols)
    try appended.requireNoSecret(symbols)
    return rereadable
  }

  func open(_ rereadable: RereadableFiles? = nil, symbols: TraceSymbols) throws -> TraceInput {
    try TraceInput(sources: rereadable?.sources() ?? files.open(), options: options, symbols: symbols)
  }

  /// Checks the trace and reports what could not be read.
  ///
  /// Under `--redact`, the result's symbols show pseudonyms.
  func check(
    _ rereadable: RereadableFiles? = nil, layers: Set<CheckLayer> = Set(CheckLayer.allCases),
    properties: [PropertyKind]? = nil, statistics: StatisticsOptions? = nil, allowed: Set<String> = [],
    keepsStatisticsAtLimit: Bool = false, describesOwnRuns: Bool = true
  ) throws -> CheckResult {
    var checking = CheckOptions(reading: options, layers: layers)
    checking.properties = properties
    checking.statistics = statistics
    checking.keepsStatisticsAtLimit = keepsStatisticsAtLimit
    checking.describesOwnRuns = describesOwnRuns
    checking.allowed = allowed
    var pipes: HeldPipes?
    var result = try ProgressMeter.reading(files.paths) {
      let symbols = TraceSymbols()
      var trace = try open(rereadable, symbols: symbols)
      pipes = trace.holdGuessedPipes()
      rereadable?.kept = KeptTrace(symbols: symbols)
      defer { rereadable?.kept?.input = trace }
      let result = TraceChecker.check(
        &trace, options: checking, symbols: symbols, beside: (rereadable?.kept?.add).asList)
      try LineOptions.reject(unmatched: trace.unmatchedPatterns)
      return result
    }
    Redaction.apply(to: result.symbols)
    withExtendedLifetime(pipes) { result.quoteGuessedLines() }
    Console.say(errorsOf: result.files, refusals: result.refusals, continued: options.skipsBadLines)
    return result
  }
}

extension TraceInput {
  /// Keeps the pipes whose meaning is guessed, so that their lines can be quoted.
  func holdGuessedPipes() -> HeldPipes {
    let pipes = HeldPipes(among: GuessedLines.paths(among: files))
    pipes.allowAnyLength()
    return pipes
  }
}
