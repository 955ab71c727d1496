/// Reads the native format: a header, then one event per line.
///
/// Normative: `Documentation/TraceFormat.md`. Unknown keys are errors, because skipping one would leave its data unchecked. A
/// batch holds the events of one source, or one directive.
package struct NativeTraceReader: TraceReader, SectionedReader {
  /// The dialect of the source that the latest batch came from.
  package var dialect: SourceDialect {
    var dialect = directives.dialect
    if tally.events > 0, !hasLineWithoutProcess { dialect.namesProcesses = true }
    // A message from a killed process may still arrive, but its send event was skipped.
    if tally.linesOfOtherProcesses > 0, dialect.isComplete { dialect.isOrdered = false }
    if !steps.isProven { dialect.isOrdered = false }
    if !isIntact || steps.lacksStep { dialect.noteLostLines() }
    return dialect
  }
  /// Whether `--complete` can vouch for every step: no line is known to be missing, and the events were not taken from logs.
  var mayBeComplete: Bool {
    guard isIntact else { return false }
    let dialect = directives.dialect
    let isOriginal = directives.latestEvent?.file == file && !dialect.isGuess
    let lacksNoLine = tally.badLines == 0 && dialect.coverage != .partial
    return dialect.needs[.everyChange] == .suggested || isOriginal && lacksNoLine
  }
  var hasSeveralServers: Bool { runs.hasSeveralServers }
  package var section: Int { directives.section }
  package private(set) var tally = ReadingTally()
  /// The program that wrote the trace, if its header names one.
  package private(set) var producer: String?

  private static let batchSize = 256

  private let lines: LineReader
  private let file: FileID
  private var parser: NativeEventParser
  @Indirect private var behaviorParser: NativeBehaviorParser
  package var behaviors: [GroupID: CheckedBehavior] { behaviorParser.recorder.behaviors }
  /// Nil until the first directive about a log.
  @Indirect private var logParser: NativeLogParser?
  /// The logs that the trace was converted from.
  var logs: [KeptLog] { logParser?.logs ?? [] }
  /// Only blank lines were seen so far.
  private var isAtFirstLine = true
  /// The pod or process that wrote the header, if a collector names it.
  private var headerSource: LineSource?
  private var hasEnded = false
  private let symbols: TraceSymbols
  private var directives: DirectiveInterpreter
  private var processes = ServerProcesses()
  private var runs = NativeRuns()
  private var states = ChangedStates()
  private var steps: SortedSteps
  private var isIntact = true
  /// Whether the header denies an order, until a line names its process.
  private var mayBeShared = false
  private var hasLineWithoutProcess = false
  /// A line that was parsed and belongs to the next batch.
  private var pending: Record?

  /// It is indirect because each line tests `pending`, which would copy a whole event.
  private indirect enum Record {
    case event(TraceEvent, source: Int)
    case directive(NativeDirective, line: Int)
  }

  /// Reads from the current position of `lines`, and interns names in `symbols`.
  package init(_ lines: LineReader, symbols: TraceSymbols) {
    self.symbols = symbols
    self.lines = lines
    file = symbols.file(lines.name)
    directives = DirectiveInterpreter(symbols: symbols)
    directives.headerDialect = .undeclared
    behaviorParser = NativeBehaviorParser(symbols: symbols, file: file)
    parser = NativeEventParser(symbols: symbols, file: file)
    steps = SortedSteps(symbols: symbols)
    directives.latestEvent = SourcePosition(file: file, line: 0)
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let start = events.count
    defer {
      if events.count > start, let last = events.last {
        directives.latestEvent = last.position
        directives.latestEvent?.time = last.time.value
      }
    }
    switch pending.take() {
    case .event(let event, let source):
      directives.section = source
      events.append(event)
      acceptLast(of: events)
    case .directive(let directive, let line):
      if directive.kind == .gap { states = ChangedStates() }
      directives.apply(directive, line: line, of: lines.name, tally: &tally)
      return true
    case nil: break
    }
    do throws(ReadingError) {
      let hasMore = try readLines(into: &events, upTo: start + Self.batchSize)
      // A step that has begun may still be written.
      if !hasMore, lines.isGrowing, !steps.isAtRest { steps.giveUpOrder() }
      if !hasMore || pending != nil { steps.release(into: &events) }
      return hasMore
    } catch {
      // The lost line may have changed any server.
      states = ChangedStates()
      steps.release(into: &events)
      // The write that failed may have left a part of its line.
      let isFailedWrite = !isIntact && error.linesBehindAreReadable
      guard isFailedWrite else { throw error }
      return true
    }
  }

  package mutating func takeItems() -> [TraceItem] { directives.takeItems() }

  /// Returns false if no line is left.
  private mutating func readLines(into events: inout [TraceEvent], upTo count: Int) throws(ReadingError)
    -> Bool
  {
    while pending == nil, events.count < count {
      guard !hasEnded, let line = try nextLine() else { return false }
      do throws(ReadingError) {
        try lines.withBytes(of: line) { (bytes) throws(ReadingError) in
          do throws(ReadingError) {
            try read(bytes, number: line.number, into: &events)
          } catch {
            throw RefusedValue.explaining(error, in: bytes)
          }
        }
      } catch {
        throw located(error, at: line.number)
      }
    }
    return true
  }

  /// Counts the event that was just appended, and takes the display name that it may give.
  private mutating func acceptLast(of events: [TraceEvent]) {
    let last = events.count - 1
    if events[last].name == .serverNamed, case .serverNamed(let name) = events[last].kind {
      symbols.setDisplayName(name, of: events[last].server)
    }
    tally.events += 1
  }

  private mutating func nextLine() throws(ReadingError) -> LineReader.Line? {
    do throws(ReadingError) {
      guard let line = try lines.next() else {
        hasEnded = !lines.isGrowing
        return nil
      }
      tally.lines += 1
      return line
    } catch {
      if error.line != nil {
        tally.lines += 1
        tally.badLines += 1
      }
      throw error
    }
  }

  /// Appends the event of a line, or keeps a directive or another source's event for the next batch.
  private mutating func read(_ line: Span<UInt8>, number: Int, into events: inout [TraceEvent])
    throws(ReadingError)
  {
    if Self.isBlankOrComment(line) { return tally.linesWithoutEvents += 1 }
    if isAtFirstLine, try readHeader(line) { return tally.linesWithoutEvents += 1 }
    // An error is costly, because it looks for the key that was probably meant.
    if line.matches("{\"directive\":", at: 0), NativeDirective.isDirective(line) {
      return try readDirective(line, number: number)
    }
    do throws(ReadingError) {
      events.append(try parser.event(line, number: number))
    } catch {
      if NativeDirective.isDirective(line) { return try readDirective(line, number: number) }
      guard NativeHeader.isHeader(line) else { throw error }
      noteIntactness(of: try NativeHeader(line))
      // In an export of several pods or processes, each begins with the same header.
      if lines.origin.source != headerSource, try NativeHeader(line).dialect == directives.headerDialect {
        return tally.linesWithoutEvents += 1
      }
      return try beginRun(line)
    }
    guard runs.place(&events[events.count - 1], symbols) else {
      events.removeLast()
      throw NativeScanner.malformed(
        "a server that goes on after another header",
        expected: "its start, because a header begins a new run; a server that restarts must not write one")
    }
    if parser.process == nil { hasLineWithoutProcess = true }
    if mayBeShared, parser.process != nil { noteSharing() }
    guard processes.accepts(lastOf: events, of: parser.process) else {
      events.removeLast()
      tally.linesOfOtherProcesses += 1
      return tally.linesWithoutEvents += 1
    }
    if parser.change != nil || !states.isEmpty { try completeState(ofLast: &events) }
    guard parser.source == section else {
      return pending = .event(events.removeLast(), source: parser.source)
    }
    acceptLast(of: events)
    if parser.order != nil || !steps.isAtRest { sortLast(of: &events) }
  }

  @inline(never)
  private mutating func completeState(ofLast events: inout [TraceEvent]) throws(ReadingError) {
    var event = events.removeLast()
    if let change = parser.change {
      try states.apply(change, to: &event)
    } else if event.statesSomething {
      states.forget(serverOf: event)
    }
    events.append(event)
  }

  @inline(never)
  private mutating func sortLast(of events: inout [TraceEvent]) {
    let event = events.removeLast()
    guard let order = parser.order else {
      steps.release(into: &events)
      steps.resume(at: event.position)
      return events.append(event)
    }
    steps.add(event, order: order)
    if steps.surplus >= Self.batchSize { steps.release(Self.batchSize, into: &events) }
  }

  private mutating func readDirective(_ line: Span<UInt8>, number: Int) throws(ReadingError) {
    if try behaviorParser.read(line, number: number) { return tally.linesWithoutEvents += 1 }
    guard NativeLogParser.reads(line) else {
      return pending = .directive(try NativeDirective(line), line: number)
    }
    if logParser == nil {
      logParser = NativeLogParser(after: parser)
      directives.items.append(.note(.serverLogs))
    }
    try logParser?.read(line)
    tally.linesWithoutEvents += 1
  }

  /// Takes in a further header.
  private mutating func beginRun(_ line: Span<UInt8>) throws(ReadingError) {
    guard runs.hasSeveralServers else {
      throw NativeScanner.malformed(
        "another header",
        expected: "an event; a header begins a new run only after the lines of several servers")
    }
    guard try NativeHeader(line).dialect == directives.headerDialect else {
      throw NativeScanner.malformed(
        "a header with another dialect", expected: "the same dialect for all runs of a file")
    }
    runs.beginNext()
    processes = ServerProcesses()
    tally.linesWithoutEvents += 1
  }

  /// Returns false if the line is not a header.
  private mutating func readHeader(_ line: Span<UInt8>) throws(ReadingError) -> Bool {
    isAtFirstLine = false
    guard NativeHeader.isHeader(line) else { return false }
    let header = try NativeHeader(line)
    directives.headerDialect = header.dialect
    producer = header.producer
    mayBeShared = header.deniesOrder
    noteIntactness(of: header)
    let hidesTestersFaults = header.test != nil && !header.dialect.showsMessages
    if hidesTestersFaults { directives.items.append(.declaration(denied: .everyFault)) }
    headerSource = lines.origin.source
    return true
  }

  /// A process that shares its file writes a line when it is scheduled, which may be after others have handled its messages.
  private mutating func noteSharing() {
    mayBeShared = false
    directives.items.append(.declaration(denied: .promptness))
  }

  private mutating func noteIntactness(of header: NativeHeader) {
    guard isIntact, !header.isIntact else { return }
    isIntact = false
    directives.items.append(.note(.unrecorded(reason: TestNotes.failedWrite)))
  }

  /// Adds the file and the line to an error, and counts it.
  private mutating func located(_ error: ReadingError, at line: Int) -> ReadingError {
    var error = error
    error.file = lines.name
    error.line = line
    tally.badLines += 1
    hasEnded = !error.linesBehindAreReadable
    return error
  }

  static func isBlankOrComment(_ line: Span<UInt8>) -> Bool {
    let start = line.skipping(from: 0) { $0 == 0x20 || $0 == 0x09 || $0 == 0x0d }
    guard line.byte(start).is("#") || line.matches("//", at: start) else { return start == line.count }
    // Damaged data may begin with these marks too.
    return line.count > start + 1 && line.skipping(from: start) { $0 >= 0x20 || $0 == 0x09 } == line.count
  }
}
