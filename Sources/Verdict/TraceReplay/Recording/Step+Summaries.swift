import TraceCore

/// Resumes the replay of a server at a summary, which stands for the steps that `minimize` has removed.
///
/// Unlike a gap, a summary keeps the votes and acknowledgements that were counted, because an excerpt has those of each decision
/// that it shows.
extension Step {
  func resume(after removed: RemovedSteps) {
    let findings = shared.findings
    forgetProcess(after: removed)
    allowForRemovedRequests()
    allowForRemovedReplies()
    _ = run()
    shared.findings = findings
  }

  private func forgetProcess(after removed: RemovedSteps) {
    let earlier = process
    process = .blank
    implied.forget()
    server.promises.disk.forgetProcess()
    guard removed == .steps else { return server.promises.forgetEntries() }
    process.requests = earlier.requests
    process.reads = earlier.reads
    process.changes = earlier.changes
    process.receivedSnapshots = earlier.receivedSnapshots
  }

  /// The removed requests may have brought whatever the summary shows, or leaves open.
  private func allowForRemovedRequests() {
    let term = state.currentTerm.value
    let commit = state.commitIndex.value
    // Some servers show term 0 for an entry that they have compacted.
    let lastTerm = state.lastLogTerm.value.flatMap { $0 > .zero ? $0 : nil }
    server.offered.addLog(endingAt: state.lastHeldIndex, term: lastTerm ?? term)
    server.askedTerm = max(server.askedTerm, term ?? Term(.max))
    server.settledCommit = max(server.settledCommit, commit ?? LogIndex(.max))
    server.learn(commit: commit ?? LogIndex(.max), at: event.position)
    server.promises.counted = nil
    if server.promises.held?.term != term { server.promises.held = nil }
    if server.promises.acknowledged?.term != term { server.promises.acknowledged = nil }
    process.restore(through: state.snapshotIndex.value ?? .zero)
  }

  /// The removed replies may have won the election and the commits that the summary shows.
  private func allowForRemovedReplies() {
    guard state.role == .known(.leader), let term = state.currentTerm.value, let k = server.campaign(term)
    else { return }
    if server.campaigns[k].leads == nil { server.campaigns[k].isWhole = false }
    guard let commit = state.commitIndex.value else { return }
    server.campaigns[k].checkedCommit = max(server.campaigns[k].checkedCommit, commit)
    server.campaigns[k].committable = max(server.campaigns[k].committable, commit)
    noteMayHaveCommitted(commit, in: term)
  }
}
