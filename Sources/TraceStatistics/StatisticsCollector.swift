public import TraceCore

/// Takes the events of a trace one by one and ends with the answers to what operators ask.
///
/// Events of one server in one file must come in the order of its lines; the rest may come in any order. What is kept grows
/// with servers, terms and restarts, up to a maximum, and not with the length of the trace.
public struct StatisticsCollector {
  private let symbols: TraceSymbols
  private let options: StatisticsOptions
  private var places: [HistoryKey: Int] = [:]
  private var lastPlace: (key: HistoryKey, place: Int)?
  private var tracks: [ServerTrack] = []
  private var clusters = MixedClusters()
  private var missingEntries: [GroupID: MissingEntries] = [:]
  private var events = 0
  /// Clients are no servers, and no answer is drawn from their histories.
  private var filesOfClients: Set<FileID> = []

  public init(symbols: TraceSymbols, options: StatisticsOptions = StatisticsOptions()) {
    self.symbols = symbols
    self.options = options
  }

  public mutating func consider(_ event: TraceEvent, dialect: SourceDialect) {
    events += 1
    if symbols.areClients(event.server) {
      filesOfClients.insert(event.position.file)
      return
    }
    if dialect.mixesClusters { clusters.consider(event, dialect, symbols) }
    let numbers = LineNumbers(symbols: symbols)
    if numbers.keeps(event) { follow(event, dialect) } else { follow(numbers.turned(event), dialect) }
  }

  /// Takes in the events of a batch.
  package mutating func consider(_ events: [TraceEvent], dialect: SourceDialect) {
    let events = events.span
    for i in events.indices { consider(events[i], dialect: dialect) }
  }

  /// Takes in an event of a server whose position has its time, and a number that grows with each line.
  private mutating func follow(_ event: TraceEvent, _ dialect: SourceDialect) {
    let place = place(of: event)
    tracks[place].isComplete = dialect.isComplete
    tracks[place].isOfDisk = dialect.durability == .atOnce
    let configuration = tracks[place].configuration
    tracks[place].consider(event)
    if let id = tracks[place].configuration, id != configuration {
      tracks[place].commits.voterSets = [symbols[id].voters, symbols[id].outgoingVoters].filter {
        !$0.isEmpty
      }
    }
    missingEntries[event.group, default: MissingEntries()].consider(event)
  }

  /// - Parameters:
  ///   - files: all that were read, also those that held no event.
  ///   - linesWithoutServer: by file, how many lines about Raft were left out, as they name no server and the file has several.
  public mutating func finish(
    files: [FileID] = [], linesWithoutServer: [FileID: Int] = [:]
  ) -> StatisticsReport {
    clusters.settle(symbols)
    for i in tracks.indices { tracks[i].settleStop() }
    let byGroup = Dictionary(grouping: tracks, by: \.group)
    let period = options.window.period(in: timeRange)
    let groups = byGroup.keys.sorted { a, b in
      NaturalOrder.isBefore(symbols[a], symbols[b])
    }
    let shown = filesOfClients.union(tracks.map(\.file))
    let gaps = FileGaps(
      empty: files.filter { !shown.contains($0) && !symbols.isSequel($0) },
      linesWithoutServer: linesWithoutServer)
    let answered = groups.flatMap { group in
      let split = clusters.split(byGroup[group] ?? [])
      return split.map { own in
        var answers = history(of: own, group, processes: byGroup[TraceSymbols.defaultGroup] ?? [], period)
          .answered(
            options, gaps, split.count == 1 ? missingEntries[group] : nil)
        if symbols.hasGuesses { answers.warnings.removeAll { !$0.holdsForGuess } }
        answers.isOneOfSeveral = split.count > 1
        return LineNumbers(symbols: symbols).turned(answers)
      }
    }
    let telling = answered.filter { $0.group != TraceSymbols.defaultGroup || $0.tellsOfRaft }
    return StatisticsReport(groups: telling.isEmpty ? answered : telling, eventCount: events, period: period)
  }

  private var timeRange: ClosedRange<WallTime>? {
    let stamps = tracks.flatMap {
      [$0.first, $0.last, $0.troubles.spells.first?.first, $0.troubles.spells.last?.last]
    }
    let times = stamps.compactMap { $0?.time.value }
    return times.min().flatMap { first in times.max().map { first...$0 } }
  }

