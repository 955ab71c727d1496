/// Reads a log that no mapping describes, by the words that logs of Raft have in common.
///
/// Its events are guesses, and its dialect says so. Each test of a test run is a Raft group of its own.
package struct GuessingLogReader: TraceReader, ErrorKeepingReader {
  package let dialect = LogGuess.format.dialect
  package private(set) var tally = ReadingTally()

  private let lines: LineReader
  private let symbols: TraceSymbols
  private let names: ServerAliases
  private let file: FileID
  private var meanings: LineMeanings
  private var servers: [LineOwner: GuessedServer] = [:]
  private var testClusters = SuccessiveClusters()
  private var killed = KilledServers()
  private var serverOfFile: ServerID?
  /// The servers of the pods or hosts that a collector names; nil unless it names several.
  private var serversOfSources: [LineSource: ServerID]?

  private var writers: FileWriters
  /// False for a log that has errors but shows no election, so that there is nothing to guess.
  private let guessesEvents: Bool

  private var style: LogStyle { meanings.style }

  package var loggedErrors: FileErrors {
    writers.errors(of: file) { LineHeader.timestamp(of: $0).map { symbols.calendar.nanoseconds(of: $0) } }
  }

  package init(_ lines: LineReader, symbols: TraceSymbols, names: ServerAliases) {
    self.lines = lines
    self.symbols = symbols
    self.names = names
    file = symbols.file(lines.name)
    writers = FileWriters(ErrorKnowledge(), symbols)
    let guess = LogGuess(lines)
    meanings = LineMeanings(style: guess.style)
    guessesEvents = guess.isRaftLog || !guess.hasErrors
    tally.tests = TesterOutput(expectsTests: true)
    symbols.hasGuesses = true
    names.addFile(lines.name)
    guard lines.isUnwrapped else { return }
    let preview = lines.preview()
    var sources: Set<LineSource> = []
    while sources.count < 2, (try? preview.next()) != nil {
      if let source = preview.origin.source { sources.insert(source.place) }
    }
    if sources.count > 1 { serversOfSources = [:] }
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    let (lines, enough) = (lines, events.count + 256)
    while events.count < enough {
      guard let line = try nextLine() else { return false }
      let before = events.count
      lines.withBytes(of: line) { bytes in
        let position = SourcePosition(file: file, line: UInt32(clamping: line.number))
        guard writers.enter(bytes, lines.origin, at: position) == .program else { return }
        if guessesEvents { read(bytes, line, into: &events) }
        // Without a mapping no format is known, so any pod or host may be a server.
        let source = lines.origin.source
        writers.leave(
          bytes, hasFormat: source?.program.isEmpty == true, showsRaft: events.count > before,
          server: source.flatMap { serversOfSources?[$0.place] })
        if !tally.tests.isLabOutput,
          let error = writers.errorLog.candidate(
            bytes, number: line.number, tag: lines.origin.source?.program)
        {
          keep(error, bytes, line)
        }
      }
      tally.lines += 1
      tally.events += events.count - before
      if events.count == before { tally.linesWithoutEvents += 1 }
    }
    return true
  }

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

  private mutating func read(_ bytes: Span<UInt8>, _ place: LineReader.Line, into events: inout [TraceEvent])
  {
    switch tally.tests.consider(bytes, line: place.number) {
    case .beginsTest: return beginCluster()
    case .tester: return
    case .other: guard RaftWords.mayShowState(bytes) || style.tagsTerm else { return }
    }
    let line = GuessedLine(bytes)
    let (meaning, shape) = meanings[line.pieces]
    guard meaning.action != nil || meaning.role != nil || !meaning.terms.isEmpty else { return }
    guard place.isTerminated || line.pieces.last?.value == nil else { return tally.cutLines += 1 }
    guard let owner = owner(line.pieces, meaning) else {
      if case .takesRole? = meaning.action { tally.linesWithoutServer += 1 }
      return
    }
    let position = SourcePosition(file: file, line: UInt32(clamping: place.number))
    var event = TraceEvent(group: owner.group, server: owner.server, position: position, kind: .observed)
    event.time = Observed(time(of: line.time))
    let terms = Self.terms(line.pieces, meaning)
    guard !isFromKilledServer(event, terms, meaning) else { return }
    for (kind, term) in interpret(line.pieces, meaning, shape, terms, owner) {
      event.kind = kind
      event.observation.currentTerm = Observed(term)
      events.append(event)
    }
  }

  private mutating func keep(_ error: ErrorLog.Candidate, _ bytes: Span<UInt8>, _ line: LineReader.Line) {
    var position = SourcePosition(file: file, line: UInt32(clamping: line.number))
    position.time = time(of: LineHeader.timestamp(of: bytes))
    let source = serversOfSources == nil ? nil : lines.origin.source?.place
    let server = source.map { self.server(of: $0) }
    writers.errorLog.add(bytes, error, at: position, of: server)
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
    servers = [:]
    killed.beginCluster()
  }

  private mutating func owner(_ pieces: [MessagePiece], _ meaning: LineMeaning) -> LineOwner? {
    let named = meaning.group.flatMap { pieces[$0].value }.map { name in
      symbols.group(testClusters.latest.map { "\(symbols[$0]) \(name)" } ?? name)
    }
    guard named != nil || !style.namesGroups else { return nil }
    let group = named ?? testClusters.latest ?? TraceSymbols.defaultGroup
    if serversOfSources != nil, !tally.tests.isLabOutput {
      return lines.origin.source.map {
        LineOwner(server: server(of: $0.place, pieces, meaning), group: group)
      }
    }
    // The servers of a test share its log, even if only one of them has logged an election so far.
    guard style.isMerged || tally.tests.isLabOutput else {
      return LineOwner(server: ownServer(), group: group)
    }
    return meaning.server.map { LineOwner(server: server(pieces[$0]), group: group) }
  }

  /// The server of a pod or a host, which takes the name that it uses for itself.
  private mutating func server(of source: LineSource, _ pieces: [MessagePiece], _ meaning: LineMeaning)
    -> ServerID
  {
    let own = server(of: source)
    if style.isMerged, let place = meaning.server,
      case .takesRole(_, _, isFirstPerson: true)? = meaning.action
    {
      names.identify(own, as: server(pieces[place]))
    }
    return symbols.canonical(own)
  }

  private mutating func server(of source: LineSource) -> ServerID {
    let server = serversOfSources?[source] ?? names.serverOfFile(lines.name, source: source)
    serversOfSources?[source] = server
    return server
  }

  private mutating func ownServer() -> ServerID {
    if let serverOfFile { return serverOfFile }
    let own = style.namesItself ? names.server(style.servers[0]) : serverNamedByFile()
    serverOfFile = own
    return own
  }

  /// The server of a file whose lines name none; the other logs may call that of `node1.log` by `node1` or `1`.
  private func serverNamedByFile() -> ServerID {
    let server = names.serverOfFile(lines.name)
    guard let name = ServerName.of(path: lines.name), hasFile(numbered: name.number) else { return server }
    for alias in [String(name.number), name.prefix + name.number] {
      names.declare(names.number(of: Array(alias.utf8).span), as: server)
    }
    return server
  }

  /// Whether exactly one log is named after a server with this number.
  private func hasFile(numbered number: Substring) -> Bool {
    let logs = Set((0..<symbols.fileNames.count).map { RotatedName(symbols.fileNames[UInt32($0)]).log })
    return logs.count { ServerName.of(path: $0)?.number == number } == 1
  }

  private func server(_ piece: MessagePiece) -> ServerID {
    let name = style.name(piece.value ?? "")
    return style.servers == [name] ? serverOfFile ?? names.server(name) : names.server(name)
  }

  private static func terms(_ pieces: [MessagePiece], _ meaning: LineMeaning, except quoted: [Int] = [])
    -> GuessedServer.Terms
  {
    GuessedServer.Terms(
      own: meaning.ownTerm.flatMap { pieces[$0].number }.map { Term($0) },
      highest: meaning.terms.filter { !quoted.contains($0) }.compactMap { pieces[$0].number }.max().map {
        Term($0)
      })
  }

  /// Whether the line is from a server of the previous test that is still running; such a server cannot win an election.
  private mutating func isFromKilledServer(
    _ event: TraceEvent, _ terms: GuessedServer.Terms, _ meaning: LineMeaning
  ) -> Bool {
    guard testClusters.latest != nil, let term = terms.highest else { return false }
    var event = event
    event.observation.currentTerm = .known(term)
    if case .takesRole(let role, _, _)? = meaning.action { event.kind = .roleChanged(role) }
    guard killed.areShown(by: event) else { return false }
    guard case .takesRole(.leader, _, _)? = meaning.action else { return true }
    // A killed server cannot win, so the line is from the new cluster: forget the previous one.
    killed = KilledServers()
    return killed.areShown(by: event)
  }

  private mutating func interpret(
    _ pieces: [MessagePiece], _ meaning: LineMeaning, _ shape: Int, _ terms: GuessedServer.Terms,
    _ owner: LineOwner
  ) -> [GuessedServer.Event] {
    var state = servers[owner] ?? GuessedServer()
    defer {
      state.request = meaning.requester.flatMap { place in terms.highest.map { (pieces[place].value, $0) } }
      servers[owner] = state
    }
    if case .takesRole(let role, let subject, let isFirstPerson)? = meaning.action,
      isOwn(subject.map { pieces[$0] }, isFirstPerson: isFirstPerson, owner)
    {
      // A message's term may turn a server into a follower, but it is not the term that the server leads.
      let ofRole = role == .leader ? Self.terms(pieces, meaning, except: meaning.quotedTerms) : terms
      return [state.take(role, ofRole, shape: shape)].compactMap { $0 }
    }
    let role = meaning.role ?? meaning.roleWord.flatMap { pieces[$0].value.flatMap(Role.init(word:)) }
    let observed = state.observe(terms, role: role, isAboutElection: meaning.isAboutElection)
    return [observed, event(pieces, meaning, terms, owner.server, &state)].compactMap { $0 }
  }

  /// Whether the subject of a change of role is the server that logged it, possibly under another name.
  private func isOwn(_ subject: MessagePiece?, isFirstPerson: Bool, _ owner: LineOwner) -> Bool {
    guard let name = subject?.value.map(style.name), name != symbols[owner.server], !style.isCode(name) else {
      return true
    }
    return style.servers == [name] || isFirstPerson && !style.servers.contains(name)
  }

  private func event(
    _ pieces: [MessagePiece], _ meaning: LineMeaning, _ terms: GuessedServer.Terms, _ own: ServerID,
    _ state: inout GuessedServer
  ) -> GuessedServer.Event? {
    switch meaning.action {
    case .takesRole(.leader, let leader?, _)?, .seesLeader(let leader)?:
      guard meaning.terms.count == 1, let term = terms.highest, term > .zero, isServer(pieces, leader) else {
        return nil
      }
      return (.leaderObserved(server(pieces[leader])), term)
    case .quotesRequest(let leader, let term)?:
      guard let term = pieces[term].number.map({ Term($0) }), isServer(pieces, leader) else { return nil }
      let leader = server(pieces[leader])
      return leader == own ? state.replicate(in: term) : state.follow(leader, in: term)
    case .replicates(let term)?:
      return pieces[term].number.flatMap { state.replicate(in: Term($0)) }
    case .votes(let place)? where isServer(pieces, place):
      let candidate = server(pieces[place])
      if candidate != own, !meaning.isPreVote { state.voteForOther() }
      let requested = state.request.flatMap { $0.candidate == pieces[place].value ? $0.term : nil }
      let term = Observed(meaning.isPreVote ? nil : terms.highest ?? requested)
      let vote = VoteDecision(candidate: candidate, term: term, isGranted: true, isPreVote: meaning.isPreVote)
      return (.voteDecided(vote), nil)
    case .commits(let index)?:
      return pieces[index].number.map { (.committed(CommitAdvance(index: LogIndex($0))), nil) }
    case .applies(let index, let command)?:
      let text = command.flatMap { pieces[$0].value }.map { Array($0.utf8) }
      let payload = Observed(text.map { symbols.payloadTexts.digest(command: $0.span) })
      return pieces[index].number.map {
        (.applied(LogEntry(index: LogIndex($0), term: .unknown, payload: payload)), nil)
      }
    case .takesRole?, .votes?, nil: return nil
    }
  }

  /// Whether a value names a server; -1 means nobody, and so does 0 unless a server has that name.
  private func isServer(_ pieces: [MessagePiece], _ place: Int) -> Bool {
    guard let value = pieces[place].value, !MessageForm(pieces).isNegative(place) else { return false }
    let name = style.name(value)
    if style.servers.contains(name) { return true }
    return value.utf8.contains(where: \.isDigit) && !style.isCode(value)
      && (value != "0" || tally.tests.isLabOutput || hasFile(numbered: "0"))
  }
}

extension MessagePiece {
  /// The value of a number; nil for other pieces, and for a number that is too large to be a term or an index.
  fileprivate var number: UInt64? {
    guard case .number(let digits) = self, digits.utf8.count < 19 else { return nil }
    return UInt64(digits)
  }
}
