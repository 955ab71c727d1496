import TraceCore

/// One event with all that is known about its server; the rules are its extensions.
///
/// A rule runs wherever its inputs are known. Three kinds of evidence add to what any trace shows:
///
/// - If the trace has every step (`isComplete`), a step without a line did not happen. `begin` then marks the state as
///   exact, so that a shown value lasts until the next line. A rule about a value asks the state.
/// - If it has every message (`hasEveryMessage`), the log and the commit index lie between bounds. Such a recorder does not
///   hold the server's lock. A request may be logged arbitrarily late. It is handled between the lines of its receipt and of
///   its response. The state on a line was read after all earlier responses of the server were built.
/// - If the program always logs some steps (`alwaysLogs`), a value lasts until one of those. A line that needs such a step is
///   rejected if no line is missing, and otherwise only listed as unexplained.
///
/// A `settle` method checks a value that a line shows and then stores it. A parameter `k` is an index into `campaigns`.
///
/// `Replay` lends the state to one instance for each event, and takes it back. It is a class, so that a rule can change that
/// state in place.
final class Step {
  /// What the server's lines have shown before the event.
  var carried = CarriedState()
  var server = ReplayedServer.blank
  var process = ReplayedProcess.blank
  var group = ReplayedGroup()
  var shared: Replay.Shared
  /// Rules reach them through `withServer`, because the slot of this server is unused.
  private var others = ReplayedServers()

  let symbols: TraceSymbols
  private(set) var slot = 0
  private(set) var dialect = SourceDialect()
  private(set) var kinds = ShownKinds()
  /// Whether an earlier event of the server comes from the same line, so that nothing happened between the two.
  private(set) var isContinued = false
  /// What was known before the line.
  private(set) var prior = CarriedState().implied
  /// It lacks the fields of a message that would mislead.
  private(set) var event = TraceEvent(
    group: GroupID(0), server: ServerID(0), position: SourcePosition(file: FileID(0), line: 0),
    kind: .observed)
  private var uncorrectedMessage: Message?
  private(set) var isCorrected = false
  /// The requests that the event may answer; empty if they are unknown.
  var answered: [OpenRequest] = []

  init(symbols: TraceSymbols) {
    self.symbols = symbols
    shared = Replay.Shared(quorums: QuorumRecord(symbols: symbols))
  }

  /// Takes the servers' state, until `giveBack` returns it.
  func borrow(_ servers: inout ReplayedServers, for slot: Int) {
    self.slot = slot
    swap(&server, &servers.lasting[slot])
    swap(&process, &servers.processes[slot])
    swap(&others, &servers)
  }

  func giveBack(_ servers: inout ReplayedServers) {
    swap(&others, &servers)
    swap(&server, &servers.lasting[slot])
    swap(&process, &servers.processes[slot])
  }

  func begin(_ event: TraceEvent, dialect: SourceDialect, kinds: ShownKinds) {
    self.event = event
    self.dialect = dialect
    self.kinds = dialect.isComplete ? kinds : ShownKinds()
    isCorrected = false
    answered = []
    isContinued = process.position == event.position
    prior = implied
    implied.isExact = dialect.isComplete
    process.isExact = dialect.isComplete
  }

  /// Gives access to any server, including this one; `body` must use only its argument.
  func withServer<Result>(_ slot: Int, _ body: (inout ReplayedServer) -> Result) -> Result {
    slot == self.slot ? body(&server) : body(&others.lasting[slot])
  }

  func withProcess<Result>(_ slot: Int, _ body: (inout ReplayedProcess) -> Result) -> Result {
    slot == self.slot ? body(&process) : body(&others.processes[slot])
  }

  var state: Observation { event.observation }

  /// The event's message as its line has it.
  var writtenMessage: Message? { isCorrected ? uncorrectedMessage : event.message }

  var implied: TrackedState {
    get { carried.implied }
    _modify { yield &carried.implied }
  }

  var input: Int { server.key?.input ?? 0 }
  var isComplete: Bool { dialect.isComplete }
  var isAfter: Bool { event.observation.moment == .after }

  /// Whether every message that a server receives has a line before its effects.
  var showsEveryCause: Bool { isComplete && dialect.showsMessages && !has(.untracedMessages) }

  /// Whether a server may drop its uncommitted entries at an election or a step-down.
  var rollsBack: Bool { has(.rollsBackAtElection) || has(.rollsBackAtStepDown) }

  func has(_ divergence: Divergence) -> Bool { dialect.divergences.contains(divergence) }

  func areOne(_ a: ServerID, _ b: ServerID) -> Bool { a == b || symbols.canonical(a) == symbols.canonical(b) }

  /// - Returns: what the properties must see, if that differs from the line.
  func run() -> EventKind? {
    if case .troubleReported(let report) = event.kind {
      shared.quorums.consider(diagnostic: event)
      if state.isEmpty { return provenVote(in: report) }
    }
    followRecording()
    guard let kind = correctedMessage() else {
      judge()
      return withoutMisleadingFields(event.kind)
    }
    uncorrectedMessage = event.message
    event.kind = kind
    isCorrected = true
    judge()
    return withoutMisleadingFields(kind) ?? kind
  }

