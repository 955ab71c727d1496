import SafetyRules
import TraceCore

/// The commit index: it only rises, within the log, and a follower's only as far as its leader's requests allow.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, receiver implementation 5). `LearnedCommit` judges a commit by the bound that the
/// requests give.
extension Step {
  /// The line that first showed the commit index from before the event.
  var commitLine: Witness? {
    guard let line = carried.after.commitIndex, line.position != carried.after.start?.position else {
      return nil
    }
    return line.witness(.commitIs(line.value))
  }

  /// The server's commit index at the event; nil if it may have risen since it was last shown.
  var currentCommit: LogIndex? {
    guard process.isExact else { return nil }
    return state.commitIndex.value ?? (kinds.showsCommits || !isAfter ? process.commitIndex : nil)
  }

  /// The highest index that the server may have committed as leader, and so compacted.
  var ownCommit: LogIndex { max(server.ownCommit, membership.soleCommit) }

  /// Whether the server can know that an index is committed without having committed it itself.
  func mayHaveLearned(_ commit: LogIndex) -> Bool {
    commit <= server.learnedCommit || commit < server.firstNewIndex
  }

  /// Tests what two lines of one process, or one line, show in any trace; a restart may reset the commit index.
  func checkShownCommit() {
    guard let commit = event.shownCommit else { return }
    server.highestCommit = max(server.highestCommit, commit)
    if let shown = state.commitIndex.value ?? event.commitInShownTerm, let last = state.lastHeldIndex {
      checkCommit(shown, isWithinLogEndingAt: last)
    }
    guard !event.isStart, let earlier = carried.after.commitIndex else { return }
    credit(.commitDoesNotFall)
    guard commit < earlier.value else { return }
    violate(
      .commitFell(event.server, from: earlier.value, to: commit), earlier.commitWitness,
      event.witness(ofCommit: commit))
    let miss = missOfFall(from: earlier.value, to: commit)
    if process.isExact { return refuteCommit(commit, miss) }
    let request = process.inputs.request { $0.leaderCommit.value == commit || $0.reach == commit }
    if server.hasEveryMessage {
      record(
        finding(.commitIs(commit), miss, because: [earlier.witness(.commitIs(earlier.value))]).triggered(
          by: request))
    }
  }

  /// Blames the line that raises the commit index or shortens the log, and no later one that only shows both.
  private func checkCommit(_ commit: LogIndex, isWithinLogEndingAt last: LogIndex) {
    credit(.commitWithinLog)
    let wasReported = process.commitBeyondLog == commit
    process.commitBeyondLog = commit > last ? commit : nil
    guard commit > last, !wasReported else { return }
    let earlier = event.isStart ? nil : carried.after.commitIndex
    let rises = !event.isStart && commit > earlier?.value ?? .zero
    let origin = earlier.flatMap { $0.value == commit ? $0.witness(.commitIs(commit)) : nil }
    let line = rises ? event.witness(ofCommit: commit) : origin ?? event.witness(.commitIs(commit))
    violate(
      .commitBeyondLog(event.server, commitIndex: commit, lastLogIndex: last), line, event.logEndWitness)
  }

  func missOfFall(from earlier: LogIndex, to commit: LogIndex) -> NearMiss {
    NearMiss(of: .commitDoesNotFall, expected: .index(earlier), found: .index(commit))
  }

  private func refuteCommit(_ commit: LogIndex, _ miss: NearMiss) {
    let end =
      miss.rule.entry == .commitWithinLog && !state.lastLogIndex.isKnown ? carried.log.last?.proof.last : nil
    let isCause = implied.role != .leader || process.cause?.value.body.type == .appendEntriesResponse
    refute(
      .commitIs(commit), miss, because: process.lines.role, commitLine, isCause ? causeWitness : nil, end)
  }

