// ProgramOutput takes what a program prints about its own state, and hands on one observation for each
// record. It borrows the words for servers and the patterns of `--line` from ServerLogs, and needs no
// mapping. Start with `PrintedStateReader`.

import ServerLogs
package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads the states that a program prints under its own names, in any notation that `PrintedValue` parses.
///
/// `StateFinder` finds the records of a line, `PrintedStates` how the program numbers its entries, and `PrintedServer`
/// what a record shows. Documentation/Contributing/ReadingRules.md describes the input.
package struct PrintedStateReader: TraceReader {
  /// A batch ends after this many bytes, because each event holds a whole log.
  private static let batchLength = 64 << 10

  package private(set) var dialect = SourceDialect()
  package private(set) var tally = ReadingTally()

  private let lines: LineReader
  private let states: PrintedStates
  private let names: ServerAliases
  private let file: FileID
  private let nameOfFile: String?
  private var servers: [LineOwner: PrintedServer] = [:]
  private var stopped: Set<LineOwner> = []
  private let runs: RunDivision
  /// The servers of the runs before the current one; only those of the previous run are kept, because they may still print.
  private var formerServers: Set<LineOwner> = []
  /// Whether a test has failed after a start that no line of the tester announces.
  private var failsInUnannouncedRun = false
  private var failsInRemarkedRun = false
  /// Whether the records of parallel tests may alternate, so that no further one is read.
  private var mixesTests = false
  private var hasParallelTests = false
  /// The run of each group that the program names itself.
  private var runsOfGroups: [GroupID: GroupID] = [:]
  private var hasEnded = false
  private var notebook = StateNotebook()
  private var supplements = StateSupplements()
  /// What has not been handed on yet.
  private var items: [TraceItem] = []
  private var hasDeniedConfigurations = false
  private var hasDeniedLogs = false
  /// The field for which the latest line is refused, if one is to blame.
  private var refusedKey: String?
  private var symbols: TraceSymbols { names.symbols }

  package init(_ lines: LineReader, among states: PrintedStates, names: ServerAliases) {
    self.lines = lines
    self.states = states
    self.names = names
    file = names.symbols.file(lines.name)
    nameOfFile = ServerName.number(ofPath: lines.name).map(String.init)
    runs = RunDivision(names.symbols) { $0.serverName.flatMap(states.server) }
    dialect.defaults = .ofPrints
    tally.tests = TesterOutput(expectsTests: true)
    tally.printedStates = PrintedStateNotes()
    states.add(lines)
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    states.survey()
    if tally.lines == 0 { notebook.begin(states, of: lines, &tally) }
    defer { dialect.isGuess = states.isGuess || runs.mayHideRun }
    let lines = lines
    var length = 0
    do throws(ReadingError) {
      while length < Self.batchLength {
        guard let line = try lines.next() else {
          noteDoubtsAboutRuns()
          return false
        }
        let before = events.count
        // Looking ahead moves the buffer.
        let bytes = lines.withBytes(of: line) { $0.copied }
        try read(PrintedValue(bytes[...]), line, into: &events)
        length += line.count + 1
        tally.lines += 1
        tally.events += events.count - before
        if events.count == before { tally.linesWithoutEvents += 1 }
      }
    } catch {
      guard let line = error.line else { throw error }
      tally.lines += 1
      tally.badLines += 1
      let cause = refusedKey.take().map { UnreadElectionLines.Cause.unreadField(key: $0) } ?? .unreadState
      tally.unreadElectionLines.add(cause, line: lines.unwrapping.line(of: line))
      throw error
    }
    return true
  }

  package mutating func takeItems() -> [TraceItem] {
    defer { items = [] }
    if supplements.mayMisstateVoters, !hasDeniedConfigurations {
      hasDeniedConfigurations = true
      items.append(.declaration(denied: .configurations))
    }
    return items
  }

  /// Only the runner's last line may show that it prints nothing between two tests.
  private mutating func noteDoubtsAboutRuns() {
    tally.unmarkedRun = runs.unannounced ?? runs.remarked
    if tally.tests.mayHideBoundaries || hasParallelTests { noteMixedRuns() }
    guard !hasEnded else { return }
    hasEnded = !lines.isGrowing
    guard hasEnded else { return }
    let isExplained = tally.tests.hidesBoundaries && !failsInUnannouncedRun
    if let run = runs.unannounced, !isExplained {
      tally.unreadElectionLines.add(.unmarkedRun, line: run.line)
    } else if let run = runs.remarked, failsInRemarkedRun {
      tally.unreadElectionLines.add(.unmarkedRun, line: run.line)
    }
  }

  private mutating func noteMixedRuns() {
    var lines: [GroupID: SourcePosition] = [:]
    for (run, line) in runs.mixedRuns {
      let own = run ?? TraceSymbols.defaultGroup
      for group in [own] + runsOfGroups.filter({ $0.value == own }).keys {
        lines[group] = SourcePosition(file: file, line: UInt32(clamping: line))
      }
    }
    items += lines.sorted { $0.key < $1.key }.map { .note(.mixedRuns($0.key, line: $0.value)) }
  }

  private mutating func read(_ whole: PrintedValue, _ line: LineReader.Line, into events: inout [TraceEvent])
    throws(ReadingError)
  {
    let place = lines.unwrapping.line(of: line.number)
    let failedCount = tally.tests.failedCount
    let kind = tally.tests.consider(
      whole.bytes.span, line: line.number, wasIndented: whole.bytes.startIndex > 0)
    let failsTest = tally.tests.failedCount > failedCount
    if failsTest, runs.isUnannounced { failsInUnannouncedRun = true }
    if failsTest, runs.isRemarked { failsInRemarkedRun = true }
    if let boundary = tally.tests.latestBoundary {
      runs.note(boundary, test: tally.tests.currentName)
      if kind == .tester { return }
    }
    let start = tally.tests.programStart
    let text = start == 0 ? whole : PrintedValue(whole.bytes.dropFirst(start))
    var records = Self.records(in: text, from: lines.origin, orElse: nameOfFile, states)
    if states.hasFragments, records.count == 1, records[0].isFragment {
      tally.printedStates?.noteOtherLine(place)
      return
    }
    if kind == .tester, !records.contains(where: \.isState) { return }
    if kind == .tester { tally.tests.withdrawMessage(at: line.number) }
    if let record = records.first, let missing = states.unread.suggestions.first(where: record.lacks) {
      return tally.unreadElectionLines.add(.missingField(noun: missing.meaning.noun), line: place)
    }
    let unreadKey = records.filter { !$0.isTorn }.compactMap(states.unreadKey).first
    if let unreadKey, states.unreadMeanings.contains(.term) {
      return tally.unreadElectionLines.add(.unreadField(key: unreadKey), line: place)
    }
    if let fault = fault(of: records, in: text) {
      refusedKey = unreadKey
      let limit = "a record that nests at most \(Span<UInt8>.bracketDepthMaximum) levels of brackets"
      throw ReadingError(
        file: lines.name, line: line.number, found: ReadingError.quote(text.bytes.span),
        expected: text.bytes.span.nestsTooDeeply ? limit : fault)
    }
    if let unreadKey { tally.unreadElectionLines.add(.unreadField(key: unreadKey), line: place) }
    if !line.isTerminated, !records.isEmpty { dropLastValue(of: &records, in: text, at: place) }
    let isRemark = records.isEmpty && tally.tests.latestBoundary == nil
    if isRemark, !text.bytes.span.byte(0).isOne(of: "#/"), RaftWords.occur(in: text.bytes.span) {
      tally.printedStates?.noteOtherLine(place)
    }
    if isRemark { runs.consider(text.bytes.span) }
    guard !records.isEmpty, !mixesTests else { return }
    if tally.tests.mayRunInParallel { hasParallelTests = true }
    let owners = owners(of: records[...], at: place, number: line.number)
    if runs.showsSetback, tally.tests.mayRunInParallel {
      mixesTests = true
      return tally.unreadElectionLines.add(.parallelTests, line: place)
    }
    for (record, owner) in zip(records, owners) { read(record, of: owner, line.number, into: &events) }
  }

  /// What a line with the file's own keys should have had; nil if it can be read.
  private func fault(of records: [StateRecord], in text: PrintedValue) -> String? {
    let whole = "a whole record with a server, a role and a number as its term"
    guard !records.isEmpty else { return resemblesRecord(text) ? whole : nil }
    for record in records {
      let isComplete = record.server != nil && (record[.term] != nil || record.isDown || record.namesRestart)
      if !isComplete || record.isTorn || record.hasCutRole { return whole }
      if let field = record.unreadable.first(where: {
        $0.meaning.isNumeric && $0.meaning != .commitIndex && !states.unreadMeanings.contains($0.meaning)
      }) {
        return "a number as its \(field.meaning.noun)"
      }
    }
    return nil
  }

  /// Whether a line has the key of the roles, or is an object that is cut off.
  private func resemblesRecord(_ text: PrintedValue) -> Bool {
    let bytes = text.bytes.span
    if bytes.byte(0).is("{"), bytes.endOfBrackets(at: 0) == nil { return true }
    guard let key = notebook.keyOfRole, RaftWords.mayShowLeader(bytes) else { return false }
    return ["\"\(key)\"", " \(key)="].contains { bytes.contains(phrase: Array($0.utf8)) }
  }

  /// A last line without a newline may end within a number or a name.
  private mutating func dropLastValue(of records: inout [StateRecord], in text: PrintedValue, at place: Int) {
    guard text.bytes.last?.isWordByte == true,
      let last = records[0].fields.first(where: { $0.value.bytes.endIndex == text.bytes.endIndex }),
      last.meaning != .role
    else { return }
    tally.printedStates?.cutLine = place
    records[0].remove(last.meaning)
    guard last.meaning == .term || last.meaning == .server else { return }
    tally.unreadElectionLines.add(.truncated, line: place)
    records = []
  }

  private static func records(
    in text: PrintedValue, from origin: LineOrigin, orElse name: String?, _ states: PrintedStates
  ) -> [StateRecord] {
    states.finder.records(in: text).map { states.completed($0.named(origin, orElse: name)) }
  }

  /// Gives the records of one line to their runs.
  private mutating func owners(of records: ArraySlice<StateRecord>, at place: Int, number: Int) -> [LineOwner]
  {
    guard let first = records.first else { return [] }
    let repeatsState = runs.followsSign && continuesRun(first)
    if runs.begin(at: first, line: place, repeatsState: repeatsState, ahead: { linesAhead(from: records) }) {
      for owner in formerServers { servers[owner] = nil }
      formerServers = Set(servers.keys)
    }
    let groups = records.map { runs.place($0, line: number) { linesAhead(from: []) } }
    tally.tests.currentGroup = runs.name
    let owners = zip(records, groups).map { owner(of: $0, in: $1) }
    for (owner, run) in zip(owners, groups) where owner.group != run ?? TraceSymbols.defaultGroup {
      runsOfGroups[owner.group] = run ?? TraceSymbols.defaultGroup
    }
    return owners
  }

  private func linesAhead(from records: ArraySlice<StateRecord>) -> LinesAhead {
    LinesAhead(records, lines, tally.tests) { [states, nameOfFile] in
      Self.records(in: $0, from: $1, orElse: nameOfFile, states)
    }
  }

  /// Whether a record has the vote or the entries of its server's previous one, so that the line before it is no heading.
  private func continuesRun(_ record: StateRecord) -> Bool {
    guard let previous = servers[owner(of: record, in: runs.group)]?.record, previous[.term] == record[.term],
      previous.value(.vote) == record.value(.vote), record.role != .candidate
    else { return false }
    let hasVote = record.value(.vote)?.serverName.flatMap(states.server) != nil
    let hasEntries = (states.logs.entries(of: record)?.last?.term).isKnownAbove(0)
    let keepsStanding = previous.role == record.role && previous[.commitIndex] == record[.commitIndex]
    let keepsLog = previous.value(.log) == record.value(.log)
    return keepsStanding && (hasVote || hasEntries) || keepsLog && hasEntries
  }

  private func owner(of record: StateRecord, in run: GroupID?) -> LineOwner {
    let named = record.value(.group).map { name in
      symbols.group(run.map { "\(symbols[$0]) \(name.text)" } ?? name.text)
    }
    return LineOwner(
      server: names.server(record.server ?? ""), group: named ?? run ?? TraceSymbols.defaultGroup)
  }

  private mutating func read(
    _ record: StateRecord, of owner: LineOwner, _ number: Int, into events: inout [TraceEvent]
  ) {
    let position = SourcePosition(file: file, line: UInt32(clamping: number))
    var event = TraceEvent(
      group: owner.group, server: owner.server, position: position, kind: .crash, time: time(of: record))
    // A stated start without a term takes effect with the server's next state.
    if record.isDown || record[.term] == nil {
      if servers[owner] != nil, stopped.insert(owner).inserted { events.append(event) }
      return
    }
    let showsRestart = stopped.remove(owner) != nil || record.namesRestart
    var server = servers.removeValue(forKey: owner).flatMap { showsRestart ? nil : $0 } ?? PrintedServer()
    defer { servers[owner] = server }
    // Most records repeat the one before, and their events share its values.
    if var repeated = server.event, server.isRepeated(by: record) {
      repeated.position = position
      repeated.time = event.time
      return events.append(repeated)
    }
    let reading = server.read(record, states, names)
    notebook.note(reading, of: record, in: owner.group, at: lines.unwrapping.line(of: number), states, &tally)
    let losesLog =
      (reading.hasUnreadLog || reading.hasUnplacedLog) && !reading.observation.lastLogIndex.isKnown
    if losesLog, !hasDeniedLogs {
      hasDeniedLogs = true
      items.append(.declaration(denied: .everyLog))
    }
    // A record may follow the start by several steps, so only a stated restart shows the recovered state.
    if showsRestart, !record.namesRestart {
      event.kind = .start
      events.append(event)
    }
    event.show(record.namesRestart ? .start : .observed, reading.observation, log: reading.log)
    supplements.add(of: record, to: &event, states, names, &tally)
    events.append(event)
    server.event = record.namesRestart ? nil : event
  }

  private func time(of record: StateRecord) -> Observed<WallTime> {
    guard let time = record.value(.time).flatMap({ Timestamp.read($0.decoded.span) }), time.hasSeconds else {
      return .unknown
    }
    if !time.hasZone { symbols.hasLocalTimes = true }
    return .known(WallTime(nanoseconds: symbols.calendar.nanoseconds(of: time)))
  }
}

extension StateRecord {
  /// Whether the line ends within its role.
  fileprivate var hasCutRole: Bool {
    role == nil
      && value(.role).map { !$0.isEmptyQuotation && "leader".hasPrefix($0.text.lowercased()) } == true
  }

  /// Whether it cannot be read without a suggested field.
  fileprivate func lacks(_ field: Lexicon.Statement) -> Bool {
    field.meaning == .server && server == nil || field.meaning == .term && !has(.term)
  }
}