  private func judge() {
    followLogChange()
    if event.kind.name != .configurationProposed { followMembership() }
    checkRecovery()
    if showsEarlierState { checkVoteIsRemembered() }
    if event.isStart { restart() }
    implied.logged.formUnion(event.alwaysLogs)
    if !process.receivedSnapshots.isEmpty { resumeSnapshot() }
    if event.kind == .stop || event.kind == .crash { withdrawAdoption() }

    let isOutdated = showsOutdatedState
    if isOutdated || event.isStart {
      carryOut()
      checkStateAgainstMessages()
    } else if isAfter {
      carryOutThenSettle()
    } else {
      settleThenCarryOut()
    }
    checkShownCommit()
    checkAppliedWithinCommit()
    followReads()
    followTransfer()
    followVotes()
    compareLogsAtVote()
    checkCandidate()
    followChanges()
    followMatches()
    noteStored()
    if isComplete, !isOutdated { end() }
  }

  private func settleThenCarryOut() {
    let isEnd = event.kind == .stop || event.kind == .crash
    if event.isReceipt || !precedesAdoption, !isEnd || !state.isEmpty {
      settleTermAndRole()
      settleRest()
    }
    checkStateAgainstMessages()
    if isComplete { allowForEarlierEffects() }
    carryOut()
  }

  /// A step enters its term and role before it acts, and sends its messages last.
  private func carryOutThenSettle() {
    if event.kind == .stop || event.kind == .crash, state.isEmpty { return }
    let entersFirst = isComplete && !event.isReceipt
    let actsLast = isComplete && event.kind.name == .messageSent
    if entersFirst { settleTermAndRole() }
    if !actsLast { carryOut() }
    if !entersFirst, !event.isRoleChange { settleTermAndRole() }
    settleRest()
    if actsLast { carryOut() }
    checkStateAgainstMessages()
  }

  /// Applies the effect of an event itself, apart from its observation.
  private func carryOut() {
    switch event.kind {
    case .messageReceived(let message): receive(message)
    case .messageSent(let message): send(message)
    case .roleChanged(let role): announce(role)
    case .campaignStarted: timeOut()
    case .voteDecided(let vote): decide(vote)
    case .leaderObserved(let leader): follow(leader)
    case .entriesAppended(let batch): append(batch)
    case .logTruncated(let index): truncate(from: index)
    case .snapshotInstalled(let snapshot): install(snapshot)
    case .snapshotTaken(let snapshot): take(snapshot)
    case .configurationProposed: followMembership()
    case .configurationInUse(let change): use(change.configuration)
    case .applied(let entry): apply(entry)
    case .committed(let commit): if process.isExact, !isAfter { settleCommit(commit.index, isAdvance: true) }
    default: break
    }
  }

  private func settleTermAndRole() {
    settleTerm()
    settleRole()
  }

  private func settleRest() {
    settleVote()
    if process.isExact { settleLog() }
    settleConfiguration()
    guard process.isExact else { return }
    settleCommit(event.commitInShownTerm, isAdvance: isAfter && event.kind.name == .committed)
    settleApplied()
  }

  /// Compares the state on a line with the bounds that the server's messages give.
  private func checkStateAgainstMessages() {
    guard event.kind.name != .troubleReported else { return }
    // A step that writes entries again passes through a shorter log.
    let hasWholeLog =
      !event.isStart && event.kind.name != .logTruncated && event.kind.name != .entriesAppended
    defer { if hasWholeLog, keepsPromises { checkPromisedEntry() } }
    guard server.hasEveryMessage else { return }
    guard let term = state.currentTerm.value else { return checkCommitOfUnknownTerm() }
    process.inputs.show(term)
    let precedesElections = term == .zero || event.isStart && term == Term(1)
    if server.restart == nil, precedesElections { noteFounding(state.lastLog.value) }
    if !event.isStart {
      if !isComplete { shared.findings.result.showsStates = true }
      if event.shownRole == .leader, let k = server.campaign(term) { lead(k, .leads(term)) }
      checkShownMembership(term)
      checkRoleOfNonVoter(term)
      checkShownLog(term)
      checkShownVote(term)
      if let commit = event.commitInShownTerm { checkCause(ofCommit: commit, term) }
    }
    checkShownSnapshot(term)
    process.shown = Cited(state, by: event)
  }

  private func end() {
    followConfiguration()
    followVolatileState()
    process.position = event.position
    if !event.isBackground { process.causeIsFresh = event.isReceipt }
    process.isUpToDate = event.isReceipt || isAfter
  }
}

extension TraceEvent {
  var isRoleChange: Bool { kind.name == .roleChanged }
  var isReceipt: Bool { kind.name == .messageReceived }

  /// Whether the event changes no term, vote, role or log entry, and so can happen while a message is being handled.
  var isBackground: Bool {
    switch kind {
    case .persisted, .observed, .applied, .snapshotTaken: true
    default: changesNoServer
    }
  }

  var changesNoServer: Bool {
    switch kind {
    case .serverNamed, .clientCalled, .clientReturned, .leaseHeld, .troubleReported, .messageDropped,
      .messageDuplicated:
      true
    default: false
    }
  }
}
