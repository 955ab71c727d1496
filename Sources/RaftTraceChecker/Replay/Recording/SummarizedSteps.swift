/// Resumes the replay of a server at a summary, which stands for the steps that `minimize` has removed.
///
/// Unlike a gap, a summary keeps the votes and acknowledgements that were counted, because an excerpt has those of each decision
/// that it shows.
struct SummarizedSteps: StepReader {
  let step: ReplayedStep

  func allow(for removed: RemovedSteps) {
    forgetProcess(after: removed)
    allowForRemovedRequests()
    allowForRemovedReplies()
  }

  private func forgetProcess(after removed: RemovedSteps) {
    step.run.skip(removed, in: slot)
    implied.forget()
    lasting.promises.disk.forgetProcess()
    if removed != .steps { lasting.promises.forgetEntries() }
  }

  /// The removed requests may have brought whatever the summary shows, or leaves open.
  private func allowForRemovedRequests() {
    let term = state.currentTerm.value
    let commit = state.commitIndex.value
    // Some servers show term 0 for an entry that they have compacted.
    let lastTerm = state.lastLogTerm.value.flatMap { $0 > .zero ? $0 : nil }
    lasting.offered.addLog(endingAt: state.lastHeldIndex, term: lastTerm ?? term)
    lasting.askedTerm = max(lasting.askedTerm, term ?? Term(.max))
    lasting.commitBounds.settled = max(lasting.commitBounds.settled, commit ?? LogIndex(.max))
    lasting.commitBounds.learn(commit: commit ?? LogIndex(.max), at: event.position)
    lasting.promises.counted = nil
    if lasting.promises.held?.term != term { lasting.promises.held = nil }
    if lasting.promises.acknowledged?.term != term { lasting.promises.acknowledged = nil }
    process.ownSnapshots.restore(through: state.snapshotIndex.value ?? .zero)
  }

  /// The removed replies may have won the election and the commits that the summary shows.
  private func allowForRemovedReplies() {
    guard state.role == .known(.leader), let term = state.currentTerm.value,
      let k = lasting.campaigns.findOrAdd(term)
    else { return }
    if lasting.campaigns[k].leads == nil { lasting.campaigns[k].isWhole = false }
    guard let commit = state.commitIndex.value else { return }
    lasting.campaigns[k].checkedCommit = max(lasting.campaigns[k].checkedCommit, commit)
    lasting.campaigns[k].committable = max(lasting.campaigns[k].committable, commit)
    LeaderCommits(step: step).noteMayHaveCommitted(commit, in: term)
  }
}
