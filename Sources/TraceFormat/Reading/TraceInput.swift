// TraceFormat takes paths, and hands on the events of all their files as one trace. Start with `TraceInput`,
// which merges the files; `FormatTable` detects the format of each and chooses its `TraceReader`. The target
// also has the native format (`NativeTraceReader`), each `TraceWriter` of `convert`, and `FollowedInput` for
// growing logs. It re-exports TraceEvents and the readers.

/// Several files read as one trace, in an order that keeps memory small.
///
/// A file's events come in the order of its lines. The next file to be read is the one with the lowest term, then index, so that
/// the servers advance together and the data compared between them is still in memory. This order proves nothing and uses no
/// clock.
public struct TraceInput {
  /// The result of reading one file.
  package struct File: Sendable {
    /// The name as the user gave it.
    package let name: String
    package let format: InputFormat
    package internal(set) var tally = ReadingTally()
    /// Lines that could not be read; the first few, in order.
    package internal(set) var errors: [ReadingError] = []
    package internal(set) var errorCount = 0
    /// False when a fault ended the reading of this file.
    package internal(set) var wasReadToEnd = true
    /// Once it has ended: its own log, or the logs that it was converted from.
    package internal(set) var logs: [KeptLog] = []
    /// Whether it has only journalctl's note that there are no entries.
    package internal(set) var isEmptyJournal = false
  }

  /// The most errors that are kept per file.
  public static let errorMaximum = 10

  package internal(set) var files: [File] = []
  /// The errors of the files that were skipped because they are empty or have no known format.
  public private(set) var refusals: [ReadingError] = []
  var sources: [Source] = []
  /// The files with unread events, except the one that is being read.
  var queue = FileQueue()
  let options: ReadingOptions
  let symbols: TraceSymbols
  let aliases: ServerAliases
  private var samples: PrintSamples
  /// The number of sources so far: one for each file, and one for each further source of a converted trace.
  private var sourceCount = 0
  /// Nil unless the events go to an analysis whose memory grows with groups and terms.
  var sizeWatch: SizeWatch?
  /// Nil once it has decided all lifetimes and passed on its last batch.
  private var stage: LifetimeStage<Batch>?
  private var commands: CommandStage
  /// Nil unless every step or the voters are declared.
  var declarations: DeclarationStage?
  private var hasDecided = false
  private var latestFile = 0
  /// The kind of run that the files show.
  private var shownKind: RunKind?
  /// The kind of the run, as far as the options and the lines so far decide it.
  var kind = RunKind.cluster
  private(set) var declaresKind = false
  /// Whether any source so far is read by a guess.
  package private(set) var hasGuesses = false
  /// Whether a file is a server's log, or was converted from one.
  private(set) var hasServerLogs = false
  /// The latest `Note.kind` that was handed on.
  private var toldKind: Note?
  /// The latest batch that has gone into the stage.
  private var stagedBatch: Batch?
  /// The items that `tell` has handed on.
  private(set) var told: Set<TraceItem> = []

  /// The reading state of the file at the same index in `files`.
  struct Source {
    let lines: LineReader
    var reader: any TraceReader
    let kind: RunKind?
    /// The type of `reader`, which each batch asks for; a cast would copy the reader.
    let isNative: Bool
    let isSectioned: Bool
    /// Nil unless the input has the behaviors of several files, which are independent runs.
    var behaviors: SeparateBehaviors?
    /// Whether a fault stopped the reading; the reader's held events are still to come.
    var isStopped = false
    fileprivate var progress = RaftProgress()
    var hasEnded = false
    /// Whether any batch so far had a dialect with `isOrdered`.
    var wasOrdered = false
    /// Whether any event so far had a dialect with `isGuess`.
    var hasGuessedEvents = false
    /// The lines of a trace that could not be parsed and are about elections.
    var unread = UnreadElectionLines()
    /// The file that follows this one in a log of several files.
    var successor: Int?
    var awaitsPredecessor = false
    var convertedOrder = ConvertedOrder()
    /// The oldest of the files that this one continues.
    var head: Int?
    /// For a trace converted from several sources, maps its own source numbers to those of the whole input.
    var sections: [Int: Int] = [:]
  }

