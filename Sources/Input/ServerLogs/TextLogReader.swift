// ServerLogs takes the lines of a server's log, and hands on events and groups of error lines. A
// `LogMapping`, compiled from YAML, says what the lines mean. Start with `TextLogReader`, which chooses the
// lines; `LineInterpreter` finds the format, owner, time and rule of each, and `EventBuilder` creates the
// events. For a log without a mapping, `GuessingLogReader` guesses the events, and `MappingDraft` prints
// that reading as a mapping.

package import LoggedErrors
package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads a log through a mapping.
///
/// Lines that have none of the mapping's shapes or match no rule yield no events. A line that begins like a JSON object but is
/// invalid is a bad line. A last line without a newline is skipped if a value in it may be truncated.
///
/// This type moves through the files and their lines, and skips those that cannot matter. `LineInterpreter` reads the others.
package struct TextLogReader: TraceReader {
  var lines: LineReader
  var interpreter: LineInterpreter
  /// Nil unless the file is one of several that may hold the same log.
  package var seams: FileSeams?
  /// Whether `lookAhead()` has yet to survey the first lines.
  var looksAhead = true
  /// Whether the lines are read only to survey them, so that their errors are not kept.
  var isTrial = false
  /// The latest line of a trial.
  private var surveyedLine: [UInt8] = []
  /// Whether the first lines show that the text was copied from a web page.
  private var isFromWebPage = false
  /// Nil unless the file is a search result.
  private var ties: TieOrder?
  private var scan = LineScan()
  private let mapping: LogMapping
  private let symbols: TraceSymbols
  /// The aliases of the whole input.
  private let allNames: ServerAliases

  /// The mapping's dialect, with partial coverage once a line about Raft was skipped or the line order is in doubt.
  package var dialect: SourceDialect {
    var dialect = mapping.dialect
    if interpreter.count.hasSkippedLines || !interpreter.builder.order.doubts.isEmpty {
      dialect.coverage = .partial
    }
    return dialect
  }

  package var tally: ReadingTally { interpreter.count.tally }

  /// Reads the lines of a file; `names` is shared by the readers of one input.
  package init(
    _ lines: LineReader, mapping: LogMapping, symbols: TraceSymbols, names: ServerAliases? = nil
  ) {
    self.init(lines, mapping: mapping, symbols: symbols, names: names, recordsEvents: false)
  }

  init(
    _ lines: LineReader, mapping: LogMapping, symbols: TraceSymbols, names: ServerAliases?,
    recordsEvents: Bool
  ) {
    self.lines = lines
    self.mapping = mapping
    self.symbols = symbols
    allNames = names ?? ServerAliases(symbols: symbols)
    interpreter = LineInterpreter(of: lines, mapping, symbols, allNames)
    if recordsEvents {
      interpreter.record = LineRecord()
      interpreter.builder.filledEvents = []
    }
  }

  /// Starts the part of `prepare` that other threads can do.
  package func beginPreparing() {
    lines.unwrap(.cautious)
    lines.beginExamination()
  }

  /// Puts the lines in order and announces their clusters; call it for all files of an input before reading any.
  ///
  /// - Returns: what the order stage saw of the lines, at the first call.
  @discardableResult
  package func prepare() -> ExaminedLines? {
    beginPreparing()
    // The author of a mapping wants to see its lines where they are in the file.
    let examined = lines.restoreOrder {
      interpreter.record == nil && OwnerSurvey.showsOneServerPerSource($0, mapping)
    }
    guard let examined else { return nil }

    for scope in OwnerSurvey.scopes(of: lines, mapping, scopeOfFile: interpreter.builder.owners.scopeOfFile) {
      allNames.expect(scope: scope)
    }
    return examined
  }

  /// A reader for the next file that keeps this reader's state; nil if that file does not continue the log.
  package func continued() -> TextLogReader? {
    guard let seam = seams?.seam, let next = seams?.next else { return nil }
    var reader = self
    reader.lines = next
    reader.interpreter.fileName = next.name
    reader.interpreter.writers.beginFile()
    reader.interpreter.count.continueLog(in: next, isPartial: dialect.coverage == .partial)
    reader.seams?.advance()
    let offset = UInt32(clamping: reader.interpreter.count.offset)
    symbols.note(
      TraceSymbols.Sequel(file: symbols.file(next.name), offset: offset), of: interpreter.builder.file)
    reader.beginFile(after: seam)
    return reader
  }

  private mutating func beginFile(after seam: FileSeams.Seam? = nil) {
    // The author of a mapping wants to see its lines where they are in the file.
    ties = interpreter.record == nil ? TieOrder(of: lines, mapping) : nil
    if lines.unwrapping.renumbers { symbols.note(lines.unwrapping, of: symbols.file(lines.name)) }
    if lines.unwrapping.isReversed { symbols.noteTurned(interpreter.builder.file) }
    interpreter.count.tally.repeatedLines += lines.unwrapping.copyCount
    interpreter.builder.order.begin(lines.unwrapping, offset: interpreter.count.offset, after: seam)
    interpreter.builder.owners.isExport = lines.isUnwrapped
    interpreter.times.strays = lines.unwrapping.strayTimes
  }

  private mutating func lookAhead() {
    looksAhead = false
    prepare()
    beginFile()
    let prefix = lines.prefix(LineReader.probeLength)
    isFromWebPage = PageText.occurs(in: prefix)
    interpreter.ends.survey(prefix)
    interpreter.writers.expectsSeveral = WrapperDetector.isClusterDump(prefix)
    symbols.calendar.learnDateOrder(from: prefix)
    interpreter.frames = FrameReading(mapping, prefix: prefix)
    let survey = OwnerSurvey(of: lines, mapping, interpreter.frames)
    interpreter.builder.owners.expect(survey)
    if survey.hasSeveralSources { symbols.filesOfSeveralSources.insert(interpreter.builder.file) }
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let start = events.count
    var result = Result<Bool, ReadingError>.success(true)
    while events.count < start + 256, case .success(true) = result {
      result = Result { () throws(ReadingError) in try readLine(into: &events) }
    }
    interpreter.times.repair(&events, from: start)
    interpreter.count.tally.orderDoubts = interpreter.builder.order.doubts
    if ties?.hasTies == true { symbols.doubtOrder(of: .ties, in: interpreter.builder.file) }
    try refuseHiddenOwners(in: &events, from: start)
    return try result.get()
  }

  package mutating func release(into events: inout [TraceEvent]) { interpreter.release(into: &events) }

  /// Withdraws the latest events and throws if they appear to mix groups or servers that the frames do not name.
  private mutating func refuseHiddenOwners(in events: inout [TraceEvent], from start: Int)
    throws(ReadingError)
  {
    guard let found = interpreter.frames.contradiction(in: events[start...], symbols) else { return }
    release(into: &events)
    interpreter.count.tally.events = max(0, tally.events - (events.count - start))
    events.removeSubrange(start...)
    throw ReadingError(
      file: symbols.path(of: interpreter.builder.file), found: found,
      expected:
        "one Raft group and one server per file. The lines may be from several, and this logger's format "
        + "does not say which. Split the file, or add a field such as group=ID or node_id=ID to each line")
  }

  /// Reads one line; false at the end of the input.
  mutating func readLine(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let lines = lines
    do throws(ReadingError) {
      if looksAhead { lookAhead() }
      skipIrrelevantLines()
      guard let line = try lines.next() else {
        if !lines.isGrowing { try endFile(into: &events) }
        return false
      }
      enter(line)
      let before = interpreter.count.tally.events
      try lines.withBytes(of: line) { (bytes) throws(ReadingError) in try read(bytes, line, into: &events) }
      if interpreter.count.tally.events == before { interpreter.count.tally.linesWithoutEvents += 1 }
      return true
    } catch {
      if case .lineTooLong = error.kind { interpreter.count.tally.lines += 1 }
      if error.linesBehindAreReadable {
        interpreter.count.tally.badLines += 1
      } else {
        release(into: &events)
      }
      throw error
    }
  }

  private mutating func skipIrrelevantLines() {
    guard interpreter.matcher.filtersLongFile, !isTrial else { return }
    if !scan.hasBegun, let filter = mapping.filter {
      scan.begin(in: lines, filter, interpreter.writers.errorLog.filter)
    }
    guard interpreter.needsOnlyHits, !isFromWebPage, ties == nil, seams?.needsLines != true else { return }
    scan.skipIrrelevantLines(of: lines, &interpreter.count, &interpreter.writers)
    interpreter.reading = .otherShape
  }

  private mutating func endFile(into events: inout [TraceEvent]) throws(ReadingError) {
    let next = seams?.seam == nil ? nil : seams?.next
    if let next { try interpreter.settleDoubt(before: next.prefix(1024).span, into: &events) }
    try interpreter.settleLastDoubt(into: &events)
    if next == nil { release(into: &events) }
  }

  /// Counts a line, and notes what its equal timestamps leave open.
  private mutating func enter(_ line: LineReader.Line) {
    interpreter.count.tally.lines += 1
    guard let ties else { return interpreter.count.latestLine = line.number }
    interpreter.count.latestLine =
      lines.unwrapping.isReversed ? line.number : max(line.number, interpreter.count.latestLine)
    interpreter.builder.unsettledVariables = ties.takeUnsettledVariables(ofLine: line.number)
    if ties.isShuffled { interpreter.builder.order.noteShuffledInstants() }
  }

  /// Finds the writer of a line, and passes the line to the mapping and to that writer's error log.
  private mutating func read(
    _ bytes: Span<UInt8>, _ line: LineReader.Line, into events: inout [TraceEvent]
  ) throws(ReadingError) {
    let origin = lines.origin
    let number = interpreter.count.offset + line.number
    if let novelty = seams?.consider(bytes, origin), novelty != .new {
      return interpreter.count.skipOverlap(bytes, line, novelty, &interpreter.matcher)
    }
    if isTrial, repeatsUnreadLine(bytes) { return }
    interpreter.count.tally.noteRemark(bytes, line: line.number)
    try interpreter.settleDoubt(before: bytes, into: &events)
    let survey = begin(bytes, number, origin)
    defer { end(bytes, number, origin, survey) }
    if let joined = interpreter.frames.folds?.replacement(at: interpreter.count.tally.lines - 1) {
      let text = isFromWebPage ? PageText.line(joined.span) : joined
      try interpreter.read(text.span, line, origin, isCertain: true, into: &events)
    } else if isFromWebPage {
      try interpreter.read(PageText.line(bytes).span, line, origin, into: &events)
    } else if line.isTerminated, !survey.needsMatch, interpreter.canSkip(bytes, survey.hit) {
      interpreter.reading = .otherShape
    } else {
      try interpreter.read(bytes, line, origin, into: &events)
    }
  }

  /// Whether a line equals the one before it, which matched no rule, so that a survey learns nothing from it.
  private mutating func repeatsUnreadLine(_ bytes: Span<UInt8>) -> Bool {
    let line = bytes.copied
    defer { surveyedLine = line }
    let wasUnread = interpreter.reading == .noRule || interpreter.reading == .otherShape
    return wasUnread && lines.origin.source == nil && line == surveyedLine
  }

  /// What is known about a line before it is matched.
  private struct Survey {
    let role: FileWriters.Role
    let hit: BlockScan.Hit?
    /// Whether the line before it was pasted from another log, so that only the match shows whose it is.
    let followsPaste: Bool
    var error: ErrorLog.Candidate?
    /// Whether the match is needed to know its writer or its server, even if no rule can apply.
    var needsMatch = false
  }

  @inline(__always)
  private mutating func begin(_ bytes: Span<UInt8>, _ number: Int, _ origin: LineOrigin) -> Survey {
    let position = SourcePosition(file: interpreter.builder.file, line: UInt32(clamping: number))
    let role = interpreter.writers.enter(bytes, origin, at: position)
    if role == .component { interpreter.writers.errorLog.skip(through: bytes, number: number) }
    var survey = Survey(
      role: role, hit: scan.examine(bytes), followsPaste: interpreter.builder.owners.pasted.isActive)
    if !isTrial, role == .program, !survey.followsPaste {
      survey.error = interpreter.writers.errorLog.candidate(
        bytes, number: number, hit: survey.hit, tag: origin.source?.program)
    }
    let hasErrorOfUnknownOwner =
      survey.error != nil
      && (interpreter.builder.owners.namesServersBySource || interpreter.writers.errorLog.isInDoubt)
    survey.needsMatch =
      role == .frame || interpreter.writers.needsSample || survey.followsPaste || hasErrorOfUnknownOwner
    interpreter.evidence = WriterEvidence()
    return survey
  }

  @inline(__always)
  private mutating func end(_ bytes: Span<UInt8>, _ number: Int, _ origin: LineOrigin, _ survey: Survey) {
    let evidence = interpreter.evidence
    var error = survey.error
    if !evidence.isRecognized || evidence.namesServer {
      interpreter.builder.owners.pasted.endPassage(at: number)
    }
    if interpreter.builder.owners.pasted.contains(number) {
      error = nil
    } else if !isTrial, survey.role == .program {
      if survey.followsPaste {
        error = interpreter.writers.errorLog.candidate(bytes, number: number, hit: survey.hit)
      }
      interpreter.noteRecognition(ofLine: number)
    }
    if survey.role == .program {
      interpreter.writers.leave(
        bytes, hasFormat: evidence.hasFormat, showsRaft: evidence.showsRaft,
        server: interpreter.builder.owners.sourceOwner.server)
    }
    if evidence.isFailedStart, !isTrial { error = interpreter.writers.errorLog.failedStart(error) }
    if let error { interpreter.keep(error, bytes, number, origin, survey.hit?.stamp) }
  }
}

extension TextLogReader: ErrorKeepingReader {
  package var loggedErrors: FileErrors { interpreter.loggedErrors(of: lines) }
}