  private func history(of own: [ServerTrack], _ group: GroupID, processes: [ServerTrack], _ period: Period)
    -> GroupHistory
  {
    let all = own + processTracks(for: own, among: processes)
    let history = GroupHistory(group: group, symbols: symbols, tracks: all, period: period)
    guard history.identifyLeaders() else { return history }
    return GroupHistory(group: group, symbols: symbols, tracks: all, period: period)
  }

  /// What processes tell of their troubles beside their groups concerns each group that they are in.
  private func processTracks(for own: [ServerTrack], among processes: [ServerTrack]) -> [ServerTrack] {
    guard own.first?.group != TraceSymbols.defaultGroup else { return [] }
    let servers = Set(own.map { symbols.canonical($0.server) })
    return processes.filter {
      !$0.troubles.spells.isEmpty && servers.contains(symbols.canonical($0.server))
    }.map { process in
      var track = ServerTrack(group: process.group, server: process.server, file: process.file)
      track.isComplete = process.isComplete
      track.troubles = process.troubles
      track.applies = process.applies
      return track
    }
  }

  private mutating func place(of event: TraceEvent) -> Int {
    let key = HistoryKey(event)
    if let lastPlace, lastPlace.key == key { return lastPlace.place }
    let place = places[key] ?? tracks.count
    if place == tracks.count {
      places[key] = place
      tracks.append(ServerTrack(group: event.group, server: event.server, file: event.position.file))
    }
    lastPlace = (key, place)
    return place
  }
}

/// What an operator may set.
public struct StatisticsOptions: Sendable {
  /// The stretch in which three terms are a storm, in nanoseconds.
  public var stormWindow: Int64 = 10_000_000_000
  /// The period to report on.
  public var window = TimeWindow()

  public init() {}
}

extension GroupHistory {
  /// The answers to all questions.
  func answered(_ options: StatisticsOptions, _ gaps: FileGaps, _ missingEntries: MissingEntries?)
    -> StatisticsReport.Group
  {
    let noLeader = NoLeader(self)
    let depositions = LeaderChanges(self).answer
    var answers = StatisticsQuestion.allCases.map { question -> StatisticsAnswer in
      switch question {
      case .noLeader: noLeader.answer
      case .depositions: depositions
      case .elections: Elections(self, options).answer
      case .campaigns: Campaigns(self).answer
      case .electable: Electable(self).answer
      case .disturbance: Disturbance(self).answer
      case .reachability: Reachability(self).answer
      case .stalls: Stalls(self).answer
      case .disk: Disk(self).answer
      case .clock: Clock(self).answer
      case .applyLag: ApplyLag(self).answer
      case .requests: Requests(self).answer
      case .commitLatency: CommitLatency(self).answer
      case .replicationLag: ReplicationLag(self).answer
      case .quorumMargin: QuorumMargin(self).answer
      case .lostEntries: LostEntries(self, missingEntries).answer
      case .restarts: Restarts(self).answer
      case .membership: MembershipTimeline(self).answer
      case .timers: Timers(self).answer
      case .churn: Churn(self, depositions.findings, options).answer
      case .panics: Panics(self).answer
      case .missingEvidence: MissingEvidence(self, gaps).answer
      }
    }
    let restarts = answers.first { $0.question == .restarts }?.findings ?? []
    for i in answers.indices { answers[i].findings.removeAll { !period.overlaps($0.linesThatDate) } }
    var result = StatisticsReport.Group(
      group: group, servers: servers.map(\.server), answers: answers,
      timeline: StatisticsTimeline(self, gaps: noLeader.gaps))
    result.leaders = leaderships(gaps: noLeader.answer.findings, changes: depositions.findings)
    result.warnings = WarningRules(self, answers, options).warnings
    result.keyEvents = keyEvents
    result.discontinuities = restarts + operatorActions
    return result
  }

  private var operatorActions: [Finding] {
    servers.flatMap { history in
      history.troubles.filter { TroubleReport.Trouble.operatorActions.contains($0.trouble) }.map { spell in
        Finding(.troubled) {
          ($0.server, $0.trouble, $0.evidence) = (history.server, spell.trouble, [spell.first.position])
        }
      }
    }
  }
}

extension Finding {
  /// The lines that say when the finding happened; its other lines show the state before or after.
  package var linesThatDate: [SourcePosition] {
    switch kind {
    case .restarted, .termWentBack, .panicked: Array(evidence.prefix(1))
    case .logWentBack, .deposed, .noLeaderUntil, .entriesAbandoned: Array(evidence.suffix(1))
    default: evidence
    }
  }
}