  /// Opens all files before any is read.
  ///
  /// - Parameters:
  ///   - format: the format of all files; nil detects each file's format from its first bytes.
  ///   - continuesBehindBadLines: whether a trace is read past an unreadable line; logs always are.
  /// - Throws: why a file cannot be opened or, if no file is recognized, why the first was not.
  public init(
    paths: [String], format: InputFormat? = nil, table: FormatTable, symbols: TraceSymbols,
    continuesBehindBadLines: Bool = false
  ) throws(ReadingError) {
    try self.init(
      sources: paths.map { (path) throws(ReadingError) in try ByteSource(path: path) }, format: format,
      table: table,
      symbols: symbols, continuesBehindBadLines: continuesBehindBadLines)
  }

  /// Reads sources that are already open.
  public init(
    sources: [ByteSource], format: InputFormat? = nil, table: FormatTable, symbols: TraceSymbols,
    continuesBehindBadLines: Bool = false
  ) throws(ReadingError) {
    try self.init(
      sources: sources,
      options: ReadingOptions(table: table, format: format, skipsBadLines: continuesBehindBadLines),
      symbols: symbols)
  }

  /// Detects the format of each source and prepares its reader.
  ///
  /// - Throws: why the first source was not recognized, if none was.
  public init(sources: [ByteSource], options: ReadingOptions, symbols: TraceSymbols) throws(ReadingError) {
    self.options = options
    self.symbols = symbols
    let format = options.format
    let table = options.table
    aliases = ServerAliases(symbols: symbols)
    samples = PrintSamples(options)
    stage = LifetimeStage(symbols: symbols)
    commands = CommandStage(symbols: symbols)
    declarations = DeclarationStage(options, symbols: symbols)
    // The searches for the format and for the order open a file again.
    let pipes = HeldPipes(among: sources.map(\.name))
    defer { withExtendedLifetime(pipes) {} }
    let tester = options.testerResults.map { InputPath.name(of: $0.path) }
    let readers = sources.filter { $0.name != tester }.map { table.lines(of: $0, as: format) }
    let recorded = readers.count > 1 ? readers.filter { RecorderHeader(of: $0) != nil } : []
    if recorded.count > 1 {
      throw ReadingError(separateRuns: recorded[0].name, recorded[1].name, count: recorded.count)
    }
    var guesses = readers.map { lines in
      Result { () throws(ReadingError) in
        if let format { return format }
        return try table.guess(lines)
      }
    }
    if format == nil { guesses = table.fallingBack(guesses, for: readers) }
    let own = guesses.lazy.compactMap { try? $0.get().mapping }.first { table.isOwn(.mapped($0)) }
    let common = Self.onlyLogFormat(of: guesses)
    var logs: [String: InputFormat] = [:]
    for case (let lines, .success(let format)) in zip(readers, guesses) where format.isLog {
      logs[RotatedName(lines.name).log] = format
    }
    for (lines, guess) in zip(readers, guesses) {
      let prefix = lines.prefix(FormatTable.prefixLength)
      switch guess {
      // Prefer the user's mapping, so that all logs of one program use the same server names.
      case .success(let builtIn) where builtIn.isLog && !table.isOwn(builtIn):
        let isOwn = own?.hasLines(in: prefix) ?? false
        open(lines, isOwn ? own.map(InputFormat.init) ?? builtIn : builtIn)
      case .success(let format): open(lines, format)
      case .failure(let refusal):
        // An unrecognized file may be a rotated part of a recognized log, or the log of a quiet server.
        if EmptyJournal.matches(prefix) {
          open(lines, common ?? .mapped(LogGuess.format))
          files[files.count - 1].isEmptyJournal = true
        } else if let format = logs[RotatedName(lines.name).log] {
          open(lines, format)
        } else if let common, refusal.kind == .emptyInput || common.mapping?.hasLines(in: prefix) == true {
          open(lines, common)
        } else {
          refusals.append(refusal)
        }
      }
    }
    if files.isEmpty, let refusal = refusals.first { throw refusal }
    if let tester { open(LineReader(ByteSource(bytes: [], name: tester)), .tester) }
    sourceCount = files.count
    for file in files where !options.skipsBadLines {
      if case .etcdWAL = file.format { try EtcdWALReader.verifyCompletedSegment(at: file.name) }
    }
    let models = self.sources.enumerated().filter { $0.element.kind == .model }.map(\.offset)
    for file in models where models.count > 1 {
      self.sources[file].behaviors = SeparateBehaviors(file: files[file].name)
    }
    linkLogFiles()
    for file in files.indices where !self.sources[file].awaitsPredecessor {
      queue.add(file, at: RaftProgress())
    }
  }

