/// What the lines of one group declare, and which kinds of support they record.
///
/// `TermRecord` notes each dialect and each event here, and the judges of the six rules ask whether a vote, a copy or a commit would have
/// had a line. Each flag changes in one direction only, so the order of files does not matter: a guarantee holds if every input gives it,
/// and a kind of line exists if any input has one.
struct RecordedKinds: Sendable {
  // MARK: - What every input declares

  private(set) var isOrdered = true
  private var declared = SourceNeeds.unlimited
  private var declaresEveryEvent = true
  private(set) var declaresEveryLine = true

  // MARK: - What some input declares

  private(set) var declaresMessages = false
  private(set) var summarizesAppends = false
  private(set) var divergences: DivergenceSet = []

  // MARK: - The kinds of lines

  /// Whether a line is neither a state, a start nor an end.
  private(set) var hasOtherLines = false
  /// The variables that states show, those that other lines change, and those that change twice between two states.
  private(set) var stated: StateVariables = []
  private var changedByOthers: StateVariables = []
  private var changedTwice: StateVariables = []
  /// Whether the lines show in another way that steps have no state.
  var lacksStates = false
  /// The first line of several steps that a server takes after its last state; the states say nothing about what follows.
  var endOfStates: SourcePosition?
  /// The first state that shows no log.
  private(set) var firstStateWithoutLog: SourcePosition?
  /// Whether a state, and no action, shows a campaign or a leadership.
  private var showsOfficeInState = false
  private(set) var hasRoleLines = false
  /// Whether a line grants a vote to another server.
  private(set) var hasVoteLines = false
  private var hasOwnVoteLines = false
  private(set) var hasVoteReplies = false
  private(set) var hasAppendLines = false
  private(set) var hasCommitLines = false
  private(set) var hasAcknowledgements = false
  private(set) var hasWriteLines = false
  /// Whether lines other than starts and snapshots show configurations, so that a change would have one.
  private(set) var hasConfigurationLines = false
  /// Those that no recorded state need have, such as the ones in snapshots.
  var otherConfigurations: Set<ConfigurationID> = []

  // MARK: - What is missing

  /// Whether a server has entries that no line appended.
  var omitsEntries = false
  /// Where they are missing; empty if that is unknown.
  var omissions = Omissions()
  var hasUnrecordedChange = false
  /// The rank of the last line before the first gap.
  private(set) var firstGap: UInt64?
  private var latestRank: UInt64 = 0
  /// The line of the latest event, if that is a start which shows nothing.
  private var bareStart: SourcePosition?

  // MARK: - Questions

  /// Whether a state may follow each step; one that does stands for the lines of other kinds before it.
  var mayStateEachStep: Bool {
    guard hasOtherLines else { return true }
    // The replay judges a trace of every message, and a server's log has no state for most steps.
    if lacksStates || declaresMessages || declared.denies(.regularLines) { return false }
    // A model's actions are derived from its states, and say all that those do.
    if declared.grants(.wholeStates) { return false }
    return !isCompleteInActions && changedTwice.isDisjoint(with: stated)
  }

  /// Whether the states show each change of some variables, as far as the other lines tell.
  func statesShow(_ variables: StateVariables) -> Bool {
    guard hasOtherLines else { return true }
    let changed = changedByOthers.intersection(variables.union(.standing))
    return mayStateEachStep && stated.isSuperset(of: changed.union(.term))
  }

  /// Whether actions are declared to have lines, and states are not.
  private var isCompleteInActions: Bool {
    let hasActionLines = hasRoleLines || hasVoteLines || hasReplies || !changedByOthers.isEmpty
    return declaresEveryEvent && !declaresEveryLine && hasActionLines
  }

  /// Whether each step of a recorded kind has a line; a source's `isComplete` does not say that a state follows each step.
  var isComplete: Bool { statesShow(.standing) ? declaresEveryLine : declaresEveryEvent }

  /// Whether no server's lines end early; `isComplete` alone speaks only of the time between two of them.
  var hasLastLines: Bool { isComplete && (isOrdered || declaresEveryLine) }

  /// The weakest answer of the inputs to each need, with what the kinds of lines add.
  var needs: SourceNeeds {
    var needs = declared
    if isComplete { needs[.everyStep] = .granted }
    // A state is not about one kind of step, so no kind lacks its lines.
    if statesShow(.standing), needs[.regularLines] == .open { needs[.regularLines] = .suggested }
    return needs
  }

