import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// Streams a trace into the writer of another format.
struct Conversion {
  /// The number of events of a complete trace that are read before a header for all sources is written.
  private static let lookaheadMaximum = 100_000

  let input: CommandInput
  let destination: OutputFile
  /// The input's files, which `CommandInput.survey` has already read.
  let files: RereadableFiles
  var symbols = TraceSymbols()

  /// Reads the trace to its end and writes it.
  ///
  /// - Parameter joinsSources: whether the format has one dialect for all sources. Otherwise the header has that of the first.
  func pass<Writer: TraceWriter>(
    joinsSources: Bool = false,
    _ makeWriter: (TraceSymbols, SourceDialect) -> Writer
  ) throws -> TraceInput {
    // The bar would be mixed with a trace that goes to the same terminal.
    if destination.isStream, Console.isTerminal(Platform.standardOutput) {
      return try convert(joinsSources: joinsSources, makeWriter)
    }
    return try ProgressMeter.reading(input.files.paths) {
      try convert(joinsSources: joinsSources, makeWriter)
    }
  }

  private func convert<Writer: TraceWriter>(
    joinsSources: Bool, _ makeWriter: (TraceSymbols, SourceDialect) -> Writer
  ) throws -> TraceInput {
    var trace = try input.open(files, symbols: symbols)
    var first: [(events: [TraceEvent], batch: TraceInput.Batch)] = []
    var events: [TraceEvent] = []
    var count = 0
    while let batch = trace.read(into: &events) {
      first.append((events, batch))
      count += events.count
      events = []
      // A trace may turn out to be incomplete only after some of its lines.
      let mayChange = joinsSources && trace.files.indices.contains { trace.dialect(of: $0).isComplete }
      if count >= (mayChange ? Self.lookaheadMaximum : 1) { break }
    }
    let common = SourceDialect(
      common: trace.files.indices.map(trace.dialect(of:)) + others(in: first.map(\.batch)))
    // Under `--redact`, the symbols show pseudonyms to the writer and original names to the reader.
    Redaction.resume(in: symbols)
    defer { symbols.showOriginals() }
    var writer = makeWriter(symbols, joinsSources ? common : first.last?.batch.dialect ?? common)
    func write(_ events: [TraceEvent], _ batch: TraceInput.Batch) throws {
      Redaction.resume(in: symbols)
      writer.write(events, in: batch)
      symbols.showOriginals()
      if writer.byteCount > 1 << 20 { try destination.write(Redaction.report(writer.takeBytes())) }
    }
    symbols.showOriginals()
    for (events, batch) in first { try write(events, batch) }
    try trace.forEachBatch(write)
    try LineOptions.reject(unmatched: trace.unmatchedPatterns)
    Redaction.resume(in: symbols)
    writer.finish()
    try destination.write(Redaction.report(writer.takeBytes()))
    return trace
  }

  /// Diagnoses the trace, and reads it again to write its events with the periods that the timeline shows.
  mutating func writePerfetto() throws -> TraceInput {
    let result = try ProgressMeter.reading(input.files.paths) { [input, files] in
      try TraceChecker.check(sources: files.sources(), options: CheckOptions(reading: input.options))
    }
    Redaction.apply(to: result.symbols)
    let periods = PerfettoPeriod.all(in: result)
    result.symbols.showOriginals()
    if !periods.isEmpty { symbols = result.symbols }
    return try pass { symbols, _ in
      PerfettoTraceWriter(symbols: symbols, dialect: SourceDialect(), periods: periods)
    }

  }

  /// Reads the trace once to see what it shows, and again for each part of the document.
  func writeStates(as format: OutputFormat) throws -> TraceInput {
    let (survey, hasGuesses) = try survey()
    guard !hasGuesses else {
      throw Console.fail(
        "\(format.rawValue) cannot record that the events are a guess; 'raft-trace explain guess' says how to state their meaning",
        .undecided)
    }
    try survey.requireStates(symbols)
    if survey.dialect.needs[.everyChange] == .suggested { try warnIfVerdictIsLost(in: format) }
    if format == .itf {
      return try pass(joinsSources: true) { ITFTraceWriter(symbols: $0, survey: survey, dialect: $1) }
    }
    _ = try pass(joinsSources: true) {
      TLCTraceWriter(symbols: $0, survey: survey, dialect: $1, part: .steps)
    }
    return try pass(joinsSources: true) {
      TLCTraceWriter(symbols: $0, survey: survey, dialect: $1, part: .states)
    }
  }

  /// Surveys the trace in the dialect that all its sources share, which takes a second pass if the first source differs from it.
  private func survey(in given: SourceDialect? = nil) throws -> (states: StateSurvey, hasGuesses: Bool) {
    var result = given.map { StateSurvey(symbols: symbols, dialect: $0) }
    var dialects: [SourceDialect] = []
    let trace = try input.read(files, symbols: symbols, reportsErrors: false) { events, batch in
      guard !events.isEmpty else { return }
      if !dialects.contains(batch.dialect) { dialects.append(batch.dialect) }
      if result == nil { result = StateSurvey(symbols: symbols, dialect: batch.dialect) }
      for event in events { result?.consider(event) }
    }
    if given == nil, dialects.count > 1 { return try survey(in: SourceDialect(common: dialects)) }
    return (result ?? StateSurvey(symbols: symbols), trace.hasGuesses)
  }

  private func warnIfVerdictIsLost(in format: OutputFormat) throws {
    let result = try TraceChecker.check(
      sources: files.sources(), options: CheckOptions(reading: input.options))
    guard result.report.restsOnWriting else { return }
    Console.say(
      "\(format.rawValue) gets only the values that each line states, which may hide this trace's violation; if each step has its line, in true order, add --every-step"
    )
  }

  /// The dialects of the sources that an earlier conversion joined into one of the files.
  private func others(in batches: [TraceInput.Batch]) -> [SourceDialect] {
    batches.contains { $0.source != $0.file } ? batches.map(\.dialect) : []
  }
}

extension StateSurvey {
  /// Ends the command if no state can be written.
  func requireStates(_ symbols: TraceSymbols) throws {
    if groups.count > 1 {
      let names = groups.map { ReadingError.escape(symbols[$0]) }.joined(separator: ", ")
      throw Console.fail(
        "this format holds only one Raft group, but the trace has several: \(names)", .undecided)
    }
    guard knowsServers else {
      throw Console.fail(
        "no states to write: at least one of term, role, vote, log and commit index must be known for every server throughout the trace",
        .undecided)
    }
  }
}