  /// An input to which `open` adds files while it is read; further sources are numbered from `fileMaximum`.
  init(fileMaximum: Int, options: ReadingOptions, symbols: TraceSymbols) {
    self.options = options
    self.symbols = symbols
    aliases = ServerAliases(symbols: symbols)
    samples = PrintSamples(options)
    commands = CommandStage(symbols: symbols)
    declarations = DeclarationStage(options, symbols: symbols)
    sourceCount = fileMaximum
  }

  /// Lets a file that has ended be read again, because its growing reader has new lines.
  mutating func resume(_ file: Int) {
    guard sources[file].hasEnded, !sources[file].isStopped else { return }
    sources[file].hasEnded = false
    queue.add(file, at: sources[file].progress)
  }

  /// The format of all logs that were recognized; nil if there is none or more than one.
  ///
  /// The log of a server that logs nothing about Raft for a while can be recognized only from the other servers' logs.
  private static func onlyLogFormat(of guesses: [Result<InputFormat, ReadingError>]) -> InputFormat? {
    var only: InputFormat?
    for case .success(let format) in guesses where format.isLog {
      if let only, only.name != format.name { return nil }
      only = format
    }
    return only
  }

  /// - Parameter probe: a copy of the beginning, for a file that is still being written.
  mutating func open(_ lines: LineReader, _ format: InputFormat, like probe: LineReader? = nil) {
    files.append(File(name: lines.name, format: format))
    if format.mapping != nil { hasServerLogs = true }
    lines.keepSources(ofLateTrace: format)
    if lines.isUnwrapped { symbols.note(lines.unwrapping, of: symbols.file(lines.name)) }
    // The reader of a server log detects reversed order itself, because it also uses the log's timestamps.
    if lines.unwrapping.isReversed, format.mapping == nil { symbols.noteTurned(symbols.file(lines.name)) }
    let reader = reader(of: lines, format)
    if format.mapping != nil, reader.dialect.isGuess { hasGuesses = true }
    let own = RunKind(of: probe ?? lines, in: format, dialect: reader.dialect)
    shownKind = own?.joined(with: shownKind) ?? shownKind
    kind = options.kind ?? shownKind ?? .cluster
    if options.kind != nil || RunKind.isDeclared(in: probe ?? lines, format) { declaresKind = true }
    sources.append(
      Source(
        lines: lines, reader: reader, kind: own, isNative: reader is NativeTraceReader,
        isSectioned: reader is any SectionedReader))
  }

  private mutating func reader(of lines: LineReader, _ format: InputFormat) -> any TraceReader {
    lines.surveySecrets()
    if format.isTesterOutput, let results = options.testerResults,
      lines.name == InputPath.name(of: results.path)
    {
      return TesterReader(results)
    }
    return format.reader(lines, symbols: symbols, aliases: aliases, samples: &samples)
  }

  /// The stated lines that no line has matched so far.
  package var unmatchedPatterns: [LinePattern] { samples.unmatchedPatterns }

  /// Whether its options let guessed events give a verdict.
  package var trustsGuess: Bool { options.trustsGuess }

  /// Whether the reading stopped at the limit on groups or terms.
  package var exceedsSizeLimit: Bool { sizeWatch?.isExceeded == true }

  /// Whether any file held a line that could not be read.
  public var hasErrors: Bool { files.contains { $0.errorCount > 0 } }