  func mayOmitEntries(of server: ServerID, at line: SourcePosition) -> Bool {
    guard omitsEntries else { return false }
    return omissions.isEmpty || omissions.mayFollow(line, of: server)
  }

  var hasReplies: Bool { hasVoteReplies || hasAcknowledgements || declaresMessages }

  /// Whether a line is a start, an end or a state, whichever action it names besides.
  func isStateLine(_ event: TraceEvent, _ context: EventContext) -> Bool {
    switch event.name {
    case .observed, .start, .stop, .crash: return true
    case .entriesAppended, .logTruncated:
      // A line among states may list the change of its log in place of the whole log.
      let isAmongStates = showsOfficeInState && statesShow([.role, .log])
      return isAmongStates && event.isState(in: context.dialect) || event.statesAllVariables
    case .roleChanged, .voteGranted, .committed: return event.statesAllVariables
    default: return false
    }
  }

  /// Whether a server may drop entries that no leader has asked it to.
  var rollsBack: Bool {
    divergences.contains(.rollsBackAtElection) || divergences.contains(.rollsBackAtStepDown)
  }

  // MARK: - Noting

  /// A model's events come from its variables, so a vote for another server would have a line like a candidate's own.
  mutating func noteModel() {
    if hasOwnVoteLines { hasVoteLines = true }
  }

  mutating func note(_ dialect: SourceDialect) {
    if !dialect.isOrdered { isOrdered = false }
    declared.limit(to: dialect.needs)
    if !dialect.isComplete { declaresEveryEvent = false }
    if dialect.coverage != .whole { declaresEveryLine = false }

    if dialect.showsMessages { declaresMessages = true }
    if dialect.summarizesAppends { summarizesAppends = true }
    divergences.formUnion(dialect.divergences)
  }

  /// Takes in what a line that is no state has changed.
  mutating func note(changed: StateVariables) { changedByOthers.formUnion(changed) }

  /// Takes in what has changed twice before a server's next state.
  mutating func note(changedTwice variables: StateVariables) { changedTwice.formUnion(variables) }

  /// - Parameter isState: whether the line counts as a state.
  mutating func note(_ event: TraceEvent, isState: Bool = false) {
    // A gap arrives as a start that no line shows.
    if event.isUnseen, event.isStart, event.observation.isEmpty {
      if firstGap == nil { firstGap = latestRank }
      return
    }
    latestRank = event.position.rank
    // A start that shares its line with a state was only assumed.
    if bareStart == event.position { declared[.everyRestart] = .open }
    bareStart = event.isStart && event.observation.isEmpty ? event.position : nil
    if event.observation.configuration.isKnown, !event.isStart { hasConfigurationLines = true }
    let continuesStates = showsOfficeInState && event.listsChangeOfLog
    switch event.kind {
    case .start, .stop, .crash, .serverNamed: return
    case .observed: return noteState(event)
    case .voteDecided(let vote):
      guard vote.isGranted, !vote.isPreVote else { break }
      if vote.candidate == event.server { hasOwnVoteLines = true } else { hasVoteLines = true }
    case .roleChanged: hasRoleLines = true
    case .entriesAppended: hasAppendLines = true
    case .committed: hasCommitLines = true
    case .configurationProposed, .configurationInUse: hasConfigurationLines = true
    case .snapshotTaken(let snapshot), .snapshotInstalled(let snapshot):
      if let id = snapshot.configuration.value { otherConfigurations.insert(id) }
    case .persisted: hasWriteLines = true
    case .messageSent(let message), .messageReceived(let message):
      if case .requestVoteResponse = message.body { hasVoteReplies = true }
      if case .appendEntriesResponse = message.body { hasAcknowledgements = true }
    default: break
    }
    if !isState || !continuesStates { hasOtherLines = true }
    if isState { noteState(event) }
  }

  private mutating func noteState(_ event: TraceEvent) {
    if event.shownRole?.isActive == true { showsOfficeInState = true }
    let variables = StateVariables(statedBy: event)
    stated.formUnion(variables)
    if firstStateWithoutLog == nil, !variables.contains(.log) { firstStateWithoutLog = event.position }
  }
}
