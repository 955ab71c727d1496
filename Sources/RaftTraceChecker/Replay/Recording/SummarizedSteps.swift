/// Resumes the replay of a server at a summary, which stands for the steps that `minimize` has removed.
///
/// Unlike a gap, a summary keeps the votes and acknowledgements that were counted, because an excerpt has those of each decision
/// that it shows.
final class SummarizedSteps: EventReader {
  let current: CurrentEvent
  private let leaderCommits: LeaderCommits
  private let wholeProcess: ReplayedProcess.Cells
  @Writable private var implied: TrackedState
  @Writable private var promises: Promises
  @Writable @Indirect private var offered: OfferedEntries
  @Writable private var campaigns: RecentCampaigns
  @Writable @Indirect private var commitBounds: CommitBounds
  @Writable private var askedTerm: Term
  @Writable @Indirect private var ownSnapshots: ProcessSnapshots

  init(_ wiring: Wiring) {
    current = wiring.state.current
    leaderCommits = wiring.leaderCommits
    wholeProcess = wiring.state.process
    _implied = Writable(wiring.state.implied)
    _promises = Writable(wiring.state.server.promises)
    _offered = Writable(wiring.state.server.offered)
    _campaigns = Writable(wiring.state.server.campaigns)
    _commitBounds = Writable(wiring.state.server.commitBounds)
    _askedTerm = Writable(wiring.state.server.askedTerm)
    _ownSnapshots = Writable(wiring.state.process.ownSnapshots)
  }

  func allow(for removed: RemovedSteps) {
    forgetProcess(after: removed)
    allowForRemovedRequests()
    allowForRemovedReplies()
  }

  private func forgetProcess(after removed: RemovedSteps) {
    wholeProcess.change { $0 = removed == .steps ? $0.afterRemovedSteps : .blank }
    implied.forget()
    promises.disk.forgetProcess()
    if removed != .steps { promises.forgetEntries() }
  }

  /// The removed requests may have brought whatever the summary shows, or leaves open.
  private func allowForRemovedRequests() {
    let term = state.currentTerm.value
    let commit = state.commitIndex.value
    // Some servers show term 0 for an entry that they have compacted.
    let lastTerm = state.lastLogTerm.value.flatMap { $0 > .zero ? $0 : nil }
    offered.addLog(endingAt: state.lastHeldIndex, term: lastTerm ?? term)
    askedTerm = max(askedTerm, term ?? Term(.max))
    commitBounds.settled = max(commitBounds.settled, commit ?? LogIndex(.max))
    commitBounds.learn(commit: commit ?? LogIndex(.max), at: event.position)
    promises.counted = nil
    if promises.held?.term != term { promises.held = nil }
    if promises.acknowledged?.term != term { promises.acknowledged = nil }
    ownSnapshots.restore(through: state.snapshotIndex.value ?? .zero)
  }

  /// The removed replies may have won the election and the commits that the summary shows.
  private func allowForRemovedReplies() {
    guard state.role == .known(.leader), let term = state.currentTerm.value, let k = campaigns.findOrAdd(term)
    else { return }
    if campaigns[k].leads == nil { campaigns[k].isWhole = false }
    guard let commit = state.commitIndex.value else { return }
    campaigns[k].checkedCommit = max(campaigns[k].checkedCommit, commit)
    campaigns[k].committable = max(campaigns[k].committable, commit)
    leaderCommits.noteMayHaveCommitted(commit, in: term)
  }
}
