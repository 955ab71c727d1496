import RaftTraceChecker
import TraceFormat
import TraceRendering

/// The result of a minimization, ready to be written.
struct ResultTrace {
  /// The file name that the report uses if the result is not written to a readable trace file.
  static let nameWithoutFile = "trace"

  /// The producer in the header of a minimized trace.
  static let producer = "raft-trace minimize"

  private var trace: RecordedTrace
  private let symbols: TraceSymbols
  private var keepsOriginalServers = true
  private var behaviors: [GroupID: CheckedBehavior] = [:]

  private var events: [TraceEvent] { trace.lines.map(\.event) }
  private var dialect: SourceDialect { SourceDialect(common: trace.dialects) }

  /// - Parameter symbols: the names of the trace that was minimized.
  init(_ minimization: Minimization, symbols: TraceSymbols) {
    trace = minimization.result
    self.symbols = symbols
    if let result = minimization.counterexample {
      behaviors = [result.group: result.behavior]
      return
    }
    // Generated events have no original line, but kept lines retain theirs. If an earlier result is unchanged
    // and its events cite only their own lines (2, 3, … after the header), it counts as generated.
    let isFromOwnFile = events.enumerated().allSatisfy { Int($1.position.line) == $0 + 2 }
    switch minimization.method {
    case .rerun:
      trace.forgetLines()
      keepsOriginalServers = false
    case .untouched where minimization.result.isMinimized && isFromOwnFile: trace.forgetLines()
    case .untouched, .evidence: break
    }
  }

  /// Reads the behavior that TLC computed.
  init(_ shortening: TLCShortening, options: ReadingOptions) throws {
    symbols = TraceSymbols()
    symbols.payloadTexts.isBounded = false
    var input = try TraceInput(
      sources: [ByteSource(bytes: Array(shortening.text.utf8), name: Self.nameWithoutFile)], options: options,
      symbols: symbols)
    trace = RecordedTrace.read(&input).whole
    behaviors = trace.recording.behaviors
    if shortening.isConfirmed { behaviors[TraceSymbols.defaultGroup]?.origin = .shortened }
    behaviors[TraceSymbols.defaultGroup]?.failure = shortening.failure
    Redaction.apply(to: symbols)
  }

  var size: TraceSize {
    TraceSize(
      of: trace, symbols, steps: behaviors.values.first.map { $0.states.count + $0.droppedStates - 1 })
  }

  /// The trace in a format; throws if the format cannot represent it, or only with a secret.
  func bytes(_ format: OutputFormat) throws -> [UInt8] {
    if format.hasClientValues {
      var appended = AppendedValues()
      appended.add(events)
      try appended.requireNoSecret(symbols)
      symbols.payloadTexts.appendsNeedNoSecret = true
    }
    return switch format {
    case .native: native
    case .shiViz: bytes(ShiVizTraceWriter(symbols: symbols, dialect: dialect, producer: Self.producer))
    case .perfetto: bytes(PerfettoTraceWriter(symbols: symbols, dialect: dialect))
    case .itf: bytes(ITFTraceWriter(symbols: symbols, survey: try survey, dialect: dialect))
    case .tlcJSON:
      bytes(TLCTraceWriter(symbols: symbols, survey: try survey, dialect: dialect, part: .steps))
        + bytes(TLCTraceWriter(symbols: symbols, survey: try survey, dialect: dialect, part: .states))
    }
  }

  /// Writes the trace in the native format in memory, and checks it as if it were a file of that name.
  func check(as name: String) throws -> (report: CheckReport, context: ReportContext) {
    let result = try checked(as: name)
    return (result.report, ReportContext(result))
  }

  func checked(as name: String) throws -> CheckResult {
    var options = CheckOptions(reading: readingOptions)
    options.allowed = trace.acceptance.allowedNames
    return try TraceChecker.check(sources: [ByteSource(bytes: native, name: name)], options: options)
  }

  /// Writes the trace in the native format in memory, and reads its events with the symbols of its check.
  func read(as name: String, symbols: TraceSymbols) throws -> RecordedTrace {
    var input = try TraceInput(
      sources: [ByteSource(bytes: native, name: name)], options: readingOptions,
      symbols: symbols)
    return RecordedTrace.read(&input).whole
  }

  private var readingOptions: ReadingOptions {
    var options = ReadingOptions(format: .native)
    options.trustsGuess = trace.acceptance.trustsGuess
    return options
  }

  private var native: [UInt8] {
    var writer = NativeTraceWriter(
      symbols: symbols, dialect: trace.dialects.first ?? dialect, producer: Self.producer)
    if keepsOriginalServers { writer.writeIdentities(ofServersIn: events) }
    trace.write(to: &writer)
    writer.write(behaviors: behaviors)
    return writer.takeBytes()
  }

  private func bytes(_ writer: some TraceWriter) -> [UInt8] {
    var writer = writer
    writer.write(items: trace.premises)
    writer.write(events)
    writer.finish()
    return writer.takeBytes()
  }

  private var survey: StateSurvey {
    get throws {
      var survey = StateSurvey(symbols: symbols, dialect: dialect)
      for event in events { survey.consider(event) }
      try survey.requireStates(symbols)
      return survey
    }
  }
}

extension RecordedTrace {
  fileprivate mutating func forgetLines() { for i in lines.indices { lines[i].event.position.line = 0 } }
}
