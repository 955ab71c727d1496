import RaftTraceChecker
import TraceFormat

/// The files that a command reads, with the options for reading them.
struct CommandInput {
  let options: ReadingOptions
  let files: InputFiles
  /// Everything that the command reads, which none of its outputs may replace.
  let protected: ProtectedFiles

  /// Lists the files of folders, and reports those that are skipped.
  init(_ paths: [String], options: ReadingOptions, mappings: [String]) throws {
    self.options = options
    files = try InputFiles(paths, options: options)
    protected = ProtectedFiles(inputs: paths + files.paths + mappings)
    for omission in files.omissions { Console.say("raft-trace: \(omission)") }
  }

  /// Reads the trace to its end, reports what could not be read, and returns the exhausted input.
  ///
  /// - Parameter rereadable: the same files, if the command reads them more than once.
  func read(
    _ rereadable: RereadableFiles? = nil, symbols: TraceSymbols, reportsErrors: Bool = true,
    _ body: ([TraceEvent], TraceInput.Batch) throws -> Void
  ) throws -> TraceInput {
    let trace = try ProgressMeter.reading(files.paths) {
      var trace = try open(rereadable, symbols: symbols)
      try trace.forEachBatch(body)
      return trace
    }
    if reportsErrors { Console.say(errorsOf: trace, continued: options.skipsBadLines) }
    return trace
  }

  /// Reads the trace as `read` does, while another thread analyzes its events.
  func analyze(symbols: TraceSymbols, with analysis: @escaping TraceInput.Analysis) throws -> TraceInput {
    let trace = try ProgressMeter.reading(files.paths) {
      var trace = try open(symbols: symbols)
      trace.forEachBatch(passTo: [analysis], usesThreads: Platform.processorCount > 1)
      return trace
    }
    Console.say(errorsOf: trace, continued: options.skipsBadLines)
    return trace
  }

  func open(_ rereadable: RereadableFiles? = nil, symbols: TraceSymbols) throws -> TraceInput {
    try TraceInput(sources: rereadable?.sources() ?? files.open(), options: options, symbols: symbols)
  }

  /// Checks the trace and reports what could not be read.
  func check(
    _ rereadable: RereadableFiles? = nil, layers: Set<CheckLayer> = Set(CheckLayer.allCases),
    properties: [PropertyName]? = nil, statistics: StatisticsOptions? = nil
  ) throws -> CheckResult {
    var checking = CheckOptions(reading: options, layers: layers, properties: properties)
    checking.statistics = statistics
    let result = try ProgressMeter.reading(files.paths) {
      try TraceChecker.check(sources: rereadable?.sources() ?? files.open(), options: checking)
    }
    Console.say(errorsOf: result.files, refusals: result.refusals, continued: options.skipsBadLines)
    return result
  }
}
