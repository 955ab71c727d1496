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
struct EventRules: StepReader {
  let step: ReplayedStep

  /// - Returns: what the properties must see, if that differs from the line.
  func run() -> EventKind? {
    if case .reported(let report) = event.kind {
      quorumRecord.consider(diagnostic: event)
      if state.isEmpty { return ShownVotes(step: step).provenVote(in: report) }
    }
    RecordingLimits(step: step).followRecording()
    guard let kind = Corrections(step: step).correctedMessage() else {
      judge()
      return MisleadingFields(step: step).withoutMisleadingFields(event.kind)
    }
    step.correct(to: kind)
    judge()
    return MisleadingFields(step: step).withoutMisleadingFields(kind) ?? kind
  }

  /// Takes in a summary, whose state is not judged.
  func resume(after removed: RemovedSteps) {
    let earlier = recorder.findings
    SummarizedSteps(step: step).allow(for: removed)
    _ = run()
    recorder.findings = earlier
  }

  /// Takes in an event that only gives the term of a vote that an earlier line has shown.
  func runOnEarlierVote() {
    GivenVotes(step: step).followVotes()
    ElectionRestriction(step: step).compareLogsAtVote()
  }

  private func judge() {
    MembershipInUse(step: step).followLogChange()
    if event.name != .configurationProposed { MembershipChanges(step: step).followMembership() }
    GivenVotes(step: step).followShownVote()
    RecoveredState(step: step).checkRecovery()
    if showsEarlierState { GivenVotes(step: step).checkVoteIsRemembered() }
    if event.isStart { Restarts(step: step).restart() }
    implied.logged.formUnion(event.alwaysLogs)
    if !process.ownSnapshots.received.isEmpty { Snapshots(step: step).resumeSnapshot() }
    if event.name == .stop || event.name == .crash { Adoptions(step: step).withdrawAdoption() }

    let isOutdated = Adoptions(step: step).showsOutdatedState
    if isOutdated || event.isStart {
      carryOut()
      checkStateAgainstMessages()
    } else if isAfter {
      carryOutThenSettle()
    } else {
      settleThenCarryOut()
    }
    CommitIndex(step: step).checkShownCommit()
    Applying(step: step).checkAppliedWithinCommit()
    Reads(step: step).followReads()
    Handovers(step: step).followTransfer()
    GivenVotes(step: step).followVotes()
    ElectionRestriction(step: step).compareLogsAtVote()
    Candidacies(step: step).checkCandidate()
    CommitIndex(step: step).followChanges()
    FalseMatches(step: step).followMatches()
    Storing(step: step).noteStored()
    if isComplete, !isOutdated { end() }
  }

  private func settleThenCarryOut() {
    let isEnd = event.name == .stop || event.name == .crash
    if event.isReceipt || !Adoptions(step: step).precedesAdoption, !isEnd || !state.isEmpty {
      settleTermAndRole()
      settleRest()
    }
    checkStateAgainstMessages()
    if isComplete { EarlierEffects(step: step).allowForEarlierEffects() }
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
    case .messageReceived(let message): MessageRules(step: step).receive(message)
    case .messageSent(let message): MessageRules(step: step).send(message)
    case .roleChanged(let role): Roles(step: step).announce(role)
    case .campaignStarted: Roles(step: step).timeOut()
    case .voteDecided(let vote): ShownVotes(step: step).decide(vote)
    case .leaderObserved(let leader): Roles(step: step).followLeader(leader)
    case .entriesAppended(let batch): LogChanges(step: step).append(batch)
    case .logTruncated(let index): LogChanges(step: step).truncate(from: index)
    case .snapshotInstalled(let snapshot): Snapshots(step: step).install(snapshot)
    case .snapshotTaken(let snapshot): Snapshots(step: step).take(snapshot)
    case .configurationProposed: MembershipChanges(step: step).followMembership()
    case .configurationInUse(let change): Transitions(step: step).use(change.configuration)
    case .applied(let entry): Applying(step: step).apply(entry)
    case .committed(let commit):
      if followsEachStep, !isAfter { CommitIndex(step: step).settleCommit(commit.index, isAdvance: true) }
    default: break
    }
  }

  private func settleTermAndRole() {
    Terms(step: step).settleTerm()
    Roles(step: step).settleRole()
  }

  private func settleRest() {
    ShownVotes(step: step).settleVote()
    if followsEachStep { LogEnds(step: step).settleLog() }
    MembershipInUse(step: step).settleConfiguration()
    guard followsEachStep else { return }
    CommitIndex(step: step).settleCommit(
      event.commitInShownTerm, isAdvance: isAfter && event.name == .committed)
    Applying(step: step).settleApplied()
  }

  /// Compares the state on a line with the bounds that the server's messages give.
  private func checkStateAgainstMessages() {
    guard event.name != .troubleReported else { return }
    // A step that writes entries again passes through a shorter log.
    let hasWholeLog =
      !event.isStart && event.name != .logTruncated && event.name != .entriesAppended
    defer { if hasWholeLog, keepsPromises { PromisedEntries(step: step).checkPromisedEntry() } }
    guard lasting.recording.hasEveryMessage else { return }
    guard let term = state.currentTerm.value else {
      return CommitIndex(step: step).checkCommitOfUnknownTerm()
    }
    process.inputs.show(term)
    let precedesElections = term == .zero || event.isStart && term == Term(1)
    if lasting.recording.restart == nil, precedesElections {
      Offers(step: step).noteFounding(state.lastLog.value)
    }
    if !event.isStart {
      if !isComplete { recorder.findings.result.showsStates = true }
      if event.shownRole == .leader, let k = lasting.campaigns.findOrAdd(term) {
        Elections(step: step).lead(k, .leads(term))
      }
      MembershipChanges(step: step).checkShownMembership(term)
      Handovers(step: step).checkRoleOfNonVoter(term)
      ShownLogs(step: step).checkShownLog(term)
      PromisedVotes(step: step).checkShownVote(term)
      if let commit = event.commitInShownTerm { CommitIndex(step: step).checkCause(ofCommit: commit, term) }
    }
    Snapshots(step: step).checkShownSnapshot(term)
    process.previousState = Cited(state, by: event)
  }

  private func end() {
    MembershipInUse(step: step).followConfiguration()
    Progress(step: step).followVolatileState()
    process.previousStep.position = event.position
    if !event.isBackground { process.handling.causeIsFresh = event.isReceipt }
    process.previousStep.isUpToDate = event.isReceipt || isAfter
  }
}
