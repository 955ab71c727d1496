import SafetyRules

/// The commit index: it only rises, within the log, and a follower's only as far as its leader's requests allow.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, receiver implementation 5). `LearnedCommit` judges a commit by the bound that the
/// requests give, and `LeaderCommits` judges a leader's. A restart may reset the commit index, so only lines of one process are compared.
/// `settleCommit` needs a line for each step; the `check` methods also work on traces that omit some. `FollowerCommitBoundTests` tests it.
struct CommitIndex: StepReader {
  let step: ReplayedStep
  private var knownCommits: KnownCommits { KnownCommits(step: step) }
  private var leaderCommits: LeaderCommits { LeaderCommits(step: step) }

  // MARK: - In any trace

  /// Tests what two lines of one process, or one line, show in any trace; a restart may reset the commit index.
  func checkShownCommit() {
    guard let commit = event.shownCommit else { return }
    lasting.commitBounds.highest = max(lasting.commitBounds.highest, commit)
    if let shown = state.commitIndex.value ?? event.commitInShownTerm, let last = state.lastHeldIndex {
      checkCommit(shown, isWithinLogEndingAt: last)
    }
    guard !event.isStart, let earlier = carried.after.commitIndex else { return }
    recorder.credit(.commitDoesNotFall)
    guard commit < earlier.value, !isState else { return }
    recorder.violate(
      .lowersCommit(from: earlier.value, to: commit), in: carried.after.term ?? .zero,
      by: earlier.commitWitness,
      event.witness(ofCommit: commit))
    let miss = Self.missOfFall(from: earlier.value, to: commit)
    if followsEachStep { return refuteCommit(commit, miss) }
    guard lasting.recording.hasEveryMessage else { return }
    let request = process.inputs.request { $0.leaderCommit.value == commit || $0.reach == commit }
    let found = recorder.finding(
      .commitIs(commit), miss, because: [earlier.witness(.commitIs(earlier.value))])
    recorder.record(found.triggered(by: request))
  }

  /// Blames the line that raises the commit index or shortens the log, and no later one that only shows both.
  private func checkCommit(_ commit: LogIndex, isWithinLogEndingAt last: LogIndex) {
    recorder.credit(.commitWithinLog)
    let wasReported = process.commitState.beyondLog == commit
    process.commitState.beyondLog = commit > last ? commit : nil
    guard commit > last, !wasReported else { return }
    let earlier = event.isStart ? nil : carried.after.commitIndex
    let rises = !event.isStart && commit > earlier?.value ?? .zero
    let origin = earlier.flatMap { $0.value == commit ? $0.witness(.commitIs(commit)) : nil }
    let line = rises ? event.witness(ofCommit: commit) : origin ?? event.witness(.commitIs(commit))
    recorder.violate(
      .commitBeyondLog(event.server, commitIndex: commit, lastLogIndex: last), by: line, event.logEndWitness)
  }

  static func missOfFall(from earlier: LogIndex, to commit: LogIndex) -> Values {
    Values.breaks(.commitDoesNotFall, expected: .index(earlier), found: .index(commit))
  }

  private func refuteCommit(_ commit: LogIndex, _ miss: Values) {
    // A line without the end of the log needs the one that showed it.
    let needsEnd = miss.rule == .commitWithinLog && !state.lastLogIndex.isKnown
    let end = needsEnd ? carried.log.last?.proof.last : nil
    // Of a leader's messages, only an acknowledgement can cause a commit.
    let isCause = implied.role != .leader || process.handling.cause?.value.body.type == .appendEntriesResponse
    let receipt = isCause ? process.handling.receipt : nil
    recorder.refute(.commitIs(commit), miss, because: process.lastLines.role, knownCommits.line, receipt, end)
  }

  // MARK: - If every step has a line

  /// Checks the commit index that a line shows, and then stores it.
  ///
  /// - Parameter isAdvance: whether the event is the commit itself, and not only a state that shows it.
  func settleCommit(_ shown: LogIndex?, isAdvance: Bool) {
    if process.commitState.index == nil, prior.role != implied.role { process.commitState.mayBeOld = true }
    guard let shown else {
      if !isContinued { process.commitState.index = nil }
      return
    }
    recorder.tested()
    if shown > process.commitState.floor { checkRise(to: shown, isAdvance: isAdvance) }
    process.commitState.index = shown
    process.commitState.floor = shown
    process.commitState.term = implied.term
    process.commitState.mayBeOld = false
  }