  /// Whether every file was recognized and read to its end; skipped lines do not count against this.
  public var wasReadToEnd: Bool { refusals.isEmpty && files.allSatisfy(\.wasReadToEnd) }

  /// The dialect of a file as a whole; a file with a line that could not be read is not complete.
  ///
  /// `Batch.dialect` is more exact for a trace that was converted from several sources.
  public func dialect(of file: Int) -> SourceDialect {
    var dialect = promised(currentDialect(of: file), of: file)
    if !sources[file].sections.isEmpty { dialect.isOrdered = false }
    return dialect
  }

  private func currentDialect(of file: Int) -> SourceDialect {
    var dialect = sources[file].reader.dialect
    if options.assumesWholeLogs, (sources[file].reader as? NativeTraceReader)?.mayBeComplete == true {
      dialect.isComplete = true
    }
    // A native line does not depend on the one before it, so the header's declaration holds between the gaps.
    if files[file].errorCount > 0 {
      dialect.isComplete = dialect.isComplete && sources[file].isNative
    }
    if sources[file].lines.unwrapping.hasSeveralSources { dialect.isOrdered = false }
    if files[file].format.mapping?.isFromKnownSystem == false { dialect.isFromUnknownSystem = true }
    if kind == .model, dialect.defaults == .ofRecords { dialect.defaults = .ofModels }
    return options.overriding(dialect)
  }

  /// The producer that a file's header names; nil if it names none, or before its first events are read.
  public func producer(of file: Int) -> String? { sources[file].reader.producer }

  /// The origin of some consecutive events of one file.
  package struct Batch: Sendable {
    /// The number of the file; of a rotated log that is read as one, that of its oldest.
    package let file: Int
    /// The number of the source, which equals `file` except in a trace that was converted from several files.
    package internal(set) var source: Int
    /// The assumptions under which the events are checked.
    package internal(set) var dialect = SourceDialect()
    /// Whether an unreadable line, which could have been anything including a restart, follows the events.
    package internal(set) var endsInGap = false
    /// The declarations, gaps and notes that come with the events.
    package internal(set) var items: [TraceItem] = []
    /// The logs of the whole input; its last batch has them.
    var logs: [KeptLog] = []
    /// Whether the events have waited for their lifetimes, so that no reading can overlap their analysis.
    var hasWaited = false
  }

  /// Reads the input to its end and passes each batch to a closure.
  package mutating func forEachBatch<Failure>(
    _ body: (_ events: [TraceEvent], _ batch: Batch) throws(Failure) -> Void
  ) throws(Failure) {
    var events: [TraceEvent] = []
    while let batch = read(into: &events) {
      try body(events, batch)
      events.removeAll(keepingCapacity: true)
    }
  }

  /// Appends the next events, all of one file.
  ///
  /// - Returns: where they come from, or nil when all files have ended.
  package mutating func read(into events: inout [TraceEvent]) -> Batch? {
    let batch = declarations == nil ? readCompared(into: &events) : readDeclared(into: &events)
    return batch.map { describingRun($0) }
  }

  /// Adds what is new about the whole run, so that a batch which has waited profits from the lines behind it.
  private mutating func describingRun(_ batch: Batch) -> Batch {
    var batch = batch
    if hasGuesses { tell(.note(.guessed), in: &batch) }
    let note = Note.kind(kind, isDeclared: declaresKind)
    guard note != toldKind else { return batch }
    toldKind = note
    batch.items.insert(.note(note), at: 0)
    return batch
  }

  /// Appends the next events whose printed commands have been compared.
  mutating func readCompared(into events: inout [TraceEvent]) -> Batch? {
    while true {
      if let batch = commands.next(into: &events) { return batch }
      let start = events.count
      if var batch = readPlaced(into: &events) {
        if commands.add(&events, from: start, in: &batch, isPrinted: hasPrintedCommands(batch)) {
          return batch
        }
      } else if !commands.release() {
        return nil
      }
    }
  }

