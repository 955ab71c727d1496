/// What the input lacks, so that a promise that every step has its line decides nothing about it.
package enum UnusedPromise: Sendable {
  case unreadRoles
  case unreadCommits
  /// Some lines about steps were not understood, so a step without an event may have its line.
  case unreadSteps
  /// Commits were read, but not what the other servers' logs held.
  case uncountedCommits
  /// A printed list of servers may not be the voters.
  case guessedVoters
}

/// Notes whether the lines show the roles and commits to which such a promise would apply.
struct PromiseWatch {
  private var hasPromisedLines = false
  private var mayHaveUnreadFields = false
  private var showsRoles = false
  private var showsEntries = false
  private var showsCommitIndex = false
  private var hasCommitted = false

  mutating func consider(_ event: TraceEvent, dialect: SourceDialect, _ recording: Recording) {
    guard dialect.coverage != .unknown, !dialect.needs.denies(.regularLines) else { return }
    // With a guess, `--complete` and `--voters` ask for the same count of copies.
    let asksForCount = dialect.isGuess && recording.voters != nil
    guard recording.grants(.everyStep) || asksForCount else { return }
    switch event.kind {
    case .clientCalled, .clientReturned, .reported: return
    case .entriesAppended: showsEntries = true
    case .committed(let commit): note(commit: commit.index)
    default: break
    }
    hasPromisedLines = true
    if !dialect.needs.grants(.everyField) { mayHaveUnreadFields = true }
    if event.shownRole != nil { showsRoles = true }
    if event.observation.lastLogIndex.value.isKnownAbove(.zero) { showsEntries = true }
    if let index = event.observation.commitIndex.value { note(commit: index) }
    if let index = event.message?.body.commit { note(commit: index) }
  }

  /// Nil if nothing was promised, or if the promise was used.
  func shortcoming(of report: CheckReport, _ symbols: TraceSymbols) -> UnusedPromise? {
    guard hasPromisedLines, !report.recording.grants(.wholeStates) else { return nil }
    let countsCopies = report.properties.contains { $0.kind == .commitQuorum && $0.status == .held }
    let comparesCommits = report.comparesCommits || countsCopies || report.servers.count < 2
    let uncounted: UnusedPromise? = hasCommitted && !comparesCommits ? .uncountedCommits : nil
    guard report.recording.grants(.everyStep) else { return uncounted }
    if !showsRoles, !report.showsLeader { return .unreadRoles }
    // A native trace without entries has nothing to commit, but a print may have fields that were not understood.
    if !showsCommitIndex, showsEntries || mayHaveUnreadFields { return .unreadCommits }
    if report.recording.hasUnreadSteps { return .unreadSteps }
    return report.recording.denies(.configurations) ? .guessedVoters : uncounted
  }

  private mutating func note(commit index: LogIndex) {
    showsCommitIndex = true
    if index > .zero { hasCommitted = true }
  }
}
