/// Says which rules run for an event, and in which order.
///
/// A rule runs wherever its inputs are known. Three kinds of evidence add to what any trace shows:
///
/// - If the trace has every step (`isComplete`), a step without a line did not happen. The implied state is then
///   exact, so that a shown value lasts until the next line. A rule about a value asks the state.
/// - If it has every message (`hasEveryMessage`), the log and the commit index lie between bounds. Such a recorder does not
///   hold the server's lock. A request may be logged arbitrarily late. It is handled between the lines of its receipt and of
///   its response. The state on a line was read after all earlier responses of the server were built.
/// - If the program always logs some steps (`alwaysLogs`), a value lasts until one of those. A line that needs such a step is
///   rejected if no line is missing, and otherwise only listed as unexplained.
///
/// A `settle` method checks a value that a line shows and then stores it.
final class EventRules: EventReader {
  let current: CurrentEvent
  private let recorder: Recorder
  private let adoptions: Adoptions
  private let applying: Applying
  private let candidacies: Candidacies
  private let commitIndex: CommitIndex
  private let corrections: Corrections
  private let earlierEffects: EarlierEffects
  private let electionRestriction: ElectionRestriction
  private let elections: Elections
  private let falseMatches: FalseMatches
  private let givenVotes: GivenVotes
  private let handovers: Handovers
  private let logChanges: LogChanges
  private let logEnds: LogEnds
  private let membershipChanges: MembershipChanges
  private let membershipInUse: MembershipInUse
  private let messageStep: MessageRules
  private let misleadingFields: MisleadingFields
  private let offers: Offers
  private let progress: Progress
  private let promisedEntries: PromisedEntries
  private let promisedVotes: PromisedVotes
  private let reads: Reads
  private let recordingLimits: RecordingLimits
  private let recoveredState: RecoveredState
  private let restarts: Restarts
  private let roles: Roles
  private let shownLogs: ShownLogs
  private let shownVotes: ShownVotes
  private let snapshots: Snapshots
  private let storing: Storing
  private let summarizedSteps: SummarizedSteps
  private let terms: Terms
  private let transitions: Transitions
  @ReadOnly private var recording: ServerRecording
  @ReadOnly @Indirect private var ownSnapshots: ProcessSnapshots
  @Writable private var implied: TrackedState
  @Writable private var campaigns: RecentCampaigns
  @Writable private var previousStep: PreviousStep
  @Writable @Indirect private var previousState: Cited<Observation>?
  @Writable private var handling: Handling
  @Writable @Indirect private var inputs: RecentInputs
  @Writable private var quorumRecord: QuorumRecord

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    adoptions = wiring.adoptions
    applying = wiring.applying
    candidacies = wiring.candidacies
    commitIndex = wiring.commitIndex
    corrections = wiring.corrections
    earlierEffects = wiring.earlierEffects
    electionRestriction = wiring.electionRestriction
    elections = wiring.elections
    falseMatches = wiring.falseMatches
    givenVotes = wiring.givenVotes
    handovers = wiring.handovers
    logChanges = wiring.logChanges
    logEnds = wiring.logEnds
    membershipChanges = wiring.membershipChanges
    membershipInUse = wiring.membershipInUse
    messageStep = wiring.messageStep
    misleadingFields = wiring.misleadingFields
    offers = wiring.offers
    progress = wiring.progress
    promisedEntries = wiring.promisedEntries
    promisedVotes = wiring.promisedVotes
    reads = wiring.reads
    recordingLimits = wiring.recordingLimits
    recoveredState = wiring.recoveredState
    restarts = wiring.restarts
    roles = wiring.roles
    shownLogs = wiring.shownLogs
    shownVotes = wiring.shownVotes
    snapshots = wiring.snapshots
    storing = wiring.storing
    summarizedSteps = wiring.summarizedSteps
    terms = wiring.terms
    transitions = wiring.transitions
    _recording = ReadOnly(wiring.state.server.recording)
    _ownSnapshots = ReadOnly(wiring.state.process.ownSnapshots)
    _implied = Writable(wiring.state.implied)
    _campaigns = Writable(wiring.state.server.campaigns)
    _previousStep = Writable(wiring.state.process.previousStep)
    _previousState = Writable(wiring.state.process.previousState)
    _handling = Writable(wiring.state.process.handling)
    _inputs = Writable(wiring.state.process.inputs)
    _quorumRecord = Writable(wiring.state.quorumRecord)
  }

  /// - Returns: what the properties must see, if that differs from the line.
  func run() -> EventKind? {
    if case .reported(let report) = event.kind {
      quorumRecord.consider(diagnostic: event)
      if state.isEmpty { return shownVotes.provenVote(in: report) }
    }
    recordingLimits.followRecording()
    guard let kind = corrections.correctedMessage() else {
      judge()
      return misleadingFields.withoutMisleadingFields(event.kind)
    }
    current.correct(to: kind)
    judge()
    return misleadingFields.withoutMisleadingFields(kind) ?? kind
  }

  /// Takes in a summary, whose state is not judged.
  func resume(after removed: RemovedSteps) {
    let earlier = recorder.findings
    summarizedSteps.allow(for: removed)
    _ = run()
    recorder.findings = earlier
  }

  /// Takes in an event that only gives the term of a vote that an earlier line has shown.
  func runOnEarlierVote() {
    givenVotes.followVotes()
    electionRestriction.compareLogsAtVote()
  }

  private func judge() {
    membershipInUse.followLogChange()
    if event.name != .configurationProposed { membershipChanges.followMembership() }
    givenVotes.followShownVote()
    recoveredState.checkRecovery()
    if showsEarlierState { givenVotes.checkVoteIsRemembered() }
    if event.isStart { restarts.restart() }
    implied.logged.formUnion(event.alwaysLogs)
    if !ownSnapshots.received.isEmpty { snapshots.resumeSnapshot() }
    if event.name == .stop || event.name == .crash { adoptions.withdrawAdoption() }

    let isOutdated = adoptions.showsOutdatedState
    if isOutdated || event.isStart {
      carryOut()
      checkStateAgainstMessages()
    } else if isAfter {
      carryOutThenSettle()
    } else {
      settleThenCarryOut()
    }
    commitIndex.checkShownCommit()
    applying.checkAppliedWithinCommit()
    reads.followReads()
    handovers.followTransfer()
    givenVotes.followVotes()
    electionRestriction.compareLogsAtVote()
    candidacies.checkCandidate()
    commitIndex.followChanges()
    falseMatches.followMatches()
    storing.noteStored()
    if isComplete, !isOutdated { end() }
  }

  private func settleThenCarryOut() {
    let isEnd = event.name == .stop || event.name == .crash
    if event.isReceipt || !adoptions.precedesAdoption, !isEnd || !state.isEmpty {
      settleTermAndRole()
      settleRest()
    }
    checkStateAgainstMessages()
    if isComplete { earlierEffects.allowForEarlierEffects() }
    carryOut()
  }

  /// A step enters its term and role before it acts, and sends its messages last.
  private func carryOutThenSettle() {
    if event.name == .stop || event.name == .crash, state.isEmpty { return }
    let entersFirst = isComplete && !event.isReceipt
    let actsLast = isComplete && event.name == .messageSent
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
    case .messageReceived(let message): messageStep.receive(message)
    case .messageSent(let message): messageStep.send(message)
    case .roleChanged(let role): roles.announce(role)
    case .campaignStarted: roles.timeOut()
    case .voteDecided(let vote): shownVotes.decide(vote)
    case .leaderObserved(let leader): roles.followLeader(leader)
    case .entriesAppended(let batch): logChanges.append(batch)
    case .logTruncated(let index): logChanges.truncate(from: index)
    case .snapshotInstalled(let snapshot): snapshots.install(snapshot)
    case .snapshotTaken(let snapshot): snapshots.take(snapshot)
    case .configurationProposed: membershipChanges.followMembership()
    case .configurationInUse(let change): transitions.use(change.configuration)
    case .applied(let entry): applying.apply(entry)
    case .committed(let commit):
      if followsEachStep, !isAfter { commitIndex.settleCommit(commit.index, isAdvance: true) }
    default: break
    }
  }

  private func settleTermAndRole() {
    terms.settleTerm()
    roles.settleRole()
  }

  private func settleRest() {
    shownVotes.settleVote()
    if followsEachStep { logEnds.settleLog() }
    membershipInUse.settleConfiguration()
    guard followsEachStep else { return }
    commitIndex.settleCommit(event.commitInShownTerm, isAdvance: isAfter && event.name == .committed)
    applying.settleApplied()
  }

  /// Compares the state on a line with the bounds that the server's messages give.
  private func checkStateAgainstMessages() {
    guard event.name != .troubleReported else { return }
    // A step that writes entries again passes through a shorter log.
    let hasWholeLog =
      !event.isStart && event.name != .logTruncated && event.name != .entriesAppended
    defer { if hasWholeLog, keepsPromises { promisedEntries.checkPromisedEntry() } }
    guard recording.hasEveryMessage else { return }
    guard let term = state.currentTerm.value else { return commitIndex.checkCommitOfUnknownTerm() }
    inputs.show(term)
    let precedesElections = term == .zero || event.isStart && term == Term(1)
    if recording.restart == nil, precedesElections { offers.noteFounding(state.lastLog.value) }
    if !event.isStart {
      if !isComplete { recorder.findings.result.showsStates = true }
      if event.shownRole == .leader, let k = campaigns.findOrAdd(term) { elections.lead(k, .leads(term)) }
      membershipChanges.checkShownMembership(term)
      handovers.checkRoleOfNonVoter(term)
      shownLogs.checkShownLog(term)
      promisedVotes.checkShownVote(term)
      if let commit = event.commitInShownTerm { commitIndex.checkCause(ofCommit: commit, term) }
    }
    snapshots.checkShownSnapshot(term)
    previousState = Cited(state, by: event)
  }

  private func end() {
    membershipInUse.followConfiguration()
    progress.followVolatileState()
    previousStep.position = event.position
    if !event.isBackground { handling.causeIsFresh = event.isReceipt }
    previousStep.isUpToDate = event.isReceipt || isAfter
  }
}
