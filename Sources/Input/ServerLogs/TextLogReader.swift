/// Reads a log through a mapping.
///
/// Lines that have none of the mapping's shapes or match no rule yield no events. A line that begins like a JSON object but is
/// invalid is a bad line. A last line without a newline is skipped if a value in it may be truncated.
public struct TextLogReader: TraceReader {
  /// The mapping's dialect, with partial coverage once a line about Raft was skipped or the line order is in doubt.
  public var dialect: SourceDialect {
    var dialect = matcher.mapping.dialect
    if tally.linesWithoutServer + tally.linesOnlyInCopy > 0 || skippedLinesOfOlderFile
      || !order.doubts.isEmpty
    {
      dialect.coverage = .partial
    }
    return dialect
  }
  public internal(set) var tally = ReadingTally()

  /// What became of a line; the cases correspond to those of `MappingTest.Reading`.
  enum LineReading: Hashable {
    case otherShape, noRule, noServer, cut, waiting
    /// The rule's line in the mapping.
    case rule(line: Int?)

    var followsRule: Bool { self != .otherShape && self != .noRule && self != .cut }
  }

  struct WriterEvidence {
    var hasFormat = false
    /// Whether the line matches a rule, or a format with a time; other formats fit the lines of many programs.
    var isRecognized = false
    var showsRaft = false
    var beginsProcess = false
    var namesServer = false
  }

  var lastReading = LineReading.otherShape
  /// The events of the latest line with their fields; this and the next three are set only if `recordsEvents`.
  var lastEvents: [FilledEvent] = []
  /// The message of the latest line, or the whole line if it has none.
  var textOfLatestLine = ""
  /// The key that prevented a match, if the latest line's message matched a rule.
  var keyThatDiffers: (key: String, rule: Int?)?
  /// The numbers of the rules that have matched.
  var matchedRules: Set<Int> = []
  /// For each line that matched a rule, the rule's line in the mapping; recorded only if this is not nil.
  var rulesByLine: [Int: Int]?
  /// The number of the latest line; it decreases in a file that is read in reverse.
  private(set) var latestLine = 0
  let recordsEvents: Bool

  var lines: LineReader
  /// Nil unless the file is one of several that may hold the same log.
  package var seams: FileSeams?
  /// How many lines the older files of the log have.
  var lineOffset = 0
  var skippedLinesOfOlderFile = false
  /// Whether `lookAhead()` has yet to survey the first lines.
  var looksAhead = true
  /// Whether the first lines show that the text was copied from a web page.
  private var isFromWebPage = false
  private var ends = LineEnds()
  /// A line whose last number may be truncated, held until the next line decides.
  private var doubtful: (bytes: [UInt8], line: LineReader.Line, origin: LineOrigin, endsInCount: Bool)?
  /// The part of the file that the latest line belongs to.
  var file: FileID
  let symbols: TraceSymbols
  /// The aliases of the whole input.
  private let allNames: ServerAliases
  var matcher: LineMatcher
  /// Built when the first unreadable line has to be searched for election phrases.
  var electionPhrases: ElectionPhrases?
  /// The values captured from the latest line.
  var facts = LineFacts()
  var frames = FrameReading()
  /// The time that a log collector put before the latest line.
  var collectorTime: UInt64?
  /// Whether the collector's times are used, because the first timed line had no other.
  ///
  /// A file uses only one of the two clocks, because they may differ by a time zone or by years.
  var hasCollectorTimes: Bool?
  var years = MixedYears()
  var owners: LineOwnership
  var order: OrderWatch
  /// Nil unless the file is a search result.
  var ties: TieOrder?
  /// The variables that the latest line must not take from other lines, because one with the same timestamp sets them.
  var unsettledVariables: [Int] = []
  var carried: CarriedValues
  var held = HeldEvents()
  var blocks = MembershipBlocks()
  /// Whether the latest line shows a process that failed as it started.
  var isFailedStart = false
  /// The time of the latest line that had one.
  var latestOwnTime: UInt64?
  var writers: FileWriters
  /// What the latest line shows about its writer.
  var evidence = WriterEvidence()
  /// Nil until the file has turned out to be long.
  private var scan: BlockScan?
  /// Whether the lines are read only to survey them, so that their errors are not kept.
  var isTrial = false
  /// The servers that were given the membership which the mapping declares.
  var withMembers: Set<LineOwner> = []

