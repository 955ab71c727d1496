import TraceEvents
import TraceIO
import TraceReading

/// Takes the text of one line through the stages that understand it: its format or frame, its owner, its time and its rule.
///
/// `TextLogReader` chooses the lines, and `EventBuilder` creates the events.
struct LineInterpreter {
  var matcher: LineMatcher
  var frames = FrameReading()
  var times = LineTimes()
  var writers: FileWriters
  var builder: EventBuilder
  var count: LineCount
  /// The name of the file for errors.
  var fileName: String
  /// What became of the latest line, and what it shows about its writer.
  var reading = LineReading.otherShape
  var evidence = WriterEvidence()
  /// Nil unless a mapping is tested or drafted.
  var record: LineRecord?
  var ends = LineEnds()
  /// A line whose last number may be truncated, held until the next line decides.
  private var doubtful: (bytes: [UInt8], line: LineReader.Line, origin: LineOrigin, endsInCount: Bool)?

  init(of lines: LineReader, _ mapping: LogMapping, _ symbols: TraceSymbols, _ names: ServerAliases) {
    builder = EventBuilder(ofFile: lines.name, mapping, symbols, names)
    matcher = LineMatcher(mapping)
    writers = FileWriters(mapping.errors, symbols)
    count = LineCount(of: lines, mapping)
    fileName = lines.name
  }

  /// Whether no stage has to see the lines that lack the mapping's keywords.
  ///
  /// A call that is not inlined copies the whole interpreter, once for each line.
  @inline(__always)
  var needsOnlyHits: Bool {
    writers.ignoresRoutineLines && matcher.filtersLongFile && record == nil && doubtful == nil
      && !count.tally.tests.isActive && frames.library == nil && frames.folds == nil
  }

  /// Whether the mapping's filter shows that a line cannot matter; headings and comments may name a server.
  mutating func canSkip(_ line: Span<UInt8>, _ hit: BlockScan.Hit?) -> Bool {
    guard record == nil, line.count > 0, !line[0].isOne(of: "=#") else { return false }
    return matcher.skips(line, hasWord: hit?.hasMappingWord)
      && frames.library?.keywords.occurs(in: line) != true
  }

  /// Reads the held `doubtful` line if the next line is from the same log; otherwise skips it as truncated.
  mutating func settleDoubt(
    before next: Span<UInt8>, into events: inout [TraceEvent]
  ) throws(ReadingError) {
    guard let (bytes, line, origin, endsInCount) = doubtful else { return }
    doubtful = nil
    if LineEnds.areFromSameLog(bytes.span, next), endsInCount || !ends.isCut(bytes.span, before: next) {
      try read(bytes.span, line, origin, isCertain: true, into: &events)
    } else {
      count.skipTruncated(bytes.span, line)
    }
  }

  /// Decides on the held line at the end of the log.
  mutating func settleLastDoubt(into events: inout [TraceEvent]) throws(ReadingError) {
    guard let (bytes, line, origin, endsInCount) = doubtful.take() else { return }
    // A smaller count than before is no sign of truncation in a last line that has its newline.
    guard endsInCount else { return count.skipTruncated(bytes.span, line) }
    try read(bytes.span, line, origin, isCertain: true, into: &events)
  }

  mutating func release(into events: inout [TraceEvent]) {
    builder.finish(into: &events, &count)
    if let time = builder.latestTime.take() { writers.errorLog.latestTime = time }
  }

  /// Matches a line and creates its events; `isCertain` skips the test for a truncated last number.
  mutating func read(
    _ line: Span<UInt8>, _ place: LineReader.Line, _ origin: LineOrigin, isCertain: Bool = false,
    into events: inout [TraceEvent]
  ) throws(ReadingError) {
    let hasCarriageReturn = line.count > 0 && line[line.count - 1] == UInt8(ascii: "\r")
    let whole = line.extracting(droppingLast: hasCarriageReturn ? 1 : 0)
    let line = place
    reading = .otherShape
    builder.filledEvents?.removeAll()
    let outcome: LineMatcher.Outcome
    let contents: Range<Int>
    do throws(JSONError) {
      (outcome, contents) = try matcher.matchBeforeBlanks(whole)
    } catch {
      return try read(whole, invalidBy: error, line, origin, into: &events)
    }
    if let tear = matcher.tear(outcome, whole.extracting(contents)) {
      return try read(whole, tornAt: contents.lowerBound + tear, line, origin, into: &events)
    }
    evidence.hasFormat = matcher.isDistinctive(outcome)
    if let shape = outcome.shape {
      evidence.isRecognized = outcome.isRule || matcher.mapping.shapes[shape].hasTime
    }
    if let framed = frames.match(whole, outcome, contents, &matcher) {
      return try read(framed, in: whole, line, origin, isCertain: isCertain, into: &events)
    }
    if writers.hasSeveral, matcher.isOnlyAboutEnd(outcome), writers.isForeign {
      return evidence.hasFormat = false
    }
    let bytes = whole.extracting(contents)
    if times.usesCollector != false {
      times.collectorTime =
        origin.time.map { UInt64(bitPattern: $0) }
        ?? (contents.lowerBound == 0 ? nil : LineEnvelope.time(of: whole))
    }
    if !builder.owners.enterHeading(whole), outcome != .otherShape {
      let outer = matcher.outerSource(of: whole, before: contents.lowerBound, outcome, origin)
      enter(outer ?? builder.owners.heading ?? frames.source, origin, bytes, outcome)
    }
    if outcome == .otherShape || !outcome.isRule && contents.lowerBound > 0, line.isTerminated {
      count.noteUnread(whole, line, .unknownFormat)
    }
    try read(bytes, of: whole, line, origin, outcome, isCertain: isCertain, isWhole: false, into: &events)
  }