  /// - Parameter isAdvance: whether the event is the commit itself, and not only a state that shows it.
  func settleCommit(_ shown: LogIndex?, isAdvance: Bool) {
    if process.commitIndex == nil, prior.role != implied.role { process.commitMayBeOld = true }
    guard let shown else {
      if !isContinued { process.commitIndex = nil }
      return
    }
    tested()
    if shown > process.commitFloor { checkRise(to: shown, isAdvance: isAdvance) }
    process.commitIndex = shown
    process.commitFloor = shown
    process.commitTerm = implied.term
    process.commitMayBeOld = false
  }

  private func checkRise(to commit: LogIndex, isAdvance: Bool) {
    // An earlier snapshot explains the rise, or a faulty heartbeat for which the leader was blamed.
    if commit <= process.lateSnapshotIndex || commit <= process.misreportedCommit && implied.role != .leader {
      return
    }
    let ledTerm = isAdvance ? termOfOwnCommit(commit) : nil
    // Without commit events, the rise may have happened in the previous term or role.
    let keepsRole = kinds.showsCommits || prior.term == implied.term && prior.role == implied.role
    let hasRisen = ledTerm != nil || keepsRole && (process.commitIndex != nil || process.commitFloor > .zero)
    let written = isAdvance && isAfter && !state.lastLogIndex.isKnown ? carried.writtenEnd : nil
    let last = (hasRisen ? process.log.last : nil) ?? written
    if let last, commit > last {
      refuteCommit(commit, NearMiss(of: .commitWithinLog, expected: .index(last), found: .index(commit)))
    }
    let risesHere = hasRisen && !process.commitMayBeOld
    if let term = ledTerm ?? (risesHere && implied.role == .leader ? implied.term : nil) {
      return checkLeaderCommit(commit, in: term)
    }
    guard let term = implied.term, implied.role != .leader else { return }
    let isFollower = server.following.term == term || isAdvance && implied.role?.isPassive == true
    let isNewInTerm = (isAdvance || process.commitTerm == term) && commit > server.highestCommit
    if risesHere, implied.role != nil, dialect.showsMessages, let requests = acceptable(in: term) {
      checkFollowerCommit(commit, in: term, requests)
    } else if isFollower, isNewInTerm, term >= server.firstFollowedTerm ?? Term(.max),
      server.following.term > .zero,
      var requests = acceptable(in: term)
    {
      // The commit may rest on any request of the term that fitted the log, or on a snapshot, even in an earlier process.
      requests.reach = max(
        server.following.term == term ? server.following.unrefusedReach : .zero, process.restoredIndex)
      requests.leaderCommit =
        has(.commitsByOwnLog) ? max(server.following.leaderCommit, requests.reach) : LogIndex(.max)
      checkFollowerCommit(commit, in: term, requests)
    }
  }

  /// The term in which the event advances a leader's commit index, rather than reporting one that it had at its election.
  private func termOfOwnCommit(_ commit: LogIndex) -> Term? {
    guard implied.lastRole?.value == .leader, let term = implied.lastTerm?.value else { return nil }
    if event.committedEntry?.term.value ?? process.log.knownTerm(at: commit) == term { return term }
    let earlier = carried.after.commitIndex?.value ?? carried.after.start?.value.lastLog.index.value
    let isNew = earlier.map { commit > max($0, process.restoredIndex) } ?? false
    let isInOffice = carried.after.office?.isHeld == true && !state.currentTerm.isKnown
    let isLeading = carried.after.role == .leader && (event.termAfter == term || isInOffice)
    return isNew && isLeading ? term : nil
  }