  /// Reads the lines of a file; `names` is shared by the readers of one input.
  public init(
    _ lines: LineReader, mapping: LogMapping, symbols: TraceSymbols, names: ServerAliases? = nil
  ) {
    self.init(lines, mapping: mapping, symbols: symbols, names: names, recordsEvents: false)
  }

  init(
    _ lines: LineReader, mapping: LogMapping, symbols: TraceSymbols, names: ServerAliases?,
    recordsEvents: Bool
  ) {
    self.lines = lines
    self.symbols = symbols
    self.recordsEvents = recordsEvents
    allNames = names ?? ServerAliases(symbols: symbols)
    file = symbols.file(lines.name)
    order = OrderWatch(of: file, isFromKnownSystem: mapping.isFromKnownSystem)
    owners = LineOwnership(ofFile: lines.name, mapping: mapping, names: allNames)
    matcher = LineMatcher(mapping)
    writers = FileWriters(mapping.errors, symbols)
    carried = CarriedValues(variableCount: mapping.variables.count)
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
    let mapping = matcher.mapping
    beginPreparing()
    // The author of a mapping wants to see its lines where they are in the file.
    let examined = lines.restoreOrder { !recordsEvents && OwnerSurvey.showsOneServerPerSource($0, mapping) }
    guard let examined else { return nil }
    for scope in OwnerSurvey.scopes(of: lines, mapping, scopeOfFile: owners.scopeOfFile) {
      allNames.expect(scope: scope)
    }
    return examined
  }

  /// A reader for the next file that keeps this reader's state; nil if that file does not continue the log.
  package func continued() -> TextLogReader? {
    guard let seam = seams?.seam, let next = seams?.next else { return nil }
    var reader = self
    (reader.lines, reader.tally) = (next, ReadingTally())
    reader.writers.beginFile()
    reader.seams?.advance()
    reader.lineOffset += max(tally.lines, latestLine)
    reader.latestLine = 0
    reader.skippedLinesOfOlderFile = dialect.coverage == .partial
    symbols.note(
      TraceSymbols.Sequel(file: symbols.file(next.name), offset: UInt32(clamping: reader.lineOffset)),
      of: file)
    reader.beginFile(after: seam)
    return reader
  }

  private mutating func beginFile(after seam: FileSeams.Seam? = nil) {
    // The author of a mapping wants to see its lines where they are in the file.
    ties = recordsEvents ? nil : TieOrder(of: lines, matcher.mapping)
    if lines.unwrapping.renumbers { symbols.note(lines.unwrapping, of: symbols.file(lines.name)) }
    if lines.unwrapping.isReversed { symbols.noteTurned(file) }
    tally.repeatedLines += lines.unwrapping.copyCount
    order.begin(lines.unwrapping, offset: lineOffset, after: seam)
    owners.isExport = lines.isUnwrapped
  }

