import SafetyRules
import TraceCore

/// A server keeps what it has promised or stored, also across a restart.
///
/// Raft §5.3 and Figure 2 (persistent state) · dissertation §3.8.
extension Step {
  /// Compares a start, and the first lines after it, with the promises of the earlier processes.
  func checkRecovery() {
    if event.isStart { outlastProcess() }
    guard let term = state.currentTerm.value else { return }
    let isFirst = event.isStart || carried.after.term == nil || carried.after.isTermProvisional
    let followsGap = !event.isStart && carried.after.start?.position.line == 0
    // A recorder of every message records the start after the server has read its disk.
    let isRecovered = isFirst && (!isTermProvisional || server.hasEveryMessage)
    if isRecovered, !followsGap { checkRecovered(term) }
    guard server.restart != nil, !dialect.reusesIdentities else { return }
    if isRecovered, server.promises.recovered == nil {
      server.promises.recovered = (term, event.witness(ofTerm: term))
    }
    if isRecovered, let consent = server.promises.consent.take(),
      OneVote.judge(term: term, after: consent.term) == .contradicted
    {
      let found = finding(
        event.witness(ofTerm: term).statement, missOfRecovered(term, consent.term),
        because: [consent.witness, server.restart])
      record(found.provided(storesAtOnce ? nil : .consentDelivered(consent.term)))
    }
    checkRecoveredVote(in: term)
  }

  private func outlastProcess() {
    if dialect.mayBeNewServer(event) { server.promises = Promises(disk: server.promises.disk) }
    if let had = server.promises.committed.take(), let now = state.lastHeldIndex {
      credit(.restartKeepsTerm)
      if now < had.value {
        violate(
          .durableEntriesLost(event.server, had: had.value, now: now), had.commitWitness, event.startWitness)
      }
    }
    let isRestart =
      server.hasStarted || process.position != nil || process.entered != nil || server.followsGap
    server.hasStarted = true
    guard isRestart, showsEachPromise || server.promises.consent != nil || server.restart != nil else {
      return
    }
    server.restart = event.startWitness
    server.promises.outlast(event.startWitness)
    if storesAtOnce, let sent = process.entered, sent.term > server.promises.term?.value ?? .zero {
      server.promises.term = (sent.term, sent.witness)
    }
  }

  private func checkRecovered(_ term: Term) {
    var stored = server.promises.term
    if server.restart != nil, let delivered = deliveredTerm,
      delivered.value > max(stored?.value ?? .zero, term)
    {
      stored = delivered
      group.deliveredTerms[event.server] = nil
    }
    guard let stored else { return }
    credit(.termDoesNotFall)
    if event.isStart { credit(.restartKeepsTerm) }
    guard OneVote.judge(term: term, after: stored.value) == .contradicted else { return }
    let line = event.witness(ofTerm: term)
    violate(.termFell(event.server, from: stored.value, to: term), stored.witness, line)
    // Only term 0 shows a wiped disk.
    if event.isStart, term == .zero {
      violate(.durableTermLost(event.server, had: stored.value, now: term), stored.witness, line)
    }
    server.promises.consent = nil
    guard server.restart != nil, showsEachPromise, !dialect.reusesIdentities else { return }
    refute(line.statement, missOfRecovered(term, stored.value), because: stored.witness, server.restart)
    process.entered = nil
    server.promises.term = nil
    for vote in server.promises.votes where vote.term > term { server.promises[vote.term]?.isBroken = true }
  }

  private func missOfRecovered(_ term: Term, _ stored: Term) -> NearMiss {
    NearMiss(of: .restartKeepsTerm, expected: .term(stored), found: .term(term))
  }

  private func checkRecoveredVote(in term: Term) {
    guard case .known(let vote) = state.votedFor,
      case (let given, let line, let restart?)? = bindingVote(in: term),
      OneVote.judge(vote: vote, after: given.candidate) == .contradicted
    else { return }
    server.promises[term]?.isBroken = true
    if let lostTerm = lossOfTerm(term, provenBy: line, in: restart) {
      return record(lostTerm.provided(storage(of: given)))
    }
    let shown = event.isStart && isComplete ? event.startWitness.statement : .votedForIs(vote, .known(term))
    var found = finding(
      shown, missOfRecovered(vote, given.candidate), because: [line, restart])
    found.isDirect = isComplete
    // A handler since the restart may have cleared a vote that was restored.
    record(
      found.provided(storage(of: given)).triggered(by: event.isStart ? nil : process.inputs.last?.receipt))
  }

