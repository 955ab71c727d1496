import SafetyRules

/// A server keeps what it has promised or stored, also across a restart.
///
/// Raft §5.3 and Figure 2 (persistent state) · dissertation §3.8.
struct RecoveredState: StepReader {
  let step: ReplayedStep
  private var knownPromises: KnownPromises { KnownPromises(step: step) }

  /// Compares a start, and the first lines after it, with the promises of the earlier processes.
  func checkRecovery() {
    if event.isStart { outlastProcess() }
    guard let term = state.currentTerm.value else { return }
    let isFirst = event.isStart || carried.after.term == nil || carried.after.isTermProvisional
    let followsGap = !event.isStart && carried.after.start?.position.line == 0
    // A recorder of every message records the start after the server has read its disk.
    let isRecovered = isFirst && (!knownPromises.isTermProvisional || lasting.recording.hasEveryMessage)
    if isRecovered, !followsGap { checkRecovered(term) }
    guard lasting.recording.restart != nil, !dialect.reusesIdentities else { return }
    if isRecovered, lasting.promises.recovered == nil {
      lasting.promises.recovered = (term, event.witness(ofTerm: term))
    }
    if isRecovered, let consent = lasting.promises.consent.take(),
      OneVote.judge(term: term, after: consent.term) == .contradicted
    {
      let found = recorder.finding(
        event.witness(ofTerm: term).statement, missOfRecovered(term, consent.term),
        because: [consent.witness, lasting.recording.restart])
      recorder.record(found.provided(storesAtOnce ? nil : .consentDelivered(consent.term)))
    }
    checkRecoveredVote(in: term)
  }

  private func outlastProcess() {
    if dialect.mayBeNewServer(event) { lasting.promises = Promises(disk: lasting.promises.disk) }
    if let had = lasting.promises.committed.take(), let now = state.lastHeldIndex {
      recorder.credit(.restartKeepsTerm)
      if now < had.value {
        recorder.violate(
          .durableEntriesLost(event.server, had: had.value, now: now), by: had.commitWitness,
          event.startWitness)
      }
    }
    let isRestart =
      lasting.recording.hasStarted || process.previousStep.position != nil || process.enteredTerm != nil
      || lasting.recording.followsGap
    lasting.recording.hasStarted = true
    guard isRestart,
      lasting.recording.showsEachPromise(dialect) || lasting.promises.consent != nil
        || lasting.recording.restart != nil
    else {
      return
    }
    lasting.recording.restart = event.startWitness
    lasting.promises.outlast(event.startWitness)
    if storesAtOnce, let sent = process.enteredTerm, sent.term > lasting.promises.term?.value ?? .zero {
      lasting.promises.term = (sent.term, sent.witness)
    }
  }

  private func checkRecovered(_ term: Term) {
    var stored = lasting.promises.term
    if lasting.recording.restart != nil, let delivered = knownPromises.deliveredTerm,
      delivered.value > max(stored?.value ?? .zero, term)
    {
      stored = delivered
      group.deliveredTerms[event.server] = nil
    }
    guard let stored else { return }
    recorder.credit(.termDoesNotFall)
    if event.isStart { recorder.credit(.restartKeepsTerm) }
    guard OneVote.judge(term: term, after: stored.value) == .contradicted else { return }
    let line = event.witness(ofTerm: term)
    let fault = Values.lowersTerm(from: stored.value, to: term, inRestart: true)
    recorder.violate(fault, in: term, by: stored.witness, line)
    // Only term 0 shows a wiped disk.
    if event.isStart, term == .zero {
      recorder.violate(.durableTermLost(event.server, had: stored.value, now: term), by: stored.witness, line)
    }
    lasting.promises.consent = nil
    guard lasting.recording.restart != nil, lasting.recording.showsEachPromise(dialect),
      !dialect.reusesIdentities
    else {
      return
    }
    recorder.refute(
      line.statement, missOfRecovered(term, stored.value), because: stored.witness, lasting.recording.restart)
    process.enteredTerm = nil
    lasting.promises.term = nil
    for vote in lasting.promises.votes where vote.term > term { lasting.promises[vote.term]?.isBroken = true }
  }

  private func missOfRecovered(_ term: Term, _ stored: Term) -> Values {
    Values.breaks(.restartKeepsTerm, expected: .term(stored), found: .term(term))
  }