  private func checkFollowerCommit(_ commit: LogIndex, in term: Term, _ requests: Following.Acceptable) {
    tested(.followerCommitBound)
    let bound = LearnedCommit.bound(
      leaderCommit: requests.leaderCommit, verified: requests.reach)
    let isByOwnLog = has(.commitsByOwnLog) && commit <= requests.leaderCommit
    let support = LearnedCommit.judge(commit, within: max(bound, requests.heartbeatCommit))
    guard support == .contradicted, !isByOwnLog else { return }
    server.settledCommit = max(server.settledCommit, commit)
    server.checkedCommit = max(server.checkedCommit, commit)
    if commit <= process.log.last ?? commit {
      refuteCommit(commit, missOfBound(bound, commit, isAnnounced: bound > .zero))
    }
    guard commit > requests.reach else { return }
    let farthest = server.following.farthest.flatMap {
      $0.value == requests.reach ? $0.witness(.verified($0.value)) : nil
    }
    violate(
      .committedBeyondVerified(event.server, commit, term, verified: requests.reach), farthest,
      event.witness(ofCommit: commit))
  }

  /// - Parameter isAnnounced: whether the leader has reported a commit.
  func missOfBound(_ bound: LogIndex, _ commit: LogIndex, isAnnounced: Bool) -> NearMiss {
    NearMiss(
      of: isAnnounced ? .followerCommitBound : .commitNeedsCause, expected: .index(bound),
      found: .index(commit))
  }

  /// The highest index that the server may have committed as a follower, by the requests that it has not rejected.
  var answeredCommitBound: LogIndex {
    var matched = server.following.matched
    for request in process.requests.open {
      matched = max(matched, request.append.map { $0.reach ?? LogIndex(.max) } ?? .zero)
    }
    let bound = LearnedCommit.bound(
      leaderCommit: server.following.leaderCommit, verified: matched)
    return max(server.settledCommit, bound)
  }

  /// A commit index in a state was learned from a request that matched the log, or has a quorum.
  func checkCause(ofCommit commit: LogIndex, _ term: Term) {
    guard commit > carried.after.commitIndex?.value ?? .zero || commit > server.checkedCommit else { return }
    if commit <= server.learnedCommit { return checkMatched(commit, term) }
    if let k = server.knownCampaign(term), server.campaigns[k].leads != nil {
      checkCommitSoFar(commit, k, .commitIs(commit))
    } else if commit > server.checkedCommit, !mayHaveLearned(commit) {
      tested()
      let found = finding(.commitIs(commit), missOfBound(server.learnedCommit, commit, isAnnounced: false))
      if LearnedCommit.judge(commit, within: max(server.learnedCommit, ownCommit)) == .contradicted {
        recordUnlessAlone(found.provided(.neverCommitted(commit, through: term)), in: term)
      }
    }
    if !mayHaveLearned(commit) { server.checkedCommit = max(server.checkedCommit, commit) }
  }

  /// Tests the line of a commit that shows no state.
  func checkCommitOfUnknownTerm() {
    guard case .committed(let commit) = event.kind, let k = leadership, server.campaigns[k].leads != nil
    else { return }
    checkCommitSoFar(commit.index, k, .commitIs(commit.index))
  }

  private func checkMatched(_ commit: LogIndex, _ term: Term) {
    // With an entry of the leader's term, the whole log matches the leader's.
    guard state.lastLogTerm.value.isKnownBelow(term), commit <= state.lastLogIndex.value ?? .zero,
      commit > max(carried.after.commitIndex?.value ?? .zero, ownCommit), term == server.following.term,
      commit >= server.firstNewIndex
    else { return }
    tested(.followerCommitBound)
    let bound = answeredCommitBound
    guard LearnedCommit.judge(commit, within: bound) == .contradicted else { return }
    server.settledCommit = commit
    if let unfounded = server.following.unfounded, unfounded.previous.index >= commit {
      return recordUnlessAlone(
        unfounded.finding(for: commit, effect: event.witness(.commitIs(commit))), in: term)
    }
    let found = finding(.commitIs(commit), missOfBound(bound, commit, isAnnounced: true))
      .triggered(by: process.inputs.request { $0.leaderCommit.value.mayBeAtLeast(commit) })
    recordUnlessAlone(
      found.violating(.committedBeyondVerified(event.server, commit, term, verified: bound)), in: term)
  }
}