  /// A server that has restarted in an earlier term has lost its vote with the term, and rightly clears it when it returns.
  private func lossOfTerm(_ term: Term, provenBy vote: Witness, in restart: Witness) -> Finding? {
    guard let (recovered, line) = server.promises.recovered,
      OneVote.judge(term: recovered, after: term) == .contradicted
    else { return nil }
    let causes = [vote, restart].filter { $0.position != line.position }
    let refutation = Refutation(
      group: event.group, server: event.server, position: line.position, shown: line.statement,
      nearMisses: [missOfRecovered(recovered, term)], causes: causes)
    return Finding(refutation: refutation)
  }

  private func missOfRecovered(_ vote: ServerID?, _ given: ServerID?) -> NearMiss {
    NearMiss(of: .restartKeepsVote, expected: .server(given), found: .server(vote))
  }

  /// Begins a process with what its start shows.
  func restart() {
    if process.isExact, !dialect.reusesIdentities { checkAgainstLastStep() }
    if !dialect.reusesIdentities { checkPromisedEntry() }
    leaveLeadership()
    var next = ReplayedProcess.blank
    next.isExact = process.isExact
    next.hasUnknownEffect = false
    let mayLeaveStrays = !shared.namesProcesses && !isComplete
    next.applied = process.applied.afterRestart(
      commit: mayLeaveStrays ? max(server.learnedCommit, server.ownCommit) : .zero)
    if storesAtOnce, !dialect.reusesIdentities { next.entered = process.entered }
    next.entered?.isFromEarlierProcess = true
    if process.isExact { next.log = recoveredLog }
    server.settledCommit = max(answeredCommitBound, state.commitIndex.value ?? .zero)
    server.following.acceptable = Following.Acceptable()
    process = next
    implied.forget()
    implied.logged = event.alwaysLogs

    let line = event.startWitness
    if let term = state.currentTerm.value {
      enter(term)
      if case .known(let vote) = state.votedFor { implied.cast(Ballot(term: term, candidate: vote)) }
      if implied.isExact, term < server.following.term { beginFollowing(term) }
    }
    process.lines = ReplayedProcess.Lines(term: line, vote: line, role: line, start: line)
    implied.assume(state.role.value ?? (implied.isExact ? nil : .follower))
    process.hasNeverLed = state.role != .known(.leader) && implied.logged.contains(.becomeLeader)
    process.restore(through: max(state.lastApplied.value ?? .zero, state.snapshotIndex.value ?? .zero))
    if let shown = state.configuration.value { use(shown) }
    guard process.isExact else { return }
    server.campaigns = []
    process.commitIndex = state.commitIndex.value
    process.commitFloor = state.commitIndex.value ?? .zero
    process.commitMayBeOld = false
    if implied.role == .leader, let term = implied.term { beginLeadership(of: term) }
  }

  /// The entries that are known to have been on disk, and the end if the start shows it.
  private var recoveredLog: ShownLog {
    var log = process.log
    if storesAtOnce, let end = state.lastHeldIndex, end == log.last,
      log.contains(state.lastLogTerm.value, at: end) != false
    {
      return log
    }
    let endsInKnownEntry = state.lastLog.value.map { log.contains($0.term, at: $0.index) == true } ?? false
    let stored = max(state.commitIndex.value ?? .zero, server.promises.disk.floor?.index ?? .zero)
    if !endsInKnownEntry {
      log.forget(after: storesAtOnce ? process.commitFloor : min(process.commitFloor, stored))
    }
    if let end = state.lastHeldIndex {
      log.setEnd(end, term: state.lastLogTerm.value)
    } else {
      log.forget(after: process.commitFloor)
    }
    return log
  }

