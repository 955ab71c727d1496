package import LoggedErrors
package import TraceEvents
package import TraceIO
package import TraceReading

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
    var checkedKinds: [StepSample.Kind] = []
  }

  /// How far a log that seems to have only errors is searched for a leader.
  private static let sampledLineMaximum = 2000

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
  private lazy var splitter = LineSplitter(names: logs.plainNames, lexicon: logs.options.lexicon)
  private var servers: [LineOwner: GuessedServer] = [:]
  /// The servers as the guessed lines show them, if those only tell the runs apart.
  private var guessedServers: [LineOwner: GuessedServer] = [:]
  /// The shapes of the lines that begin an election and show the term before it.
  private var earlyCampaignShapes: Set<Int> = []
  private var namelessWins = NamelessWins()
  private var sampler = StepSampler()
  private var unreadVotes = UnreadVotes()
  private var unreadValues = UnreadValues()
  private var unreadWords = UnreadWords()
  private var namelessRequests = NamelessRequests()
  /// The shapes whose fields have been noted.
  private var notedShapes = DigestTable<Void>()
  private var hits = RecentShapes<BlockScan.Hit>()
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

  /// The first line that seems to change a log in a way that no line of any file was read as.
  package var lineOfUncheckedChange: Int? {
    tally.unreadRecords.kinds.first { kind in
      kind.changeOfLog.map { !logs.checkedChanges.contains($0) } ?? false
    }?.firstLine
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
      runs.hasUnevenStarts = owners.authors.hasUnevenRuns
      tally.unreadRecords.suggestions = logs.habits.suggestions
      tally.indexShift = logs.habits.indexShift
      if owners.authors.isNewestFirst { symbols.doubtOrder(of: .all, in: file) }
    }
    let lines = lines
    let before = events.count
    records?.removeAll()
    guard let line = try nextLine() else {
      if !lines.isGrowing { endCluster() }
      return false
    }
    latestLine = line.number
    lines.withBytes(of: line) { bytes in
      tally.languages.consider(bytes)
      if lines.origin.source != nil { tally.isFromCollector = true }
      // `==> n1 is leader <==` is no heading of a section.
      let isEmphasized = bytes.byte(0).is("=") && leaderLines.kind(of: bytes) != .none
      guard isEmphasized || writers.enter(bytes, lines.origin, at: position) == .program else { return }
      let hit = hits.value(for: bytes) { [logs] in
        BlockScan.Hit(
          header: LineHeader(bytes), hasMappingWord: !logs.rules.ignores(bytes), hasCauseWord: nil)
      }
      if !logs.haveOnlyErrors || records != nil {
        read(bytes, hit, isTerminated: line.isTerminated, into: &events)
      } else if tally.lines < Self.sampledLineMaximum, RaftWords.mayShowLeader(bytes) {
        for statement in splitter.split(bytes) { sample(Record(line: statement, rule: nil)) }
      }
      // No format is known, so any pod or host may be a server.
      let source = lines.origin.source
      let server = source.flatMap { owners.serversOfSources[$0.place] }
      writers.leave(
        bytes, hasFormat: source?.program.isEmpty == true, hasLevel: hit.header != nil,
        showsRaft: events.count > before, server: server)
      guard !tally.tests.isLabOutput,
        let error = writers.errorLog.candidate(bytes, number: line.number, hit: hit, tag: source?.program)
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
        if let line = error.line, !logs.haveOnlyErrors {
          tally.unreadElectionLines.add(.unparsed, line: lines.unwrapping.line(of: line))
        }
        tally.lines = tally.lines + 1
        tally.badLines = tally.badLines + 1
      }
      throw error
    }
  }

  private mutating func read(
    _ bytes: Span<UInt8>, _ hit: BlockScan.Hit, isTerminated: Bool, into events: inout [TraceEvent]
  ) {
    let kind = tally.tests.consider(bytes, line: latestLine)
    switch tally.tests.latestBoundary {
    case .test?, .subtest?: beginCluster(named: tally.tests.currentName)
    case .progress? where !servers.isEmpty: beginCluster(named: "from line \(lineOfFile)")
    case .result?: runs.noteResult()
    case .progress?, nil: break
    }
    switch kind {
    case .tester:
      if Platform.firstOffset(of: "... Passed", in: bytes) != nil { isBetweenTests = true }
      guard let start = tally.tests.startOfLoggedMessage(in: bytes) else { return }
      read(message: bytes.extracting(start...), hit, isTerminated: isTerminated, into: &events)
    case .other:
      let start = tally.tests.programStart
      guard start == 0 || start < bytes.count else { return }
      read(message: bytes.extracting(start...), hit, isTerminated: isTerminated, into: &events)
    }
  }

  private mutating func read(
    message bytes: Span<UInt8>, _ hit: BlockScan.Hit, isTerminated: Bool, into events: inout [TraceEvent]
  ) {
    runs.consider(bytes)
    if records == nil, !hit.hasMappingWord { return }
    let endsInValue = !isTerminated && bytes.byte(bytes.count - 1).isWordByte
    let isTorn =
      bytes.byte(0).isDigit && hit.header != nil
      && TornLine.secondHeader(of: bytes, inLast: bytes.count).map { bytes[$0 - 1].isWordByte } == true
    guard !isTorn else { return tally.noteTornLine(bytes, at: lineOfFile) }
    for line in statements(in: bytes) {
      var match = logs.rules.match(line)
      logs.habits.apply(to: &match)
      let rule = match?.rule
      var record = Record(line: line, rule: rule)
      tally.note(line, readBy: rule, at: lineOfFile)
      noteUnreadValue(of: line, readBy: rule)
      if unreadValues.hidesVote || unreadWords.hidesVote(line) { continue }
      if line.record != nil || rule?.isFromFields == true { noteRecord(line, match) }
      if logs.mapping.statedRules != nil {
        tally.note(leaderLines.kind(of: bytes), hasRule: match != nil, at: lineOfFile)
      }
      if rule?.isPart != true,
        logs.mapping.partRules.contains(where: { $0.rule.role == .leader && $0.isCut(in: line) })
      {
        tally.unreadElectionLines.add(.truncated, line: lineOfFile)
      }
      if let match {
        read(match, &record, endsInValue: endsInValue, into: &events)
        for next in match.details.sequel { read(next, &record, endsInValue: endsInValue, into: &events) }
      }
      sample(record)
      noteSentence(record)
      records?.append(record)
    }
  }

  /// Two threads may print into one line, which is split if both parts have a server.
  private mutating func statements(in bytes: Span<UInt8>) -> [GuessedLine] {
    guard let joint = TornLine.secondPrint(in: bytes) else { return splitter.split(bytes) }
    let parts = splitter.split(bytes.extracting(first: joint)) + splitter.split(bytes.extracting(joint...))
    return parts.allSatisfy { logs.rules.match($0)?[.event(.server)] != nil } ? parts : splitter.split(bytes)
  }

  private mutating func noteUnreadValue(of line: GuessedLine, readBy rule: LineRule?) {
    let place = lineOfFile
    var unread = unreadValues.consider(line, at: place)
    if unread == nil { unread = unreadWords.consider(line, readBy: rule, at: place) }
    guard let unread else { return }
    tally.unreadElectionLines.add(.unreadField(key: unread.key), line: unread.line)
  }

  /// Notes the fields of a record, or of a line that is read by its fields.
  private mutating func noteRecord(_ line: GuessedLine, _ match: RuleMatch?) {
    if let match, notedShapes.count < RuleBook.shapeCountMaximum, notedShapes.insert(line.shape.digest) {
      tally.noteFields(of: line, match)
      if match.rule.events.first?.name == .applied, logs.habits.suggestsCommand {
        tally.unreadRecords.lineWithUnreadCommand = tally.unreadRecords.lineWithUnreadCommand ?? lineOfFile
      }
    }
    guard let record = line.record, match?.rule.onlyObserves != false else { return }
    tally.unreadRecords.note(
      record, of: line, isObserved: match != nil, at: lineOfFile, besides: logs.habits.suggestions)
  }

  private mutating func sample(_ record: Record) {
    sampler.consider(record, at: lineOfFile, logs, &tally.stepSamples)
  }

  /// Notes a line without named fields that may hide a violation.
  private mutating func noteSentence(_ statement: Record) {
    let line = statement.line
    let isWhollyRead = statement.rule?.isPart == true || statement.rule?.isFromFields == true
    guard line.record == nil, !isWhollyRead else { return }
    if let pattern = namelessRequests.pattern(of: line) {
      tally.unreadRecords.note(line, at: lineOfFile, like: .appendRequest, pattern)
    }
    if let pattern = unreadVotes.pattern(ofSecondVote: line, readBy: statement.rule, logs) {
      tally.unreadRecords.note(line, at: lineOfFile, like: .vote, pattern)
    }
  }

  private mutating func read(
    _ match: RuleMatch, _ record: inout Record, endsInValue: Bool, into events: inout [TraceEvent]
  ) {
    guard !match.rule.events.isEmpty else { return }
    if isBetweenTests {
      guard match.rule.events[0].name == .roleChanged, match.rule.role == .leader else { return }
      beginCluster(named: tally.tests.currentName)
    }
    guard !logs.habits.lacksServers, let server = owners.server(of: match, source: lines.origin.source) else {
      record.hasServer = false
      if logs.readsOnlyParts, !match.rule.isPart { return }
      return tally.noteLineWithoutServer(match.rule, at: lineOfFile)
    }
    var owner = LineOwner(server: server, group: group(of: match))
    var context = LineContext(match, record.line, number: lineOfFile, of: server)
    context.isInTest = testClusters.latest != nil && runs.count == 1
    context.mayBeLeftOver = testClusters.latest != nil && logs.style.announcesLeaders
    if match.rule.events[0].name == .campaignStarted
      || match.rule.constant(.event(.role)) == UInt64(Role.candidate.rawValue)
    {
      if context.highestTerm == 0, !owners.authors.leadsTermZero,
        earlyCampaignShapes.count < RuleBook.shapeCountMaximum
      {
        earlyCampaignShapes.insert(context.shape)
      }
      context.showsEarlierTerm = earlyCampaignShapes.contains(context.shape)
    }
    if endsInValue, mayBeCut(match, record.line) {
      record.isCut = true
      return tally.noteCutLine(match.rule, at: lineOfFile)
    }
    guard !isFromKilledServer(match.rule, owner, term: context.highestTerm) else { return }
    let time = time(of: record.line.time)
    for rule in match.rule.events {
      guard let stated = owners.event(rule, match, of: server) else { continue }
      if beginsRun(stated, context, owner) { owner = LineOwner(server: server, group: group(of: match)) }
      if logs.readsOnlyParts {
        _ = guessedServers[owner, default: GuessedServer()].interpret(stated, context)
        // A start can only excuse a server.
        guard match.rule.isPart || stated.name == .start else { continue }
      }
      let appliesEntryZero =
        stated.name == .applied && stated[.event(.index)] == 0 && stated[.event(.payload)] != nil
      if appliesEntryZero { noteEntryZero(stated, in: owner.group) }
      if stated.name == .voteGranted { context.termOfVote = term(ofVote: stated, by: owner) }
      if match[.event(.server)] == nil, logs.count == 1, owners.authors.kind != .sources,
        namelessWins.suggestSeveralServers(
          stated, context, in: record.line, of: owner.group, currentTerm: servers[owner]?.term)
      {
        tally.unreadElectionLines.add(.mergedServers, line: lineOfFile)
      }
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
        if let change = event.changeOfLog { logs.checkedChanges.insert(change) }
        if let kind = event.checkedKind(of: context.server, isStated: match.rule.isPart) {
          record.checkedKinds.append(kind)
        }
        guard records != nil else { continue }
        record.events.append(
          FilledEvent(name: event.name, server: server, assignments: event.assignments, configuration: nil))
      }
    }
  }

  /// Entry 0 is not checked unless the numbering is known, but two commands for it withhold CONFORMS.
  private mutating func noteEntryZero(_ apply: LineEvent, in group: GroupID) {
    tally.unreadSteps.note(line: lineOfFile, isAboutVote: false)
    guard logs.options.firstIndex == nil, let command = apply[.event(.payload)] else { return }
    let first = logs.commandsAtZero[group] ?? command
    logs.commandsAtZero[group] = first
    if first != command { tally.unreadElectionLines.add(.openNumbering(firstIndex: 0), line: lineOfFile) }
  }

  /// A vote without a term belongs to its candidate's campaign, or else to the term that a stated line has given the voter.
  private func term(ofVote vote: LineEvent, by owner: LineOwner) -> UInt64? {
    let voter = servers[owner] ?? GuessedServer()
    let candidate = vote[.event(.candidate)].flatMap {
      servers[LineOwner(server: ServerID(UInt32($0)), group: owner.group)]
    }
    let statesTerms = logs.mapping.partRules.contains { $0.rule.onlyObserves }
    return candidate?.termOfCampaign(votedInBy: voter) ?? (statesTerms ? voter.term : nil)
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

  private mutating func beginCluster(named name: String) {
    // Another file may hold another run of the same test.
    let origin = symbols.fileNames.count > 1 ? " in \(lines.name)" : ""
    tally.tests.currentGroup = testClusters.begin(name, suffix: origin, symbols)
    endCluster()
    isBetweenTests = false
    killed.beginCluster(keepingAllTerms: true)
  }

  private mutating func beginsRun(_ event: LineEvent, _ line: LineContext, _ owner: LineOwner) -> Bool {
    guard !line.isInTest, owners.authors.kind == .several, logs.count == 1, !logs.style.namesGroups,
      runs.isBegun(
        by: event, line, of: owner.server,
        in: guessedServers[owner]?.standing ?? servers[owner]?.standing ?? RepeatedRuns.Standing())
    else { return false }
    tally.tests.currentGroup = testClusters.begin("run \(runs.count)", symbols)
    if !runs.isAnnounced, tally.unmarkedRun == nil {
      let term = servers.values.map(\.term).max() ?? 0
      tally.unmarkedRun = UnmarkedRun(line: lineOfFile, lostTerm: Int(clamping: term), losesCommits: false)
    }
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
    guessedServers = [:]
    unreadVotes.endCluster()
  }

  private func group(of match: RuleMatch) -> GroupID {
    let named = (logs.habits.hasOwnSeeds ? nil : match[.event(.group)]).map { name in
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