  public mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let start = events.count
    var result = Result<Bool, ReadingError>.success(true)
    while events.count < start + 256, case .success(true) = result {
      result = Result { () throws(ReadingError) in try readLine(into: &events) }
    }
    tally.orderDoubts = order.doubts
    if ties?.hasTies == true { symbols.doubtOrder(of: .ties, in: file) }
    try refuseHiddenOwners(in: &events, from: start)
    return try result.get()
  }

  public mutating func release(into events: inout [TraceEvent]) {
    owners.finish()
    takeReleases(into: &events)
    held.releaseAll(to: &events)
  }

  /// Reads one line; false at the end of the input.
  mutating func readLine(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let lines = lines
    do throws(ReadingError) {
      if looksAhead { lookAhead() }
      if scan == nil, matcher.filtersLongFile { beginScan() }
      if needsOnlyHits { skipIrrelevantLines() }
      guard let line = try lines.next() else {
        if lines.isGrowing { return false }
        let next = seams?.seam == nil ? nil : seams?.next
        if let next { try settleDoubt(before: next.prefix(1024).span, into: &events) }
        if let (bytes, line, origin, endsInCount) = doubtful.take() {
          // A smaller count than before is no sign of truncation in a last line that has its newline.
          if endsInCount {
            try read(bytes.span, line, origin, isCertain: true, into: &events)
          } else {
            skipTruncated(bytes.span, line)
          }
        }
        if next == nil { release(into: &events) }
        return false
      }
      tally.lines += 1
      latestLine = ties == nil || lines.unwrapping.isReversed ? line.number : max(line.number, latestLine)
      if let ties {
        unsettledVariables = ties.takeUnsettledVariables(ofLine: line.number)
        if ties.isShuffled { order.noteShuffledInstants() }
      }
      let before = tally.events
      try lines.withBytes(of: line) { (bytes) throws(ReadingError) in
        if let novelty = seams?.consider(bytes, lines.origin), novelty != .new {
          return skipOverlap(bytes, line, novelty)
        }
        tally.noteRemark(bytes, line: line.number)
        try settleDoubt(before: bytes, into: &events)
        let position = SourcePosition(file: file, line: UInt32(clamping: lineOffset + line.number))
        let role = writers.enter(bytes, lines.origin, at: position)
        if role == .component { writers.errorLog.skip(through: bytes, number: lineOffset + line.number) }
        let hit = scan?.examine(bytes)
        let (number, wasPasted) = (lineOffset + line.number, owners.pasted.isActive)
        let keepsErrors = !isTrial && role == .program
        var error =
          keepsErrors && !wasPasted
          ? writers.errorLog.candidate(bytes, number: number, hit: hit, tag: lines.origin.source?.program)
          : nil
        (isFailedStart, evidence) = (false, WriterEvidence())
        defer {
          if !evidence.isRecognized || evidence.namesServer { owners.pasted.endPassage(at: number) }
          if owners.pasted.contains(number) {
            error = nil
          } else if keepsErrors {
            if wasPasted { error = writers.errorLog.candidate(bytes, number: number, hit: hit) }
            if evidence.isRecognized {
              writers.errorLog.recognize(
                line: number, showsRaft: evidence.showsRaft, beginsProcess: evidence.beginsProcess)
            }
          }
          if role == .program {
            writers.leave(
              bytes, hasFormat: evidence.hasFormat, showsRaft: evidence.showsRaft,
              server: owners.sourceOwner.server)
          }
          if let error = isFailedStart && !isTrial ? writers.errorLog.failedStart(error) : error {
            keep(error, bytes, line, hit?.stamp)
          }
        }
        if let joined = frames.folds?.replacement(at: tally.lines - 1) {
          let text = isFromWebPage ? PageText.line(joined.span) : joined
          try read(text.span, line, lines.origin, isCertain: true, into: &events)
        } else if line.isTerminated, role != .frame, !writers.needsSample, !wasPasted,
          error == nil || !owners.namesServersBySource && !writers.errorLog.isInDoubt, canSkip(bytes, hit)
        {
          lastReading = .otherShape
        } else if isFromWebPage {
          try read(PageText.line(bytes).span, line, lines.origin, into: &events)
        } else {
          try read(bytes, line, lines.origin, into: &events)
        }
      }
      if tally.events == before { tally.linesWithoutEvents += 1 }
      return true
    } catch {
      if case .lineTooLong = error.kind { tally.lines += 1 }
      if error.linesBehindAreReadable {
        tally.badLines += 1
      } else {
        release(into: &events)
      }
      throw error
    }
  }

  private mutating func lookAhead() {
    looksAhead = false
    prepare()
    beginFile()
    let prefix = lines.prefix(LineReader.probeLength)
    isFromWebPage = PageText.occurs(in: prefix)
    writers.expectsSeveral = WrapperDetector.isClusterDump(prefix)
    symbols.calendar.learnDateOrder(from: prefix)
    frames = FrameReading(matcher.mapping, prefix: prefix)
    let survey = OwnerSurvey(of: lines, matcher.mapping, frames)
    owners.expect(survey)
    if survey.hasSeveralSources { symbols.filesOfSeveralSources.insert(file) }
  }

  /// Whether no stage has to see every line.
  ///
  /// A call that is not inlined copies the whole reader, once for each line.
  @inline(__always)
  private var needsOnlyHits: Bool {
    writers.ignoresRoutineLines && matcher.filtersLongFile && !recordsEvents && !isFromWebPage && ties == nil
      && doubtful == nil && !tally.tests.isActive && frames.library == nil && frames.folds == nil
      && seams?.needsLines != true
  }

  private mutating func beginScan() {
    guard !isTrial, let filter = matcher.mapping.filter else { return }
    let lines = lines
    lines.skipLines { block, _ in
      scan = BlockScan(filter, writers.errorLog.filter, tunedTo: block)
      return (0, 0)
    }
  }

  private mutating func skipIrrelevantLines() {
    let lines = lines
    lines.skipLines { block, number in
      guard let run = scan?.irrelevantLines(in: block), run.lineCount > 0 else { return (0, 0) }
      tally.lines += run.lineCount
      tally.linesWithoutEvents += run.lineCount
      (latestLine, lastReading) = (number + run.lineCount, .otherShape)
      writers.errorLog.skip(through: block.extracting(run.last), number: lineOffset + latestLine)
      return (run.lineCount, run.length)
    }
  }

  /// Whether the mapping's filter shows that a line cannot matter; headings and comments may name a server.
  private mutating func canSkip(_ line: Span<UInt8>, _ hit: BlockScan.Hit?) -> Bool {
    guard !recordsEvents, !isFromWebPage, line.count > 0, line[0] != UInt8(ascii: "="),
      line[0] != UInt8(ascii: "#")
    else { return false }
    return matcher.skips(line, hasWord: hit?.hasMappingWord)
      && frames.library?.keywords.occurs(in: line) != true
  }

  /// Reads the held `doubtful` line if the next line is from the same log; otherwise skips it as truncated.
  private mutating func settleDoubt(
    before next: Span<UInt8>, into events: inout [TraceEvent]
  ) throws(ReadingError) {
    guard let (bytes, line, origin, _) = doubtful else { return }
    doubtful = nil
    if LineEnds.areFromSameLog(bytes.span, next) {
      try read(bytes.span, line, origin, isCertain: true, into: &events)
    } else {
      skipTruncated(bytes.span, line)
    }
  }

  /// Matches a line and creates its events; `isCertain` skips the test for a truncated last number.
  private mutating func read(
    _ line: Span<UInt8>, _ place: LineReader.Line, _ origin: LineOrigin, isCertain: Bool = false,
    into events: inout [TraceEvent]
  ) throws(ReadingError) {
    let hasCarriageReturn = line.count > 0 && line[line.count - 1] == UInt8(ascii: "\r")
    let (whole, line) = (line.extracting(droppingLast: hasCarriageReturn ? 1 : 0), place)
    lastReading = .otherShape
    if recordsEvents { lastEvents = [] }
    let outcome: LineMatcher.Outcome
    let contents: Range<Int>
    do throws(JSONError) {
      (outcome, contents) = try matcher.matchBeforeBlanks(whole)
    } catch {
      if let tear = TornLine.secondHeader(of: whole, inLast: whole.count) {
        return try read(whole, tornAt: tear, line, origin, into: &events)
      }
      guard !line.isTerminated, error.isOfMissingBytes else {
        noteUnread(whole, line, .unparsed)
        // An indented line continues a dump, such as an Erlang term.
        let afterBrace = whole.byte(whole.skipping(from: 0) { $0.is(" ") } + 1)
        if whole.byte(0).is(" "), afterBrace.isLetter || afterBrace.is("{") { return }
        if writers.hasSeveral, writers.isForeign { return }
        throw error.reading(file: lines.name, line: line.number)
      }
      return leaveCut(whole, line, .otherShape)
    }
    if let tear = matcher.tear(outcome, whole.extracting(contents)) {
      return try read(whole, tornAt: contents.lowerBound + tear, line, origin, into: &events)
    }
    evidence.hasFormat = matcher.isDistinctive(outcome)
    if let shape = outcome.shape {
      evidence.isRecognized = outcome.isRule || matcher.mapping.shapes[shape].hasTime
    }
    if let framed = matchFrame(whole, outcome, contents) {
      (evidence.hasFormat, evidence.isRecognized) = (true, true)
      let start = LinePrefix.contents(of: whole)?.lowerBound ?? 0
      let collector = LineEnvelope.source(of: whole, before: start).flatMap {
        $0.kind == .collector ? $0 : nil
      }
      enter(
        collector ?? origin.source ?? sourceOfFrame ?? owners.heading, origin, framed.text.span,
        framed.outcome)
      collectorTime = origin.time.map { UInt64(bitPattern: $0) }
      return try read(
        framed.text.span, of: whole, line, origin, framed.outcome, isCertain: isCertain,
        isWhole: framed.isEnclosed,
        into: &events)
    }
    if writers.hasSeveral, matcher.isOnlyAboutEnd(outcome), writers.isForeign {
      return evidence.hasFormat = false
    }
    let bytes = whole.extracting(contents)
    if hasCollectorTimes != false {
      collectorTime =
        origin.time.map { UInt64(bitPattern: $0) }
        ?? (contents.lowerBound == 0 ? nil : LineEnvelope.time(of: whole))
    }
    if !owners.enterHeading(whole), outcome != .otherShape {
      let outer = matcher.outerSource(of: whole, before: contents.lowerBound, outcome, origin)
      enter(outer ?? owners.heading ?? sourceOfFrame, origin, bytes, outcome)
    }
    if outcome == .otherShape || !outcome.isRule && contents.lowerBound > 0, line.isTerminated {
      noteUnread(whole, line, .unknownFormat)
    }
    try read(bytes, of: whole, line, origin, outcome, isCertain: isCertain, isWhole: false, into: &events)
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
    skipTruncated(both.extracting(first: start), line)
    try read(both.extracting(start...), line, origin, into: &events)
  }

  private mutating func enter(
    _ source: LineSource?, _ origin: LineOrigin, _ bytes: Span<UInt8>, _ outcome: LineMatcher.Outcome
  ) {
    // A process that fails as it starts may log nothing else that a rule reads, and one that showed nothing can contradict nothing.
    let follows =
      source?.process.isEmpty == false
      && (writers.isSuccessor || matcher.isOnlyAboutEnd(outcome)
        || !writers.showsRaft && owners.sourceOwner.subject.isUnknown)
    let begins = matcher.begins(outcome).map { $0 || follows }
    owners.enter(source, origin, program: matcher.source(of: outcome, in: bytes), begins: begins)
  }

  /// Reads the matched part of a line unless a value may be cut; `isWhole` says that a frame encloses it.
  private mutating func read(
    _ bytes: Span<UInt8>, of whole: Span<UInt8>, _ line: LineReader.Line, _ origin: LineOrigin,
    _ outcome: LineMatcher.Outcome, isCertain: Bool, isWhole: Bool, into events: inout [TraceEvent]
  ) throws(ReadingError) {
    guard line.isTerminated || isWhole || matcher.isWhole(outcome, bytes) else {
      return leaveCut(bytes, line, outcome)
    }
    if !isCertain, !origin.isDelimited, !recordsEvents, case .rule(_, let pattern) = outcome {
      let mayFall = matcher.mapping.patterns[pattern].template.endsInCount
      switch ends.consider(whole.extracting(0..<PageText.end(of: whole)), mayFall: mayFall) {
      case .whole: break
      case .cut: return leaveCut(bytes, line, outcome)
      case .doubtful:
        doubtful = (whole.copied, line, origin, mayFall && line.isTerminated)
        return
      }
    }
    if recordsEvents { record(bytes, outcome) }
    do throws(LineFault) {
      try read(bytes, lineOffset + line.number, outcome, into: &events)
    } catch {
      noteUnread(whole, line, .unparsed)
      throw ReadingError(file: lines.name, line: line.number, kind: error.kind)
    }
    noteIfUnread(bytes, number: line.number, outcome)
  }

  /// Skips a line that may be truncated: `at index 14` may be the start of `at index 147`.
  private mutating func leaveCut(
    _ bytes: Span<UInt8>, _ line: LineReader.Line, _ outcome: LineMatcher.Outcome
  ) {
    lastReading = .cut
    skipTruncated(bytes, line)
    if recordsEvents { record(bytes, outcome) }
  }
}
