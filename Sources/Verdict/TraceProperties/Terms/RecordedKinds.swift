import TraceCore

/// What the lines of one group declare, and which kinds of support they record.
struct RecordedKinds: Sendable {
  private(set) var isOrdered = true
  private(set) var isReadAsWritten = true
  private(set) var declaresMessages = false
  private(set) var summarizesAppends = false
  private(set) var divergences: DivergenceSet = []
  /// Whether a program's author has not chosen the lines to record its steps, as in a server's log.
  private(set) var isIncidental = false
  private(set) var isGuess = false
  private(set) var hasOnlyStates = true
  private(set) var hasRoleLines = false
  private(set) var hasVoteLines = false
  private(set) var hasVoteReplies = false
  private(set) var hasAppendLines = false
  private(set) var hasCommitLines = false
  private(set) var hasAcknowledgements = false
  private(set) var hasWriteLines = false
  /// Whether lines other than starts and snapshots show configurations, so that a change would have one.
  private(set) var hasConfigurationLines = false
  private(set) var snapshotConfigurations: Set<ConfigurationID> = []
  /// Whether a server has entries that no line appended.
  var omitsEntries = false
  /// Where they are missing; empty if that is unknown.
  var omissions = Omissions()
  var hasUnrecordedChange = false
  /// The rank of the last line before the first gap.
  private(set) var firstGap: UInt64?
  private var declaresEveryEvent = true
  private(set) var declaresEveryLine = true
  private(set) var isFromPrints = false
  private var hasOwnVoteLines = false
  private var latestRank: UInt64 = 0

  /// Whether each step of a recorded kind has a line; `isComplete` does not say that states are printed after each step.
  var isComplete: Bool { hasOnlyStates ? declaresEveryLine : declaresEveryEvent }

  /// Whether no server's lines end early; `isComplete` alone speaks only of the time between two of them.
  var hasLastLines: Bool { isComplete && (isOrdered || declaresEveryLine) }

  /// Whether the trace says that lines may be missing.
  var deniesCompleteness: Bool { !declaresEveryEvent && !isComplete && !isReadAsWritten && !isFromPrints }

  func mayOmitEntries(of server: ServerID, at line: SourcePosition) -> Bool {
    omitsEntries && (omissions.isEmpty || omissions.mayFollow(line, of: server))
  }

  var hasReplies: Bool { hasVoteReplies || hasAcknowledgements || declaresMessages }

  /// Whether the absence of a line is a reason to suspect a step.
  var isDeliberate: Bool { !isIncidental && (hasOnlyStates || !isFromPrints) }

  /// Whether a program prints its steps, so that its lines can contradict a step, although their absence says nothing.
  var hasPrintedSteps: Bool { !isIncidental && isFromPrints && !hasOnlyStates }

  /// Whether a server may drop entries that no leader has asked it to.
  var rollsBack: Bool {
    divergences.contains(.rollsBackAtElection) || divergences.contains(.rollsBackAtStepDown)
  }

  /// A model's events come from its variables, so a vote for another server would have a line like a candidate's own.
  mutating func noteModel() { hasVoteLines = hasVoteLines || hasOwnVoteLines }

  mutating func note(_ dialect: SourceDialect) {
    isOrdered = isOrdered && dialect.isOrdered
    isReadAsWritten = isReadAsWritten && dialect.isReadAsWritten
    declaresEveryEvent = declaresEveryEvent && dialect.isComplete
    declaresEveryLine = declaresEveryLine && dialect.coverage == .whole
    declaresMessages = declaresMessages || dialect.showsMessages
    if dialect.summarizesAppends { summarizesAppends = true }
    isIncidental = isIncidental || dialect.mixesClusters || dialect.reusesIdentities
    isFromPrints = isFromPrints || dialect.isFromPrints
    isGuess = isGuess || dialect.isGuess
    divergences.formUnion(dialect.divergences)
  }

  mutating func note(_ event: TraceEvent) {
    if event.isUnseen, event.isStart, event.observation.isEmpty { return firstGap = firstGap ?? latestRank }
    latestRank = event.position.rank
    if event.observation.configuration.isKnown, !event.isStart { hasConfigurationLines = true }
    switch event.kind {
    case .observed, .start, .stop, .crash, .serverNamed: return
    case .voteDecided(let vote) where !vote.isPreVote && vote.candidate != event.server:
      hasVoteLines = hasVoteLines || vote.isGranted
    case .voteDecided(let vote) where !vote.isPreVote && vote.isGranted: hasOwnVoteLines = true
    case .roleChanged: hasRoleLines = true
    case .entriesAppended: hasAppendLines = true
    case .committed: hasCommitLines = true
    case .configurationProposed, .configurationInUse: hasConfigurationLines = true
    case .snapshotTaken(let snapshot), .snapshotInstalled(let snapshot):
      if let id = snapshot.configuration.value { snapshotConfigurations.insert(id) }
    case .persisted: hasWriteLines = true
    case .messageSent(let message), .messageReceived(let message):
      if case .requestVoteResponse = message.body { hasVoteReplies = true }
      if case .appendEntriesResponse = message.body { hasAcknowledgements = true }
    default: break
    }
    hasOnlyStates = false
  }
}