  /// Appends the next events of a growing input, which cannot wait for later ones.
  mutating func readAtOnce(into events: inout [TraceEvent]) -> Batch? {
    let start = events.count
    guard var batch = readUnplaced(into: &events) else { return nil }
    _ = commands.add(&events, from: start, in: &batch, isPrinted: hasPrintedCommands(batch), mayWait: false)
    return describingRun(promised(batch, ofGrowing: events[start...]))
  }

  /// Whether a batch's payloads are whatever a program prints; other formats define theirs.
  private func hasPrintedCommands(_ batch: Batch) -> Bool {
    guard !sources[batch.file].isNative else { return false }
    return !batch.dialect.needs.grants(.exactCommands) || sources[batch.file].reader is MaelstromReader
      || files[batch.file].format.mapping?.isFromKnownSystem == false
  }

  /// Appends the next events that have their lifetimes.
  private mutating func readPlaced(into events: inout [TraceEvent]) -> Batch? {
    while stage != nil {
      if var batch = stage?.next(into: &events) {
        batch.hasWaited = true
        return batch
      }
      let start = events.count
      if let batch = readUnplaced(into: &events) {
        stagedBatch = batch
        let resets = stage?.resetCount
        let isPlaced = stage?.add(&events, from: start, in: batch) == true
        if stage?.resetCount != resets { sources[latestFile].progress.resets += 1 }
        if isPlaced { return batch }
      } else if hasDecided {
        return batchOfLifetimes()
      } else {
        stage?.finish()
        symbols.lifetimeNames = LifetimeNames(stage?.lifetimes ?? ClusterLifetimes())
        hasDecided = true
      }
    }
    return nil
  }

  /// Ends the stage, with a batch without events that has its decision; nil if there was nothing to decide.
  private mutating func batchOfLifetimes() -> Batch? {
    let lifetimes = stage.take()?.lifetimes
    guard let lifetimes, lifetimes != ClusterLifetimes(), let last = stagedBatch else { return nil }
    return Batch(
      file: last.file, source: last.source, dialect: last.dialect, items: [.note(.lifetimes(lifetimes))],
      hasWaited: true)
  }

