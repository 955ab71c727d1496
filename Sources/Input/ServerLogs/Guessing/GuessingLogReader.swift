/// Reads a log whose layout no mapping describes, by the words that logs of Raft have in common.
///
/// `LineSplitter` finds a line's values, `RuleBook` its rule, `GuessedOwners` its server, and `GuessedServer` what it adds
/// to that server's earlier lines. A guess and its draft differ only in where the rules come from. Each test of a test
/// run is a Raft group of its own.
package struct GuessingLogReader: TraceReader, ErrorKeepingReader {
  /// What became of one statement, for drafting and testing a mapping.
  struct Record {
    let line: GuessedLine
    let rule: LineRule?
    var isCut = false
    var hasServer = true
    var events: [FilledEvent] = []
  }

  package var dialect: SourceDialect { logs.mapping.dialect }
  package private(set) var tally = ReadingTally()
  /// The statements of the latest line; recorded only if this is not nil.
  var records: [Record]?
  private(set) var latestLine = 0

  private let lines: LineReader
  private let symbols: TraceSymbols
  private let names: ServerAliases
  private let logs: UnknownLogs
  private let number: Int
  private let file: FileID
  // These two need the samples of all logs, which are complete only when the reading begins.
  private lazy var owners = GuessedOwners(ofLog: number, path: lines.name, logs, names)
  private lazy var splitter = LineSplitter(names: logs.plainNames)
  private var servers: [LineOwner: GuessedServer] = [:]
  private var testClusters = SuccessiveClusters()
  /// Whether a lab's test has passed; the next one starts its servers before it prints its name.
  private var isBetweenTests = false
  private var leaderLines = LeaderLines()
  private var runs = RepeatedRuns()
  private var killed = KilledServers()
  private var writers: FileWriters

  package var loggedErrors: FileErrors {
    writers.errors(of: file) { LineHeader.timestamp(of: $0).map { symbols.calendar.nanoseconds(of: $0) } }
  }

  package init(_ lines: LineReader, among logs: UnknownLogs, names: ServerAliases) {
    self.lines = lines
    self.logs = logs
    self.names = names
    symbols = names.symbols
    number = logs.add(lines)
    file = symbols.file(lines.name)
    writers = FileWriters(ErrorKnowledge(), symbols)
    tally.tests = TesterOutput(expectsTests: true)
    if logs.mapping.dialect.isGuess { symbols.hasGuesses = true }
    names.addFile(lines.name)
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let enough = events.count + 256
    while events.count < enough {
      guard try readLine(into: &events) else { return false }
    }
    return true
  }

  /// Reads one line; false at the end of the input.
  mutating func readLine(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let hasSources = owners.authors.kind == .sources
    if tally.lines == 0 {
      isBetweenTests = owners.authors.beginsBeforeTest
      if owners.authors.isNewestFirst { symbols.doubtOrder(of: .all, in: file) }
    }
    let (lines, before) = (lines, events.count)
    records?.removeAll()
    guard let line = try nextLine() else {
      if !lines.isGrowing { endCluster() }
      return false
    }
    latestLine = line.number
    lines.withBytes(of: line) { bytes in
      // `==> n1 is leader <==` is no heading of a section.
      let isEmphasized = bytes.byte(0).is("=") && leaderLines.kind(of: bytes) != .none
      guard isEmphasized || writers.enter(bytes, lines.origin, at: position) == .program else { return }
      if !logs.haveOnlyErrors || records != nil {
        read(bytes, isTerminated: line.isTerminated, into: &events)
      }
      // No format is known, so any pod or host may be a server.
      let source = lines.origin.source
      let server = source.flatMap { owners.serversOfSources[$0.place] }
      writers.leave(
        bytes, hasFormat: source?.program.isEmpty == true, showsRaft: events.count > before, server: server)
      guard !tally.tests.isLabOutput,
        let error = writers.errorLog.candidate(bytes, number: line.number, tag: source?.program)
      else { return }
      var position = position
      position.time = time(of: LineHeader.timestamp(of: bytes))
      let owner = hasSources ? source.map { owners.server(of: $0.place) } : nil
      writers.errorLog.add(bytes, error, at: position, of: owner)
    }
    tally.lines += 1
    tally.events += events.count - before
    if events.count == before { tally.linesWithoutEvents += 1 }
    return true
  }

  private var position: SourcePosition { SourcePosition(file: file, line: UInt32(clamping: latestLine)) }

  /// The number of the latest line in the file, which a JSON array does not have in `latestLine`.
  var lineOfFile: Int { lines.unwrapping.line(of: latestLine) }

  private mutating func nextLine() throws(ReadingError) -> LineReader.Line? {
    do {
      return try lines.next()
    } catch {
      if error.linesBehindAreReadable {
        (tally.lines, tally.badLines) = (tally.lines + 1, tally.badLines + 1)
      }
      throw error
    }
  }

  private mutating func read(_ bytes: Span<UInt8>, isTerminated: Bool, into events: inout [TraceEvent]) {
    switch tally.tests.consider(bytes, line: latestLine) {
    case .beginsTest: return beginCluster()
    case .tester:
      if Platform.firstOffset(of: "... Passed", in: bytes) != nil { isBetweenTests = true }
      return
    case .other:
      runs.consider(bytes)
      if records == nil, logs.rules.ignores(bytes) { return }
    }
    let endsInValue = !isTerminated && bytes.byte(bytes.count - 1).isWordByte
    for line in splitter.split(bytes) {
      let match = logs.rules.match(line)
      var record = Record(line: line, rule: match?.rule)
      tally.note(line, readBy: match?.rule, at: lineOfFile)
      if logs.mapping.statedRules != nil {
        tally.note(leaderLines.kind(of: bytes), hasRule: match != nil, at: lineOfFile)
      }
      if let match { read(match, &record, endsInValue: endsInValue, into: &events) }
      records?.append(record)
    }
  }

  private mutating func read(
    _ match: RuleMatch, _ record: inout Record, endsInValue: Bool, into events: inout [TraceEvent]
  ) {
    guard !match.rule.events.isEmpty else { return }
    if isBetweenTests {
      guard match.rule.events[0].name == .roleChanged, match.rule.role == .leader else { return }
      beginCluster()
    }
    guard let server = owners.server(of: match, source: lines.origin.source) else {
      record.hasServer = false
      return tally.noteLineWithoutServer(match.rule, at: lineOfFile)
    }
    var owner = LineOwner(server: server, group: group(of: match))
    var context = LineContext(match, record.line, number: lineOfFile, of: server)
    context.isInTest = testClusters.latest != nil && runs.count == 1
    context.mayBeLeftOver = testClusters.latest != nil && logs.style.announcesLeaders
    if endsInValue, mayBeCut(match, record.line) {
      record.isCut = true
      return tally.noteCutLine(match.rule, at: lineOfFile)
    }
    guard !isFromKilledServer(match.rule, owner, term: context.highestTerm) else { return }
    let time = time(of: record.line.time)
    for rule in match.rule.events {
      guard let stated = owners.event(rule, match, of: server) else { continue }
      if beginsRun(stated, context, owner) { owner = LineOwner(server: server, group: group(of: match)) }
      let outcome = servers[owner, default: GuessedServer()].interpret(stated, context)
      if outcome.assumesStart, tally.assumedStarts.count < ReadingTally.assumedStartMaximum {
        tally.assumedStarts.append(latestLine)
      }
      if outcome.ignoresDecrease, tally.ignoredDecreaseLine == nil { tally.ignoredDecreaseLine = lineOfFile }
      for event in outcome.events {
        if let (candidate, term) = event.candidacy {
          servers[LineOwner(server: candidate, group: owner.group)]?.noteCandidacy(in: term)
        }
        guard let finished = event.finished(of: owner, at: position, time: time) else { continue }
        events.append(finished)
        record.events.append(
          FilledEvent(name: event.name, server: server, assignments: event.assignments, configuration: nil))
      }
    }
  }

  /// Whether the last value of a last line without a newline may lack its end.
  ///
  /// A term is whole if one more digit would put it far beyond all terms so far.
  private func mayBeCut(_ match: RuleMatch, _ line: GuessedLine) -> Bool {
    guard line.fields.isRecord || line.pieces.last?.value != nil && match.rule.slots.last != .ignored else {
      return false
    }
    let highest = servers.values.map(\.term).max() ?? 0
    guard line.fields.isRecord || match.rule.slots.last == .field(.ownTerm),
      let term = match[.ownTerm].flatMap(UInt64.init(count:))
    else { return true }
    return highest == 0 || term < highest
  }

  /// The time of the latest line, by its own timestamp or else by the collector's.
  private func time(of own: Timestamp?) -> WallTime? {
    if own?.hasZone == false { symbols.hasLocalTimes = true }
    return (own.map { symbols.calendar.nanoseconds(of: $0) } ?? lines.origin.time).map {
      WallTime(nanoseconds: $0)
    }
  }

  private mutating func beginCluster() {
    // Another file may hold another run of the same test.
    let origin = symbols.fileNames.count > 1 ? " in \(lines.name)" : ""
    tally.tests.currentGroup = testClusters.begin(tally.tests.currentName, suffix: origin, symbols)
    endCluster()
    isBetweenTests = false
    killed.beginCluster(keepingAllTerms: true)
  }

  private mutating func beginsRun(_ event: LineEvent, _ line: LineContext, _ owner: LineOwner) -> Bool {
    guard !line.isInTest, owners.authors.kind == .several, logs.count == 1, !logs.style.namesGroups,
      runs.isBegun(by: event, line, of: owner.server, in: servers[owner] ?? GuessedServer())
    else { return false }
    testClusters.begin("run \(runs.count)", symbols)
    if servers.values.contains(where: { $0.term > 1 }) {
      tally.ignoredDecreaseLine = tally.ignoredDecreaseLine ?? lineOfFile
    }
    endCluster()
    return true
  }

  private mutating func endCluster() {
    for line in servers.values.compactMap(\.lineWithoutTerm) {
      tally.unreadElectionLines.add(.noTerm, line: line)
    }
    servers = [:]
  }

  private func group(of match: RuleMatch) -> GroupID {
    let named = match[.event(.group)].map { name in
      symbols.group(testClusters.latest.map { "\(symbols[$0]) \(name)" } ?? name)
    }
    return named ?? testClusters.latest ?? TraceSymbols.defaultGroup
  }

  /// Whether the line is from a server of the previous test that is still running; such a server cannot win an election.
  private mutating func isFromKilledServer(_ rule: LineRule, _ owner: LineOwner, term: UInt64?) -> Bool {
    guard testClusters.latest != nil, let term else { return false }
    let role = [.roleChanged, .campaignStarted].contains(rule.events[0].name) ? rule.role : nil
    var event = TraceEvent(
      group: owner.group, server: owner.server, position: position,
      kind: role.map { .roleChanged($0) } ?? .observed)
    event.observation.currentTerm = .known(Term(term))
    guard killed.areShown(by: event) else { return false }
    guard role == .leader else { return true }
    // A killed server cannot win, so the line is from the new cluster: forget the previous one.
    killed = KilledServers()
    return killed.areShown(by: event)
  }
}