  /// A server may crash after a step has stored its change and before any line shows it, but recovers nothing else.
  private func checkAgainstLastStep() {
    withdrawAdoption()
    let cause = process.causeIsFresh ? process.cause?.value : nil
    var misses: [NearMiss] = []
    // A message that has no line may have raised the term, obtained the vote, or brought entries.
    if storesAtOnce, process.isUpToDate, showsEveryCause, let term = implied.term,
      let recovered = state.currentTerm.value
    {
      tested()
      let isFromCause =
        cause.map { $0.body.bindsReceiver && $0.term.agrees(with: .known(recovered)) } ?? false
      if recovered > term.next, kinds.showsRoles, !isFromCause {
        misses.append(missOfRecovered(recovered, term).harmless())
      }
      if recovered == term, kinds.showsVotes, implied.vote == .known(nil),
        case .known(let vote?) = state.votedFor,
        cause?.body.type != .requestVoteRequest || cause?.source != vote
      {
        misses.append(missOfRecovered(vote, nil))
      }
    }
    let stored = storesAtOnce ? process.log.last : server.promises.disk.floor?.index
    let knowsLastStep = implied.term != nil || !storesAtOnce && endsInRecoveredTerm
    if kinds.showsLogs, knowsLastStep, let stored, let recovered = state.lastHeldIndex {
      tested()
      let differs = recovered < stored || recovered > stored && storesAtOnce && showsEveryCause
      if differs, !mayHaveStored(through: recovered) {
        misses.append(missOfLoss(.index(stored), .index(recovered)))
      }
    }
    let lines =
      storesAtOnce
      ? [process.lines.vote, process.lines.log, process.lines.role] : [server.promises.disk.floor?.witness]
    refute(event.startWitness.statement, misses, because: lines)
  }

  /// Whether no later leader can have replaced the log's last entry before the restart.
  private var endsInRecoveredTerm: Bool {
    carried.log.shown.lastEntry.map { state.currentTerm == .known($0.term) } ?? false
  }

  /// Whether the last step may have changed the log so that it ends at an index.
  private func mayHaveStored(through index: LogIndex) -> Bool {
    if implied.role == .leader { return process.log.last.map { index > $0 } ?? storesAtOnce }
    if !storesAtOnce, endsInRecoveredTerm, process.pendingSnapshot == nil { return false }
    // The write that replaces entries for a later leader may precede its lines.
    if !storesAtOnce, !dialect.showsMessages || process.hasUnknownEffect {
      return index >= process.commitFloor
    }
    guard process.causeIsFresh || !storesAtOnce else { return false }
    if process.pending?.mayEnd(at: index) == true || process.pendingSnapshot?.lastIncludedIndex == index {
      return true
    }
    // A newly elected leader may append a no-op entry.
    let mayHaveWon = implied.role == .candidate && process.cause?.value.body.type == .requestVoteResponse
    return mayHaveWon && index == process.log.last?.next
  }

  private func missOfLoss(_ promised: ReplayValue, _ found: ReplayValue?) -> NearMiss {
    NearMiss(
      of: isComplete && event.isStart ? .restartKeepsLog : .acknowledgedEntryIsKept, expected: promised,
      found: found)
  }

  /// Compares the end of the log in a state with the last entry that the server has promised, by index and term.
  func checkPromisedEntry() {
    guard let last = state.lastHeldIndex, server.promises.held?.kind != .sent, let held = server.promises.held
    else { return }
    // The request of a later leader may have no line.
    guard showsEachPromise || state.currentTerm == .known(held.term) else { return }
    tested()
    var shown: Statement {
      isComplete && event.isStart ? event.startWitness.statement : .logEnd(state.logEnd)
    }
    if last < held.index { return reportLoss(of: held, endingAt: last, shown) }
    guard held.restart != nil, let promised = held.position, let end = state.lastLog.value, end.index == last,
      end.term > .zero
    else { return }
    if end.term < promised.term || end.index == promised.index && end.term != promised.term {
      let found = finding(
        shown, missOfLoss(.position(promised), .position(end)), because: [held.witness, held.restart])
      record(found.provided(storage(of: held, through: held.index)))
      return server.promises.forgetEntries()
    }
    // The entry has survived, so the restart explains no later loss.
    guard end.term == promised.term else { return }
    server.promises.held?.restart = nil
    if server.promises.acknowledged?.index == held.index { server.promises.acknowledged?.restart = nil }
  }