  /// Appends the next events as `read` does, but before they have their lifetimes.
  mutating func readUnplaced(into events: inout [TraceEvent]) -> Batch? {
    guard let next = queue.takeFirst() else { return nil }
    latestFile = next
    let start = events.count
    let isStopped = sources[next].isStopped
    var fault: ReadingError?
    if isStopped {
      sources[next].reader.release(into: &events)
      sources[next].hasEnded = true
    } else {
      fault = readBatch(of: next, into: &events)
      sources[next].behaviors?.regroup(&events, from: start, symbols)
      fault = sizeWatch?.cut(&events, from: start, of: files[next].name, symbols) ?? fault
    }
    let file = sources[next].head ?? next
    var batch = Batch(file: file, source: file)
    if sources[next].isSectioned, let reader = sources[next].reader as? any SectionedReader {
      batch.source = number(ofSection: reader.section, in: file)
    } else {
      for line in sources[next].reader.tally.assumedStarts.dropFirst(files[next].tally.assumedStarts.count) {
        let start = SourcePosition(file: symbols.file(files[next].name), line: UInt32(clamping: line))
        batch.items.append(.note(.assumedStart(start)))
      }
    }
    for item in sources[next].reader.takeItems() { take(item, into: &batch) }
    if let fault { take(fault, of: next, into: &batch) }
    batch.dialect = currentDialect(of: next)
    // A conversion stores a guess that came after all events as a denial.
    let deniesWording = batch.items.contains(.declaration(denied: .wording))
    if batch.dialect.isGuess || deniesWording, !hasGuesses {
      hasGuesses = true
      // A converted guess has the lifetimes of the log that it came from.
      hasServerLogs = true
    }
    if hasServerLogs { tell(.note(.serverLogs), in: &batch) }
    files[next].tally = sources[next].reader.tally
    if batch.dialect.isGuess, events.count > start { sources[next].hasGuessedEvents = true }
    let copyCount = sources[next].lines.unwrapping.filteredCopyCount
    files[next].tally.lines += copyCount
    files[next].tally.linesWithoutEvents += copyCount
    files[next].tally.repeatedLines += copyCount
    files[next].tally.unreadElectionLines.add(sources[next].lines.unwrapping.unread)
    files[next].tally.unreadElectionLines.add(sources[next].unread)
    if files[next].format.keepsOrigins {
      sources[next].convertedOrder.consider(events[start...], dialect: batch.dialect)
    }
    if batch.dialect.isOrdered { sources[next].wasOrdered = true }
    if isUnorderedTrace(next) { symbols.doubtOrder(of: .all, in: symbols.file(files[next].name)) }
    if sources[next].hasEnded {
      batch.items += behaviors(of: next).map(TraceItem.note)
      let doubts = InputDoubts(of: next, in: self)
      if doubts != InputDoubts() { batch.items.append(.note(.doubts(doubts))) }
      files[next].logs = keptLogs(of: next)
      for item in closingItems(of: next, in: batch.dialect) { tell(item, in: &batch) }
      batch.items += InputDoubts(of: next, in: self, isForConversion: true).storedItems
    }
    sources[next].progress.advance(past: events.span.extracting(start...))
    symbols.logOwners.note(events[start...])
    symbols.secretKeys.consider(events[start...], symbols.payloadTexts)
    Redaction.learn(events[start...], symbols)
    if sources[next].hasEnded {
      queueSuccessor(from: next)
    } else {
      queue.add(next, at: sources[next].progress)
    }
    if queue.isEmpty {
      batch.items += reasonsForUnreadInput.map { .note(.unread(reason: $0)) }
      linkSideLogs()
      for item in limitsOfPromise { tell(item, in: &batch) }
      if isPartOfCluster(next) { tell(.note(.unrecorded(reason: TestNotes.dividedCluster)), in: &batch) }
      if case let results = runnerResults, results != RunnerResults() {
        tell(.note(.runnerResults(results)), in: &batch)
      }
      batch.logs = files.flatMap(\.logs)
    }
    if queue.isEmpty, hasGuesses || files.allSatisfy({ $0.format.mapping?.findsLayout == true }) {
      kind = options.kind ?? kindOfGuess
    }
    return batch
  }

  private func behaviors(of file: Int) -> [Note] {
    sources[file].reader.behaviors.sorted { $0.key < $1.key }.map { group, behavior in
      sources[file].behaviors?.note(of: behavior, in: group, symbols) ?? .behavior(behavior, of: group)
    }
  }

  /// What only the end of a file shows.
  private func closingItems(of file: Int, in dialect: SourceDialect) -> [TraceItem] {
    let tally = files[file].tally
    var items: [TraceItem] = []
    if let line = tally.skippedLeaderLine {
      items.append(.note(.skippedLeader(file: files[file].name, line: line)))
    }
    let hasCutLines = tally.unreadElectionLines.firstCause == .truncated && tally.cutLines > 1
    if hasCutLines { items.append(.declaration(denied: .wholeLines)) }
    if options.hasPassed { items.append(.note(.test(.passed))) }
    if tally.ignoredDecreaseLine != nil { items.append(.note(.ignoredDecrease)) }
    // Earlier versions declared a trace a guess after its events, if it might hold several tests.
    let isLateGuess = sources[file].isNative && dialect.isGuess && !sources[file].hasGuessedEvents
    if isLateGuess, tally.events > 0 { items.append(.declaration(denied: .wording)) }
    return items
  }

  /// Whether a trace has only one of several voters, while its test has a trace of another server.
  private func isPartOfCluster(_ file: Int) -> Bool {
    guard options.mayHavePeersElsewhere, let reader = sources[file].reader as? NativeTraceReader else {
      return false
    }
    return !reader.hasSeveralServers && symbols.configurations.contains { $0.voters.count > 1 }
  }

  /// A guess misses too many lines to show a cluster's state, so only known errors make its reader an operator.
  private var kindOfGuess: RunKind {
    let hasEvents = files.contains { $0.tally.events > 0 }
    let hasKnownErrors = files.flatMap(\.logs).flatMap(\.errors.groups).contains { $0.match != nil }
    return hasEvents && !hasKnownErrors ? .test : shownKind ?? .cluster
  }

