/// Begins a new process at a start, with what it may have recovered.
///
/// Raft Figure 2 (State).
struct Restarts: StepReader {
  let step: ReplayedStep
  private var transitions: Transitions { Transitions(step: step) }

  /// Begins a process with what its start shows.
  func restart() {
    if followsEachStep, !dialect.reusesIdentities { RecoveredState(step: step).checkAgainstLastStep() }
    if !dialect.reusesIdentities { PromisedEntries(step: step).checkPromisedEntry() }
    transitions.leaveLeadership()
    let next = step.run.blankProcess.copy()
    next.handling.hasUnknownEffect = false
    let mayLeaveStrays = !needs.grants(.oneProcess) && !isComplete
    next.appliedEntries = process.appliedEntries.afterRestart(
      commit: mayLeaveStrays ? max(lasting.commitBounds.learned, lasting.commitBounds.own) : .zero)
    if storesAtOnce, !dialect.reusesIdentities { next.enteredTerm = process.enteredTerm }
    next.enteredTerm?.isFromEarlierProcess = true
    if followsEachStep { next.ownLog = recoveredLog }
    lasting.commitBounds.settled = max(KnownCommits(step: step).asFollower, state.commitIndex.value ?? .zero)
    lasting.following.acceptable = Following.Acceptable()
    step.run.processes[slot] = next
    implied.forget()
    implied.logged = event.alwaysLogs

    let line = event.startWitness
    if let term = state.currentTerm.value {
      transitions.enter(term)
      if case .known(let vote) = state.votedFor { implied.cast(Ballot(term: term, candidate: vote)) }
      if implied.isExact, term < lasting.following.term { LeaderRequests(step: step).beginFollowing(term) }
    }
    process.lastLines = LastLines(term: line, vote: line, role: line, start: line)
    implied.assume(state.role.value ?? (implied.isExact ? nil : .follower))
    process.roleHistory.hasNeverLed = state.role != .known(.leader) && implied.logged.contains(.becomeLeader)
    process.ownSnapshots.restore(
      through: max(state.lastApplied.value ?? .zero, state.snapshotIndex.value ?? .zero))
    if let shown = state.configuration.value { transitions.use(shown) }
    guard followsEachStep else { return }
    lasting.campaigns.all = []
    process.commitState.index = state.commitIndex.value
    process.commitState.floor = state.commitIndex.value ?? .zero
    process.commitState.mayBeOld = false
    if implied.role == .leader, let term = implied.term { transitions.beginLeadership(of: term) }
  }

  /// The entries that are known to have been on disk, and the end if the start shows it.
  private var recoveredLog: ShownLog {
    var log = process.ownLog
    if storesAtOnce, let end = state.lastHeldIndex, end == log.last,
      log.contains(state.lastLogTerm.value, at: end) != false
    {
      return log
    }
    let endsInKnownEntry = state.lastLog.value.map { log.contains($0.term, at: $0.index) == true } ?? false
    let stored = max(state.commitIndex.value ?? .zero, lasting.promises.disk.floor?.index ?? .zero)
    if !endsInKnownEntry {
      log.forget(after: storesAtOnce ? process.commitState.floor : min(process.commitState.floor, stored))
    }
    if let end = state.lastHeldIndex {
      log.setEnd(end, term: state.lastLogTerm.value)
    } else {
      log.forget(after: process.commitState.floor)
    }
    return log
  }
}