  /// Handles a line that begins like a JSON object but is none.
  private mutating func read(
    _ whole: Span<UInt8>, invalidBy error: JSONError, _ line: LineReader.Line, _ origin: LineOrigin,
    into events: inout [TraceEvent]
  ) throws(ReadingError) {
    if let tear = TornLine.secondHeader(of: whole, inLast: whole.count) {
      return try read(whole, tornAt: tear, line, origin, into: &events)
    }
    guard !line.isTerminated, error.isOfMissingBytes else {
      count.noteUnread(whole, line, .unparsed)
      // An indented line continues a dump, such as an Erlang term.
      let afterBrace = whole.byte(whole.skipping(from: 0) { $0.is(" ") } + 1)
      if whole.byte(0).is(" "), afterBrace.isLetter || afterBrace.is("{") { return }
      if writers.hasSeveral, writers.isForeign { return }
      throw error.reading(file: fileName, line: line.number)
    }
    leaveCut(whole, line, .otherShape)
  }

  private mutating func read(
    _ framed: FramedMessage, in whole: Span<UInt8>, _ line: LineReader.Line, _ origin: LineOrigin,
    isCertain: Bool,
    into events: inout [TraceEvent]
  ) throws(ReadingError) {
    evidence.hasFormat = true
    evidence.isRecognized = true
    let start = LinePrefix.contents(of: whole)?.lowerBound ?? 0
    let collector = LineEnvelope.source(of: whole, before: start).flatMap {
      $0.kind == .collector ? $0 : nil
    }
    enter(
      collector ?? origin.source ?? frames.source ?? builder.owners.heading, origin, framed.text.span,
      framed.outcome)
    times.collectorTime = origin.time.map { UInt64(bitPattern: $0) }
    try read(
      framed.text.span, of: whole, line, origin, framed.outcome, isCertain: isCertain,
      isWhole: framed.isEnclosed,
      into: &events)
  }

  /// Skips a line that is cut off, and reads the one that it runs into.
  private mutating func read(
    _ both: Span<UInt8>, tornAt tear: Int, _ line: LineReader.Line, _ origin: LineOrigin,
    into events: inout [TraceEvent]
  ) throws(ReadingError) {
    var start = tear
    // The recursion ends at once, however many lines run into each other.
    while let next = TornLine.secondHeader(of: both.extracting(start...), inLast: both.count - start) {
      start += next
    }
    count.skipTruncated(both.extracting(first: start), line)
    try read(both.extracting(start...), line, origin, into: &events)
  }

  private mutating func enter(
    _ source: LineSource?, _ origin: LineOrigin, _ bytes: Span<UInt8>, _ outcome: LineMatcher.Outcome
  ) {
    // A process that fails as it starts may log nothing else that a rule reads, and one that showed nothing can contradict nothing.
    let follows =
      source?.process.isEmpty == false
      && (writers.isSuccessor || matcher.isOnlyAboutEnd(outcome)
        || !writers.showsRaft && builder.owners.sourceOwner.subject.isUnknown)
    let begins = matcher.begins(outcome).map { $0 || follows }
    builder.owners.enter(source, origin, program: matcher.source(of: outcome, in: bytes), begins: begins)
  }

  /// Reads the matched part of a line unless a value may be cut; `isWhole` says that a frame encloses it.
  private mutating func read(
    _ bytes: Span<UInt8>, of whole: Span<UInt8>, _ line: LineReader.Line, _ origin: LineOrigin,
    _ outcome: LineMatcher.Outcome, isCertain: Bool, isWhole: Bool, into events: inout [TraceEvent]
  ) throws(ReadingError) {
    let fillsTerminal =
      whole.count == ends.terminalWidth && outcome.isRule && !origin.isDelimited && record == nil
    guard line.isTerminated && !fillsTerminal || isWhole || matcher.isWhole(outcome, bytes) else {
      return leaveCut(bytes, line, outcome)
    }
    if !isCertain, !origin.isDelimited, record == nil, case .rule(_, let pattern) = outcome {
      let mayFall = matcher.mapping.patterns[pattern].template.endsInCount
      switch ends.consider(whole.extracting(0..<PageText.end(of: whole)), mayFall: mayFall) {
      case .whole: break
      case .cut: return leaveCut(bytes, line, outcome)
      case .doubtful:
        doubtful = (whole.copied, line, origin, mayFall && line.isTerminated)
        return
      }
    }
    record?.take(bytes, outcome, &matcher)
    do throws(LineFault) {
      try addEvents(of: bytes, line, outcome, to: &events)
    } catch {
      count.noteUnread(whole, line, .unparsed)
      throw ReadingError(file: fileName, line: line.number, kind: error.kind)
    }
    if let time = builder.latestTime.take() { writers.errorLog.latestTime = time }
    if !builder.mapping.isFromKnownSystem {
      count.noteIfUnread(bytes, number: line.number, outcome, reading, matcher)
    }
  }

  /// Skips a line that may be truncated: `at index 14` may be the start of `at index 147`.
  private mutating func leaveCut(
    _ bytes: Span<UInt8>, _ line: LineReader.Line, _ outcome: LineMatcher.Outcome
  ) {
    reading = .cut
    count.skipTruncated(bytes, line)
    record?.take(bytes, outcome, &matcher)
  }
}