  private func checkRecoveredVote(in term: Term) {
    if isState, lasting.promises.shownVote?.mayBeLeftover == true { return }
    guard case .known(let vote) = state.votedFor, let standing = lasting.promises.standing(in: term),
      OneVote.judge(vote: vote, after: standing.candidate) == .contradicted,
      case (let given, let line, let restart?)? = knownPromises.bindingVote(in: term)
    else { return }
    lasting.promises[term]?.isBroken = true
    if let lostTerm = lossOfTerm(term, provenBy: line, in: restart) {
      return recorder.record(lostTerm.provided(knownPromises.storage(of: given)))
    }
    let shown = event.isStart && isComplete ? event.startWitness.statement : .votedForIs(vote, .known(term))
    var found = recorder.finding(
      shown, missOfRecovered(vote, given.candidate), because: [line, restart])
    found.isDirect = isComplete
    // A handler since the restart may have cleared a vote that was restored.
    recorder.record(
      found.provided(knownPromises.storage(of: given)).triggered(
        by: event.isStart ? nil : process.inputs.last?.receipt))
  }

  /// A server that has restarted in an earlier term has lost its vote with the term, and rightly clears it when it returns.
  private func lossOfTerm(_ term: Term, provenBy vote: Witness, in restart: Witness) -> PendingRefutation? {
    guard let (recovered, line) = lasting.promises.recovered,
      OneVote.judge(term: recovered, after: term) == .contradicted
    else { return nil }
    let causes = [vote, restart].filter { $0.position != line.position }
    let refutation = Finding(
      group: event.group,
      step: Witness(position: line.position, server: event.server, statement: line.statement),
      values: missOfRecovered(recovered, term), causes: causes)
    return PendingRefutation(refutation: refutation)
  }

  private func missOfRecovered(_ vote: ServerID?, _ given: ServerID?) -> Values {
    Values.breaks(.restartKeepsVote, expected: .server(given), found: .server(vote))
  }

  /// A server may crash after a step has stored its change and before any line shows it, but recovers nothing else.
  func checkAgainstLastStep() {
    Adoptions(step: step).withdrawAdoption()
    let cause = process.handling.causeIsFresh ? process.handling.cause?.value : nil
    let lines =
      storesAtOnce
      ? [process.lastLines.vote, process.lastLines.log, process.lastLines.role]
      : [lasting.promises.disk.floor?.witness]
    func refute(_ miss: Values, as gravity: Gravity = .ofRule) {
      recorder.refute(event.startWitness.statement, [miss], as: gravity, because: lines)
    }
    // A message that has no line may have raised the term, obtained the vote, or brought entries.
    if storesAtOnce, process.previousStep.isUpToDate, showsEveryCause, let term = implied.term,
      let recovered = state.currentTerm.value
    {
      recorder.tested()
      let isFromCause =
        cause.map { $0.body.bindsReceiver && $0.term.agrees(with: .known(recovered)) } ?? false
      if recovered > term.next, kinds.showsRoles, !isFromCause {
        refute(missOfRecovered(recovered, term), as: Gravity(isHarmless: state.role != .known(.leader)))
      }
      if recovered == term, kinds.showsVotes, implied.vote == .known(nil),
        case .known(let vote?) = state.votedFor,
        cause?.body.type != .requestVoteRequest || cause?.source != vote
      {
        refute(missOfRecovered(vote, nil))
      }
    }
    let stored = storesAtOnce ? process.ownLog.last : lasting.promises.disk.floor?.index
    let knowsLastStep = implied.term != nil || !storesAtOnce && endsInRecoveredTerm
    if kinds.showsLogs, knowsLastStep, let stored, let recovered = state.lastHeldIndex {
      recorder.tested()
      let differs = recovered < stored || recovered > stored && storesAtOnce && showsEveryCause
      if differs, !mayHaveStored(through: recovered) {
        refute(PromisedEntries(step: step).missOfLoss(.index(stored), .index(recovered)))
      }
    }
  }

  /// Whether no later leader can have replaced the log's last entry before the restart.
  private var endsInRecoveredTerm: Bool {
    carried.log.shown.lastEntry.map { state.currentTerm == .known($0.term) } ?? false
  }

  /// Whether the last step may have changed the log so that it ends at an index.
  private func mayHaveStored(through index: LogIndex) -> Bool {
    if implied.role == .leader { return process.ownLog.last.map { index > $0 } ?? storesAtOnce }
    if !storesAtOnce, endsInRecoveredTerm, process.handling.pendingSnapshot == nil { return false }
    // The write that replaces entries for a later leader may precede its lines.
    if !storesAtOnce, !dialect.showsMessages || process.handling.hasUnknownEffect {
      return index >= process.commitState.floor
    }
    guard process.handling.causeIsFresh || !storesAtOnce else { return false }
    if process.handling.pending?.mayEnd(at: index) == true
      || process.handling.pendingSnapshot?.lastIncludedIndex == index
    {
      return true
    }
    // A newly elected leader may append a no-op entry.
    let mayHaveWon =
      implied.role == .candidate && process.handling.cause?.value.body.type == .requestVoteResponse
    return mayHaveWon && index == process.ownLog.last?.next
  }
}