  private func checkRise(to commit: LogIndex, isAdvance: Bool) {
    // An earlier snapshot explains the rise, or a faulty heartbeat for which the leader was blamed.
    if commit <= process.ownSnapshots.lateIndex { return }
    if commit <= process.commitState.misreported, implied.role != .leader { return }

    let ledTerm = isAdvance ? termOfOwnCommit(commit) : nil
    let hasRisen = ledTerm != nil || hasRisenInRole
    if let last = endOfLog(hasRisen: hasRisen, isAdvance: isAdvance), commit > last {
      refuteCommit(commit, Values.breaks(.commitWithinLog, expected: .index(last), found: .index(commit)))
    }
    if let ledTerm { return leaderCommits.checkLeaderCommit(commit, in: ledTerm) }

    guard let term = implied.term else { return }
    let risesHere = hasRisen && !process.commitState.mayBeOld
    if implied.role == .leader {
      if risesHere { leaderCommits.checkLeaderCommit(commit, in: term) }
    } else if risesHere, implied.role != nil, dialect.showsMessages,
      let requests = knownCommits.acceptable(in: term)
    {
      checkFollowerCommit(commit, in: term, requests)
    } else if isLearned(commit, in: term, isAdvance: isAdvance) {
      checkFollowerCommit(commit, byAllRequestsOf: term)
    }
  }

  /// Whether the process had a lower commit index in its present term and role.
  private var hasRisenInRole: Bool {
    // Without commit events, the rise may have happened in the previous term or role.
    let keepsRole = prior.term == implied.term && prior.role == implied.role
    guard keepsRole || kinds.showsCommits else { return false }
    return process.commitState.index != nil || process.commitState.floor > .zero
  }

  /// The end of the log when the commit index rose; nil if it is unknown.
  private func endOfLog(hasRisen: Bool, isAdvance: Bool) -> LogIndex? {
    if hasRisen, let last = process.ownLog.last { return last }
    guard isAdvance, isAfter, !state.lastLogIndex.isKnown else { return nil }
    return carried.writtenEnd
  }

  /// Whether a follower has reached a commit index for the first time, in a term whose requests have lines.
  private func isLearned(_ commit: LogIndex, in term: Term, isAdvance: Bool) -> Bool {
    let commitsAsFollower = isAdvance && implied.role?.isPassive == true
    guard lasting.following.term == term || commitsAsFollower else { return false }
    let risesInTerm = isAdvance || process.commitState.term == term
    guard risesInTerm, commit > lasting.commitBounds.highest else { return false }
    return lasting.following.term > .zero && term >= lasting.recording.firstFollowedTerm ?? Term(.max)
  }

  /// The commit may rest on any request of the term that fitted the log, or on a snapshot, even in an earlier process.
  private func checkFollowerCommit(_ commit: LogIndex, byAllRequestsOf term: Term) {
    guard var requests = knownCommits.acceptable(in: term) else { return }
    let reach = lasting.following.term == term ? lasting.following.unrefusedReach : .zero
    requests.reach = max(reach, process.ownSnapshots.restoredIndex)
    requests.leaderCommit =
      has(.commitsByOwnLog) ? max(lasting.following.leaderCommit, requests.reach) : LogIndex(.max)
    checkFollowerCommit(commit, in: term, requests)
  }

  /// The term in which the event advances a leader's commit index, rather than reporting one that it had at its election.
  private func termOfOwnCommit(_ commit: LogIndex) -> Term? {
    guard implied.lastRole?.value == .leader, let term = implied.lastTerm?.value else { return nil }
    let entryTerm = event.committedEntry?.term.value ?? process.ownLog.knownTerm(at: commit)
    if entryTerm == term { return term }
    let earlier = carried.after.commitIndex?.value ?? carried.after.start?.value.lastLog.index.value
    guard let earlier, commit > max(earlier, process.ownSnapshots.restoredIndex) else { return nil }
    guard carried.after.role == .leader else { return nil }
    let isInOffice = carried.after.office?.isHeld == true && !state.currentTerm.isKnown
    guard event.termAfter == term || isInOffice else { return nil }
    return term
  }

  private func checkFollowerCommit(_ commit: LogIndex, in term: Term, _ requests: Following.Acceptable) {
    recorder.tested(.followerCommitBound)
    let bound = LearnedCommit.bound(leaderCommit: requests.leaderCommit, verified: requests.reach)
    let isByOwnLog = has(.commitsByOwnLog) && commit <= requests.leaderCommit
    let support = LearnedCommit.judge(commit, within: max(bound, requests.heartbeatCommit))
    guard support == .contradicted, !isByOwnLog else { return }
    lasting.commitBounds.settled = max(lasting.commitBounds.settled, commit)
    lasting.commitBounds.checked = max(lasting.commitBounds.checked, commit)
    // A commit beyond the log has its own finding.
    if process.ownLog.last.mayBeAtLeast(commit) {
      refuteCommit(commit, Self.missOfBound(bound, commit, isAnnounced: bound > .zero))
    }
    guard commit > requests.reach else { return }
    let farthest = lasting.following.farthest.flatMap {
      $0.value == requests.reach ? $0.witness(.verified($0.value)) : nil
    }
    recorder.violate(
      .committedBeyondVerified(event.server, commit, term, verified: requests.reach), by: farthest,
      event.witness(ofCommit: commit))
  }