  /// Whether a file is a trace whose events may not be in the order in which they happened.
  private func isUnorderedTrace(_ file: Int) -> Bool {
    let unwrapping = sources[file].lines.unwrapping
    let format = files[file].format
    guard format.mapping == nil else { return false }
    return unwrapping.isOrderUncertain || unwrapping.hasTies
      || unwrapping.hasSeveralSources && (sources[file].wasOrdered || format.isClientHistory)
  }

  /// Reads the next events of a file and returns the error that ended them, if any.
  private mutating func readBatch(of file: Int, into events: inout [TraceEvent]) -> ReadingError? {
    do throws(ReadingError) {
      if try !sources[file].reader.read(into: &events) { sources[file].hasEnded = true }
      return nil
    } catch {
      // If the file was cut, report that instead of its incomplete last line.
      let lines = sources[file].lines
      if files[file].format.mapping == nil, let line = error.line {
        lines.considerLatestLine(lines.unwrapping.line(of: line), in: &sources[file].unread)
      }
      return lines.faultBehind ?? lines.unwrapping.located(error)
    }
  }

  private mutating func number(ofSection section: Int, in file: Int) -> Int {
    if section == 0 { return file }
    if let number = sources[file].sections[section] { return number }
    sources[file].sections[section] = sourceCount
    sourceCount += 1
    return sourceCount - 1
  }

  /// Hands on an item of the batch's reader.
  private mutating func take(_ item: TraceItem, into batch: inout Batch) {
    switch item {
    case .gap(_, let location):
      batch.endsInGap = true
      batch.items.append(.gap(source: batch.source, location: location))
    case .note(.unread(let reason)): noteUnreadOriginal(reason, of: batch)
    // The option overrides what a converted trace has stored.
    case .note(let note) where note.isAboutVoters && options.voters != nil: break
    // A stored promise says nothing about the servers of other files.
    case .note(.configuration) where filesOfServers.count > 1: break
    case .declaration(_, let denied) where filesOfServers.count > 1:
      if !denied.isEmpty { tell(.declaration(denied: denied), in: &batch) }
    case .note(.serverLogs): hasServerLogs = true
    case .declaration, .note(.mixedRuns): tell(item, in: &batch)
    case .note: batch.items.append(item)
    }
  }

  /// Hands on an item only once, although each pause of a growing file repeats it.
  private mutating func tell(_ item: TraceItem, in batch: inout Batch) {
    if told.insert(item).inserted { batch.items.append(item) }
  }

  /// Counts it as an error that a converted trace lacks a part of its input.
  private mutating func noteUnreadOriginal(_ reason: String, of batch: Batch) {
    let found = "a note that the conversion could not read all of its input (\(ReadingError.escape(reason)))"
    files[batch.file].wasReadToEnd = false
    files[batch.file].errorCount += 1
    files[batch.file].errors.append(
      ReadingError(file: files[batch.file].name, found: found, expected: "a complete trace")
    )
  }

  /// Records an unreadable line as a gap in every source of its file.
  private mutating func take(_ fault: ReadingError, of file: Int, into batch: inout Batch) {
    note(fault, in: file)
    batch.endsInGap = true
    let location = fault.line.map { "\(fault.file):\($0)" }
    let affected = [batch.file] + sources[batch.file].sections.values.sorted()
    batch.items += affected.map { .gap(source: $0, location: location) }
  }

  private var reasonsForUnreadInput: [String] {
    (refusals + files.filter { !$0.wasReadToEnd }.compactMap(\.errors.last)).map(\.description)
  }

  private mutating func note(_ error: ReadingError, in file: Int) {
    files[file].errorCount += 1
    if files[file].errors.count < Self.errorMaximum { files[file].errors.append(error) }
    if options.skipsBadLines || files[file].format.isLog, error.linesBehindAreReadable {
      return
    }
    sources[file].isStopped = true
    files[file].wasReadToEnd = false
  }
}
