/// Reads the states that a program prints under its own names, as JSON, logfmt or the rows of a table.
///
/// `StateSplitter` finds the records of a line, `PrintedStates` how the program numbers its entries, and `PrintedServer`
/// what a record shows. Documentation/PrintedStates.md describes the input.
package struct PrintedStateReader: TraceReader {
  /// A batch ends after this many bytes, because each event holds a whole log.
  private static let batchLength = 64 << 10
  private static let namedFieldMaximum = 16
  /// The records that are searched for the next one of each server.
  private static let lookahead = 500

  package private(set) var dialect = SourceDialect()
  package private(set) var tally = ReadingTally()

  private let lines: LineReader
  private let states: PrintedStates
  private let names: ServerAliases
  private let file: FileID
  private let nameOfFile: PrintedValue?
  private var splitter = StateSplitter()
  private var servers: [LineOwner: PrintedServer] = [:]
  private var stopped: Set<LineOwner> = []
  /// The term of each server's campaign, as long as it is a candidate.
  private var campaigns: [LineOwner: Int] = [:]
  private var tests = SuccessiveClusters()
  private var followsHeading = false
  private var decisionCount = 0
  /// Whether the only server of the file went back to its first term, which the other files may do too.
  private var mayHideRun = false
  private var symbols: TraceSymbols { names.symbols }

  package init(_ lines: LineReader, among states: PrintedStates, names: ServerAliases) {
    self.lines = lines
    self.states = states
    self.names = names
    file = names.symbols.file(lines.name)
    nameOfFile = ServerName.number(ofPath: lines.name).map { PrintedValue(text: $0) }
    dialect.isDrafted = true
    tally.tests = TesterOutput(expectsTests: true)
    tally.printedStates = PrintedStateNotes()
    states.add(lines)
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    states.survey()
    defer { dialect.isGuess = states.isGuess || mayHideRun }
    let lines = lines
    var length = 0
    do throws(ReadingError) {
      while length < Self.batchLength {
        guard let line = try lines.next() else { return false }
        let before = events.count
        // Looking ahead moves the buffer.
        let bytes = lines.withBytes(of: line) { $0.copied }
        try read(bytes.span, line.number, into: &events)
        length += line.count + 1
        tally.lines += 1
        tally.events += events.count - before
        if events.count == before { tally.linesWithoutEvents += 1 }
      }
    } catch {
      guard let line = error.line else { throw error }
      tally.lines += 1
      tally.badLines += 1
      tally.unreadElectionLines.add(.unreadState, line: lines.unwrapping.line(of: line))
      throw error
    }
    return true
  }

  private mutating func read(_ bytes: Span<UInt8>, _ number: Int, into events: inout [TraceEvent])
    throws(ReadingError)
  {
    switch tally.tests.consider(bytes, line: number) {
    case .beginsTest: return tally.tests.currentGroup = tests.begin(tally.tests.currentName, symbols)
    case .tester: return
    case .other: break
    }
    let records = splitter.records(in: bytes).map { states.completed($0.named(nameOfFile)) }
    let areWhole = records.allSatisfy {
      $0.server != nil && ($0[.term] != nil || $0.isDown) && !$0.isTorn
    }
    guard areWhole, !records.isEmpty || !resemblesRecord(bytes) else {
      throw ReadingError(
        file: lines.name, line: number, found: ReadingError.quote(bytes),
        expected: "a whole record with a server, a role and a number as its term")
    }
    if records.isEmpty, !bytes.byte(0).isOne(of: "#/"), RaftWords.occur(in: bytes) {
      tally.printedStates?.noteOtherLine(lines.unwrapping.line(of: number))
    }
    if beginsRun(records) {
      tests.begin("from line \(lines.unwrapping.line(of: number))", symbols)
      servers = [:]
    }
    if records.isEmpty, !servers.isEmpty, RepeatedRuns.isHeading(bytes) { followsHeading = true }
    for record in records { campaigns[owner(of: record)] = record.role == .candidate ? record[.term] : nil }
    for record in records { read(record, number, into: &events) }
  }

  /// Whether a line is in the first term after a heading, or all servers go back to an earlier term from here on.
  private mutating func beginsRun(_ records: [StateRecord]) -> Bool {
    guard let first = records.first else { return false }
    defer { followsHeading = false }
    guard let term = first[.term], term <= 1, !first.namesRestart else { return false }
    if followsHeading, first[.commit] ?? 0 <= 0 { return true }
    guard term < servers[owner(of: first)]?.record[.term] ?? term else { return false }
    if servers.count == 1 { mayHideRun = true }
    var falls: [LineOwner: Bool] = [:]
    for record in records + PrintedStates.Sample(lines, recordMaximum: Self.lookahead).records {
      let owner = owner(of: record)
      guard falls[owner] == nil, let before = servers[owner]?.record[.term], before > 0 else { continue }
      falls[owner] = record[.term].map { $0 < before }
    }
    return falls.count > 1 && falls.values.allSatisfy(\.self)
  }

  /// Whether a line has the key of the roles, or is JSON that is cut off.
  private func resemblesRecord(_ bytes: Span<UInt8>) -> Bool {
    if bytes.byte(0).is("{"), KeyedLine(object: bytes) == nil { return true }
    guard let key = tally.namedFields.first(where: { $0.meaning == StateField.role.rawValue })?.key else {
      return false
    }
    return RaftWords.mayShowLeader(bytes)
      && ["\"\(key)\"", " \(key)="].contains { bytes.contains(phrase: Array($0.utf8)) }
  }

  private func owner(of record: StateRecord) -> LineOwner {
    let named = record.values[.group].map { name in
      symbols.group(tests.latest.map { "\(symbols[$0]) \(name.text)" } ?? name.text)
    }
    return LineOwner(
      server: names.server(record.server ?? ""), group: named ?? tests.latest ?? TraceSymbols.defaultGroup)
  }

  private mutating func read(_ record: StateRecord, _ number: Int, into events: inout [TraceEvent]) {
    let owner = owner(of: record)
    let position = SourcePosition(file: file, line: UInt32(clamping: number))
    var event = TraceEvent(
      group: owner.group, server: owner.server, position: position, kind: .crash, time: time(of: record))
    if record.isDown {
      if servers[owner] != nil, stopped.insert(owner).inserted { events.append(event) }
      return
    }
    let showsRestart = stopped.remove(owner) != nil || record.namesRestart
    var server = servers.removeValue(forKey: owner).flatMap { showsRestart ? nil : $0 } ?? PrintedServer()
    defer { servers[owner] = server }
    // A repetition shows that the server has had no part in a decision since its previous record.
    if server.isRepeated(by: record), server.decisionCount == decisionCount { return }
    if server.decides(in: record) { decisionCount += 1 }
    server.decisionCount = decisionCount
    let reading = server.read(record, states, names) { [campaigns, names] in
      campaigns[LineOwner(server: names.server($0), group: owner.group)] == record[.term]
    }
    note(reading, of: record, at: number)
    event.kind = .start
    // A record may follow the start by several steps, so only a stated restart shows the recovered state.
    if reading.needsRestart || showsRestart && !record.namesRestart { events.append(event) }
    event.kind = record.namesRestart ? .start : .observed
    event.observation = reading.observation
    event.observedLog = reading.log
    events.append(event)
  }

  private func time(of record: StateRecord) -> Observed<WallTime> {
    guard let time = record.values[.time].flatMap({ Timestamp.read($0.bytes.span) }), time.hasSeconds else {
      return .unknown
    }
    if !time.hasZone { symbols.hasLocalTimes = true }
    return .known(WallTime(nanoseconds: symbols.calendar.nanoseconds(of: time)))
  }

  private mutating func note(_ reading: PrintedServer.Reading, of record: StateRecord, at number: Int) {
    let line = lines.unwrapping.line(of: number)
    if reading.needsRestart, tally.assumedStarts.count < ReadingTally.assumedStartMaximum {
      tally.assumedStarts.append(number)
    }
    if reading.ignoresDecrease { tally.ignoredDecreaseLine = tally.ignoredDecreaseLine ?? line }
    if reading.hasUnplacedLog { tally.unreadElectionLines.add(.unplacedLog, line: line) }
    noteFields(of: record)
    guard var notes = tally.printedStates else { return }
    if reading.hidesCommands { notes.hidesCommands = true }
    if reading.ignoresVote { notes.changedVoteLine = notes.changedVoteLine ?? line }
    if case .known(_?) = reading.observation.votedFor { notes.hasVotes = true }
    notes.leaderCode = states.leaderCode
    if record.role == nil, states.leaderCode == nil { notes.unknownRoleLine = notes.unknownRoleLine ?? line }
    if let log = reading.log {
      if log.base.index > .zero { notes.isCompacted = true }
      if log.entries.last?.term == .unknown { notes.lacksEntryTerms = true }
      if record[.commit] ?? 0 > 0, states.numbering.isCommitOpen { notes.isCommitOpen = true }
    }
    notes.hasSentinel = states.numbering.hasSentinel
    notes.indexShift = states.numbering.countsFromZero ? 1 : states.numbering.entryShift
    tally.printedStates = notes
  }

  private mutating func noteFields(of record: StateRecord) {
    let read = StateField.allCases.filter { $0 != .event && $0 != .time }.compactMap { field in
      record.keys[field].map { NamedField(key: $0, meaning: field.rawValue) }
    }
    for field in read
    where !tally.namedFields.contains(field) && tally.namedFields.count < Self.namedFieldMaximum {
      tally.namedFields.append(field)
    }
    if tally.printedStates?.rival == nil { tally.printedStates?.rival = record.rivals.first }
    if record.values[.log] == nil || record.values[.commit] == nil, !record.unreadKeys.isEmpty {
      tally.printedStates?.unreadKeys = Array(record.unreadKeys.prefix(3))
    }
  }
}

extension StateRecord {
  fileprivate var namesRestart: Bool {
    role == .follower
      && ["restart", "restarted", "reboot", "recover", "recovered"].contains(
        values[.event]?.text.lowercased())
  }

  /// Whether the line ends within its log or its role, or runs into the next record.
  fileprivate var isTorn: Bool {
    let hasOpenLog =
      values[.log].map { $0.bytes.first?.is("[") == true && $0.bytes.last?.is("]") == false } ?? false
    let hasCutRole = role == nil && "leader".hasPrefix(values[.role]?.text.lowercased() ?? "")
    return hasOpenLog || hasCutRole || rivals.contains { keys.values.contains($0.key) }
  }
}
