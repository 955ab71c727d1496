// RaftTraceChecker takes files or events, and hands on a `CheckResult`: the `CheckReport`, which holds what
// is proven, and the `Diagnosis`, which explains it. Start with `TraceChecker.check(paths:options:)`. Its
// `CheckPass` gives the same events to the checker and the statistics, and `LiveCheck` serves
// `check --follow`. The target re-exports the diagnosis.

public import TraceFormat

/// Checks a trace, either from files or event by event.
///
/// To check files or folders, call ``check(paths:options:)``:
///
/// ```swift
/// let result = try TraceChecker.check(paths: ["n1.log", "n2.log", "n3.log"])
/// if result.verdict == .violates { report(result.violations) }
/// ```
///
/// To check events that a program produces, create a checker, pass each event to ``consider(_:dialect:input:)``, and call
/// ``finish()``. The events of one server must come in the order of its lines; those of different servers may come in any
/// order. Memory grows with servers, groups and terms, not with the length of the trace.
public struct TraceChecker {
  private var checker: EventChecker

  /// Begins a check with the given layers, for events whose numbers `symbols` resolves.
  public init(symbols: TraceSymbols, layers: Set<CheckLayer> = Set(CheckLayer.allCases)) {
    checker = EventChecker(symbols: symbols, layers: layers)
  }

  /// The descriptions of all properties, in the order of `PropertyKind.all`.
  package static var descriptions: [PropertyDescription] { PropertyKind.all.map { PropertyDescription($0) } }

  /// Takes in the events of a batch, with its gaps and assumed restarts.
  package mutating func consider(_ events: [TraceEvent], in batch: TraceInput.Batch) {
    checker.consider(events, in: batch)
  }

  /// Takes in the next event of a source.
  ///
  /// - Parameters:
  ///   - event: an event whose numbers come from the checker's symbols.
  ///   - dialect: what the checker may assume about the source.
  ///   - input: distinguishes the sources of one trace, as `TraceInput.Batch.source` does.
  public mutating func consider(_ event: TraceEvent, dialect: SourceDialect, input: Int = 0) {
    checker.consider(event, dialect: dialect, input: input)
  }

  /// Records that a line of an input could not be read, so that any of its servers may have restarted there.
  ///
  /// What was proven before stays proven; facts that hold only within one incarnation are no longer compared.
  public mutating func noteGap(dialect: SourceDialect, input: Int = 0) {
    checker.noteGap(dialect: dialect, input: input)
  }

  /// Ends the check and draws the conclusions.
  public mutating func finish() -> CheckReport { checker.finishInput(tellsChapters: true) }

  /// Checks files, or folders of files, as one trace, exactly as `raft-trace check` does; `-` is standard input.
  ///
  /// - Throws: why a file cannot be opened, or why none was recognized. Errors within a file are in `readErrors`.
  public static func check(paths: [String], options: CheckOptions = CheckOptions()) throws(ReadingError)
    -> CheckResult
  {
    let files = try InputFiles(paths, options: options.reading)
    var result = try check(sources: try files.open(), options: options)
    result.omissions = files.omissions
    return result
  }

  /// Checks streams or bytes in memory as one trace.
  ///
  /// - Throws: why no source was recognized. Errors within a source are in `readErrors`.
  public static func check(
    sources: [ByteSource], options: CheckOptions = CheckOptions(), symbols: TraceSymbols = TraceSymbols()
  ) throws(ReadingError) -> CheckResult {
    var input = try TraceInput(sources: sources, options: options.reading, symbols: symbols)
    return check(&input, options: options, symbols: symbols, beside: [])
  }

  /// Checks an input, and passes its batches to other analyses too.
  package static func check(
    _ input: inout TraceInput, options: CheckOptions, symbols: TraceSymbols,
    beside others: [TraceInput.Analysis]
  ) -> CheckResult {
    var pass = CheckPass(options, symbols: symbols)
    pass.consider(&input, beside: others)
    return pass.finish(input)
  }
}