  func reportLoss(of held: Promises.Entry, endingAt last: LogIndex, _ shown: Statement) {
    let request = held.restart == nil ? shortRequest(before: held.index, in: held.term) : nil
    let found = finding(
      shown, missOfLoss(.index(held.index), .index(last)), because: [held.witness, held.restart])
    record(found.triggered(by: request).provided(storage(of: held, through: last.next)))
    server.promises.forgetEntries()
  }

  /// The request after which a faulty follower may have removed an entry.
  private func shortRequest(before index: LogIndex, in term: Term) -> Witness? {
    server.following.shortRequest.flatMap {
      server.following.term == term && $0.reach < index ? $0.witness : nil
    }
  }

  /// A request that ends before an acknowledged entry cannot have brought it back after a truncation.
  func checkTruncation(during request: OpenRequest, in term: Term) {
    guard let cut = process.truncation.take(), let held = server.promises.held, held.kind == .acknowledged,
      held.restart == nil
    else { return }
    let isShort = answered.allSatisfy { $0.term == term && ($0.append?.reach).isKnownBelow(held.index) }
    let isInHandler = request.line.position < cut.position && held.witness.position < request.line.position
    guard isShort, isInHandler, held.term == term, cut.value <= held.index else { return }
    let refutation = Refutation(
      group: event.group, server: event.server, position: cut.position, shown: .truncated(from: cut.value),
      nearMisses: [missOfLoss(.index(held.index), .index(cut.value.previous))], causes: [held.witness])
    record(Finding(refutation: refutation).triggered(by: request.line.receipt))
    server.promises.forgetEntries()
  }

  /// A rejection in the request's term says that the log lacks the preceding entry.
  ///
  /// Correct followers also reject a request that begins within their snapshot or that is outdated, and a stopping server
  /// may reject anything. So the request must be none of these, and the loss must have a visible cause or be shown twice.
  func checkRejection(_ response: AppendEntriesResponse, in term: Term) {
    guard let request = answered.last, let promise = request.acknowledged, promise.term == term,
      let previous = request.append?.prevLogIndex.value, server.promises.acknowledged != nil
    else { return }
    tested()
    guard answered.allSatisfy({ hadToAccept($0, response, in: term) }) else { return }
    let cause = promise.restart ?? shortRequest(before: previous, in: term)
    guard cause != nil || server.following.hasRejected else { return server.following.hasRejected = true }
    let condition = storage(of: promise, through: previous)
    let causes = [promise.witness, cause, request.line.receipt]
    record(finding(sentStatement, missOfLoss(.index(previous), nil), because: causes).provided(condition))
    if condition == nil { server.promises.forgetEntries() }
  }

  private func hadToAccept(_ open: OpenRequest, _ response: AppendEntriesResponse, in term: Term) -> Bool {
    guard open.term == term, let promise = open.acknowledged, promise.term == term, let request = open.append,
      let previous = request.prevLogIndex.value, let reach = request.reach
    else { return false }
    let coversPromise = previous > .zero && previous <= promise.index && reach >= promise.index
    let namesEntry = request.prevLogTerm.agrees(
      with: Observed(previous == promise.index ? promise.entryTerm : nil))
    // Some followers reject a request that a later one has overtaken, as its lower commit index shows.
    let isOvertaken = request.leaderCommit.value ?? LogIndex(.max) < server.following.leaderCommit
    guard coversPromise, namesEntry, !isOvertaken, !mayHaveUnseenRequest(of: term) else { return false }
    // The request's own commit index counts only once the request is accepted.
    let compacted = max(server.learnedCommit(besides: open), ownCommit)
    let asksForEarlier = response.conflictIndex.value.map { $0 > .zero && $0 < previous } ?? false
    return previous > compacted || previous == compacted && previous == promise.index && asksForEarlier
  }
}