  /// - Parameter isAnnounced: whether the leader has reported a commit.
  static func missOfBound(_ bound: LogIndex, _ commit: LogIndex, isAnnounced: Bool) -> Values {
    Values.breaks(
      isAnnounced ? .followerCommitBound : .commitNeedsCause, expected: .index(bound),
      found: .index(commit))
  }

  // MARK: - If every message has a line

  /// A commit index in a state was learned from a request that matched the log, or has a quorum.
  func checkCause(ofCommit commit: LogIndex, _ term: Term) {
    let rises = commit > carried.after.commitIndex?.value ?? .zero
    guard rises || commit > lasting.commitBounds.checked else { return }
    if commit <= lasting.commitBounds.learned { return checkMatched(commit, term) }
    if let k = lasting.campaigns.find(term), lasting.campaigns[k].leads != nil {
      leaderCommits.checkCommitSoFar(commit, k, .commitIs(commit))
    } else if commit > lasting.commitBounds.checked, !knownCommits.mayHaveLearned(commit) {
      checkUnannounced(commit, term)
    }
    if !knownCommits.mayHaveLearned(commit) {
      lasting.commitBounds.checked = max(lasting.commitBounds.checked, commit)
    }
  }

  /// Tests a commit index that no request has announced; the finding stands only if no leader turns out to have committed it.
  private func checkUnannounced(_ commit: LogIndex, _ term: Term) {
    recorder.tested()
    let bound = max(lasting.commitBounds.learned, knownCommits.asLeader)
    guard LearnedCommit.judge(commit, within: bound) == .contradicted else { return }
    let miss = Self.missOfBound(lasting.commitBounds.learned, commit, isAnnounced: false)
    let found = recorder.finding(.commitIs(commit), miss)
    recorder.recordUnlessAlone(found.provided(.neverCommitted(commit, through: term)), in: term)
  }

  /// Tests the line of a commit that shows no state.
  func checkCommitOfUnknownTerm() {
    guard case .committed(let commit) = event.kind, let k = LedTerms(step: step).leadership,
      lasting.campaigns[k].leads != nil
    else { return }
    leaderCommits.checkCommitSoFar(commit.index, k, .commitIs(commit.index))
  }

  /// Tests an announced commit index against the part of the log that the leader's requests have matched.
  private func checkMatched(_ commit: LogIndex, _ term: Term) {
    // With an entry of the leader's term, the whole log matches the leader's.
    guard state.lastLogTerm.value.isKnownBelow(term), term == lasting.following.term else { return }
    guard commit <= state.lastLogIndex.value ?? .zero else { return }
    let earlier = max(carried.after.commitIndex?.value ?? .zero, knownCommits.asLeader)
    guard commit > earlier, commit >= lasting.commitBounds.firstNewIndex else { return }
    recorder.tested(.followerCommitBound)
    let bound = knownCommits.asFollower
    guard LearnedCommit.judge(commit, within: bound) == .contradicted else { return }
    lasting.commitBounds.settled = commit
    if let unfounded = lasting.following.unfounded, unfounded.previous.index >= commit {
      return recorder.recordUnlessAlone(
        unfounded.finding(for: commit, effect: event.witness(.commitIs(commit))), in: term)
    }
    let found = recorder.finding(.commitIs(commit), Self.missOfBound(bound, commit, isAnnounced: true))
      .triggered(by: process.inputs.request { $0.leaderCommit.value.mayBeAtLeast(commit) })
    recorder.recordUnlessAlone(
      found.violating(.committedBeyondVerified(event.server, commit, term, verified: bound)), in: term)
  }

  /// Notes whether a line has written the commit index in the server's present term and role.
  func followChanges() {
    guard knownCommits.showsOnlyChanges, !event.isReceipt else { return }
    let keepsRole = !event.isRoleChange && state.currentTerm.agrees(with: Observed(carried.after.term))
    if event.name == .committed {
      process.commitState.isWritten = true
    } else if !keepsRole {
      process.commitState.isWritten = false
    }
  }
}
