/// Begins a new process at a start, with what it may have recovered.
///
/// Raft Figure 2 (State).
final class Restarts: EventReader {
  let current: CurrentEvent
  private let knownCommits: KnownCommits
  private let leaderRequests: LeaderRequests
  private let promisedEntries: PromisedEntries
  private let recoveredState: RecoveredState
  private let transitions: Transitions
  private let wholeProcess: ReplayedProcess.Cells
  @ReadOnly private var promises: Promises
  @ReadOnly private var enteredTerm: EnteredTerm?
  @ReadOnly @Indirect private var ownLog: ShownLog
  @ReadOnly @Indirect private var appliedEntries: AppliedEntries
  @Writable private var implied: TrackedState
  @Writable @Indirect private var following: Following
  @Writable private var campaigns: RecentCampaigns
  @Writable @Indirect private var commitBounds: CommitBounds
  @Writable private var lastLines: LastLines
  @Writable private var roleHistory: RoleHistory
  @Writable private var commitState: CommitState
  @Writable @Indirect private var ownSnapshots: ProcessSnapshots

  init(_ wiring: Wiring) {
    current = wiring.state.current
    knownCommits = wiring.knownCommits
    leaderRequests = wiring.leaderRequests
    promisedEntries = wiring.promisedEntries
    recoveredState = wiring.recoveredState
    transitions = wiring.transitions
    wholeProcess = wiring.state.process
    _promises = ReadOnly(wiring.state.server.promises)
    _enteredTerm = ReadOnly(wiring.state.process.enteredTerm)
    _ownLog = ReadOnly(wiring.state.process.ownLog)
    _appliedEntries = ReadOnly(wiring.state.process.appliedEntries)
    _implied = Writable(wiring.state.implied)
    _following = Writable(wiring.state.server.following)
    _campaigns = Writable(wiring.state.server.campaigns)
    _commitBounds = Writable(wiring.state.server.commitBounds)
    _lastLines = Writable(wiring.state.process.lastLines)
    _roleHistory = Writable(wiring.state.process.roleHistory)
    _commitState = Writable(wiring.state.process.commitState)
    _ownSnapshots = Writable(wiring.state.process.ownSnapshots)
  }

  /// Begins a process with what its start shows.
  func restart() {
    if followsEachStep, !dialect.reusesIdentities { recoveredState.checkAgainstLastStep() }
    if !dialect.reusesIdentities { promisedEntries.checkPromisedEntry() }
    transitions.leaveLeadership()
    var next = ReplayedProcess.blank
    next.handling.hasUnknownEffect = false
    let mayLeaveStrays = !current.namesProcesses && !isComplete
    next.appliedEntries = appliedEntries.afterRestart(
      commit: mayLeaveStrays ? max(commitBounds.learned, commitBounds.own) : .zero)
    if storesAtOnce, !dialect.reusesIdentities { next.enteredTerm = enteredTerm }
    next.enteredTerm?.isFromEarlierProcess = true
    if followsEachStep { next.ownLog = recoveredLog }
    commitBounds.settled = max(knownCommits.asFollower, state.commitIndex.value ?? .zero)
    following.acceptable = Following.Acceptable()
    wholeProcess.change { $0 = next }
    implied.forget()
    implied.logged = event.alwaysLogs

    let line = event.startWitness
    if let term = state.currentTerm.value {
      transitions.enter(term)
      if case .known(let vote) = state.votedFor { implied.cast(Ballot(term: term, candidate: vote)) }
      if implied.isExact, term < following.term { leaderRequests.beginFollowing(term) }
    }
    lastLines = LastLines(term: line, vote: line, role: line, start: line)
    implied.assume(state.role.value ?? (implied.isExact ? nil : .follower))
    roleHistory.hasNeverLed = state.role != .known(.leader) && implied.logged.contains(.becomeLeader)
    ownSnapshots.restore(through: max(state.lastApplied.value ?? .zero, state.snapshotIndex.value ?? .zero))
    if let shown = state.configuration.value { transitions.use(shown) }
    guard followsEachStep else { return }
    campaigns.all = []
    commitState.index = state.commitIndex.value
    commitState.floor = state.commitIndex.value ?? .zero
    commitState.mayBeOld = false
    if implied.role == .leader, let term = implied.term { transitions.beginLeadership(of: term) }
  }

  /// The entries that are known to have been on disk, and the end if the start shows it.
  private var recoveredLog: ShownLog {
    var log = ownLog
    if storesAtOnce, let end = state.lastHeldIndex, end == log.last,
      log.contains(state.lastLogTerm.value, at: end) != false
    {
      return log
    }
    let endsInKnownEntry = state.lastLog.value.map { log.contains($0.term, at: $0.index) == true } ?? false
    let stored = max(state.commitIndex.value ?? .zero, promises.disk.floor?.index ?? .zero)
    if !endsInKnownEntry {
      log.forget(after: storesAtOnce ? commitState.floor : min(commitState.floor, stored))
    }
    if let end = state.lastHeldIndex {
      log.setEnd(end, term: state.lastLogTerm.value)
    } else {
      log.forget(after: commitState.floor)
    }
    return log
  }
}
