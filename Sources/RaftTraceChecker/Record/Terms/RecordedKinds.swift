/// What the lines of one group declare, and which kinds of support they record.
///
/// `TermRecord` notes each dialect and each event here, and the judges of the six rules ask whether a vote, a copy or a commit would have
/// had a line. Each flag changes in one direction only, so the order of files does not matter: a guarantee holds if every input gives it,
/// and a kind of line exists if any input has one.
struct RecordedKinds: Sendable {
  // MARK: - What every input declares

  private(set) var isOrdered = true
  private(set) var isReadAsWritten = true
  /// Whether each restart has a line of its own, and no state is shown late.
  private(set) var marksRestarts = true
  private var declaresEveryEvent = true
  private(set) var declaresEveryLine = true

  // MARK: - What some input declares

  private(set) var declaresMessages = false
  private(set) var summarizesAppends = false
  private(set) var divergences: DivergenceSet = []
  /// Whether a program's author has not chosen the lines to record its steps, as in a server's log.
  private(set) var isIncidental = false
  private(set) var isGuess = false
  private(set) var isFromPrints = false

  // MARK: - The kinds of lines

  /// Whether no line records an action other than a start or an end; `StateLines` keeps the states of other groups apart.
  private(set) var hasOnlyStates = true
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
  /// Whether a line that is left out of the record shows a configuration before the first election.
  var hasInitialConfigurationLine = false
  /// Whether such a line lists all servers only later, so that one of them may have been added.
  var mayHaveAddedVoter = false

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

  /// Whether each step of a recorded kind has a line; `isComplete` does not say that states are printed after each step.
  var isComplete: Bool { hasOnlyStates ? declaresEveryLine : declaresEveryEvent }

  /// Whether no server's lines end early; `isComplete` alone speaks only of the time between two of them.
  var hasLastLines: Bool { isComplete && (isOrdered || declaresEveryLine) }

  /// Whether the trace says that lines may be missing.
  var deniesCompleteness: Bool {
    if declaresEveryEvent || isComplete { return false }
    // These inputs say nothing either way.
    return !isReadAsWritten && !isFromPrints
  }

  func mayOmitEntries(of server: ServerID, at line: SourcePosition) -> Bool {
    guard omitsEntries else { return false }
    return omissions.isEmpty || omissions.mayFollow(line, of: server)
  }

  var hasReplies: Bool { hasVoteReplies || hasAcknowledgements || declaresMessages }

  /// Whether the absence of a line is a reason to suspect a step.
  var isDeliberate: Bool { !isIncidental && !hasPrintedSteps }

  /// Whether a program prints its steps, so that its lines can contradict a step, although their absence says nothing.
  var hasPrintedSteps: Bool { !isIncidental && isFromPrints && !hasOnlyStates }

  /// Whether a line among states is one of them, which lists the change of its log in place of the whole log.
  func continuesStates(_ event: TraceEvent, _ context: EventContext) -> Bool {
    hasOnlyStates && showsOfficeInState && event.isState(in: context.dialect, context.symbols)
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
    if !dialect.isReadAsWritten { isReadAsWritten = false }
    if !dialect.marksRestarts { marksRestarts = false }
    if !dialect.isComplete { declaresEveryEvent = false }
    if dialect.coverage != .whole { declaresEveryLine = false }

    if dialect.showsMessages { declaresMessages = true }
    if dialect.summarizesAppends { summarizesAppends = true }
    if dialect.mixesClusters || dialect.reusesIdentities { isIncidental = true }
    if dialect.isFromPrints { isFromPrints = true }
    if dialect.isGuess { isGuess = true }
    divergences.formUnion(dialect.divergences)
  }

  /// - Parameter isState: whether the line counts as a state, whatever it says of its log.
  mutating func note(_ event: TraceEvent, isState: Bool = false) {
    // A gap arrives as a start that no line shows.
    if event.isUnseen, event.isStart, event.observation.isEmpty {
      if firstGap == nil { firstGap = latestRank }
      return
    }
    latestRank = event.position.rank
    // A start that shares its line with a state was only assumed.
    if bareStart == event.position { marksRestarts = false }
    bareStart = event.isStart && event.observation.isEmpty ? event.position : nil
    if event.observation.configuration.isKnown, !event.isStart { hasConfigurationLines = true }
    switch event.kind {
    case .start, .stop, .crash, .serverNamed: return
    case .observed:
      if event.shownRole?.isActive == true { showsOfficeInState = true }
      return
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
    if !isState { hasOnlyStates = false }
  }
}
