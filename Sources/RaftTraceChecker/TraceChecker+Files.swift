public import TraceFormat

/// Checks whole inputs, with their stalls and their diagnosis.
extension TraceChecker {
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
