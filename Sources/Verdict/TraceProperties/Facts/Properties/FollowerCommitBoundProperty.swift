import TraceCore

extension PropertyKind {
  public static let followerCommitBound = PropertyKind(
    invariant: "FollowerCommitBound", checkedBy: FollowerCommitBoundProperty.self,
    why: """
      After the last entry that the leader has verified, a follower's log may hold uncommitted entries from an earlier leader. \
      A follower that adopts the leader's commit index without this bound applies those entries.
      """,
    needs: ["a follower's requests and commits, in a trace of every step"])
}

/// A follower commits no further than what the leader of the term has verified of its log.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, rule 5: commitIndex = min(leaderCommit, index of last new entry)).
///
/// Checked only in a complete trace that shows the beginning of the term, because earlier requests may have verified more. A
/// commit index in a server's state may predate the term, so it is checked only if it exceeds one shown in the same term.
struct FollowerCommitBoundProperty: FactProperty {
  private struct Follower {
    var term: Term?
    /// How far the requests that may belong to the term have verified the log.
    var verified = Verified()
    /// How far the requests since the server last showed its term reach; any of them may have begun a new term.
    var recent = Verified()
    /// False while requests of the term may have come before the trace.
    var isTermShownFromBeginning = false
    /// Whether a request of the term shows that another server leads it.
    var isLed = false
    /// The highest commit index of all incarnations, because a restart may forget and relearn it.
    var commit = LogIndex.zero
    /// Whether a line of the term has shown the commit index.
    var isCommitShownInTerm = false
  }

  /// How far requests reach, accepted or not.
  private struct Verified {
    /// The last index that they cover; nil if a request does not show its own.
    var reach: LogIndex? = .zero
    var witness: Witness?

    mutating func extend(to index: LogIndex?, by event: TraceEvent) {
      guard let index, let known = reach else {
        reach = nil
        return
      }
      guard index > known else { return }
      reach = index
      witness = event.witness(.verified(index))
    }
  }

  private var followers = SlotArray<Follower>(Follower())
  private var violations = MessageViolations()

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    guard context.dialect.isComplete else { return }
    if event.isStart { restart(event, context) }
    if let term = event.observation.currentTerm.value {
      enter(term, context)
      followers[context.slot].recent = Verified()
    }
    noteRequest(event, context)
    if case .snapshotInstalled(let snapshot) = event.kind {
      extend(to: snapshot.lastIncludedIndex, event, context)
    }
    guard let commit = event.shownCommit else { return }
    let isNewInTerm = isAdvance(event) || followers[context.slot].isCommitShownInTerm
    followers[context.slot].isCommitShownInTerm = true
    guard commit > followers[context.slot].commit else { return }
    if isNewInTerm { evaluate(commit, event, context) }
    followers[context.slot].commit = commit
  }

  /// Whether the event is the commit index advancing, and not only a state that shows it.
  private func isAdvance(_ event: TraceEvent) -> Bool {
    if case .committed = event.kind { return true }
    return false
  }

  /// A crash may revert the term, and requests of the older term may predate the trace.
  private mutating func restart(_ event: TraceEvent, _ context: EventContext) {
    let recovered = event.observation.currentTerm.value
    if let recovered, let known = followers[context.slot].term, recovered >= known { return }
    followers[context.slot] = Follower(commit: followers[context.slot].commit)
  }

  private mutating func enter(_ term: Term, _ context: EventContext) {
    guard let known = followers[context.slot].term else {
      followers[context.slot].term = term
      return
    }
    guard term > known else { return }
    followers[context.slot].term = term
    followers[context.slot].verified = followers[context.slot].recent
    followers[context.slot].isTermShownFromBeginning = true
    followers[context.slot].isLed = false
    followers[context.slot].isCommitShownInTerm = false
  }

  private mutating func noteRequest(_ event: TraceEvent, _ context: EventContext) {
    guard case .messageReceived(let message) = event.kind else { return }
    let reach: LogIndex?
    switch message.body {
    case .appendEntriesRequest(let request): reach = Self.bound(request, context)
    case .installSnapshotRequest(let request): reach = request.snapshot.lastIncludedIndex
    case .requestVoteRequest, .requestVoteResponse, .preVoteRequest, .preVoteResponse, .appendEntriesResponse,
      .installSnapshotResponse, .timeoutNow, .readIndexRequest, .readIndexResponse:
      return
    }
    violations.noteMessage(in: event.group)
    if let term = message.term.value {
      enter(term, context)
      if term == followers[context.slot].term, message.source != event.server {
        followers[context.slot].isLed = true
      }
    }
    extend(to: reach, event, context)
  }

  /// How far a request lets a follower commit: to its last entry, or with `commitsByOwnLog` also to leaderCommit.
  private static func bound(_ request: AppendEntriesRequest, _ context: EventContext) -> LogIndex? {
    guard context.dialect.divergences.contains(.commitsByOwnLog) else { return request.reach }
    guard let reach = request.reach, let commit = request.leaderCommit.value else { return nil }
    return max(reach, commit)
  }

  private mutating func extend(to index: LogIndex?, _ event: TraceEvent, _ context: EventContext) {
    followers[context.slot].verified.extend(to: index, by: event)
    // A request may begin a term that is later than the one that its line shows.
    if event.termAfter == nil || event.message?.term == .unknown {
      followers[context.slot].recent.extend(to: index, by: event)
    }
  }

  /// Whether the server cannot have made this commit as a leader.
  ///
  /// That holds if it is a follower now, or another server leads its term. A commit index in its state may have been reached in
  /// any role since its term was last shown.
  private func isFollowersCommit(_ event: TraceEvent, _ follower: Follower) -> Bool {
    if follower.isLed, event.observation.currentTerm == Observed(follower.term) { return true }
    guard isAdvance(event) else { return false }
    return event.shownRole == .follower || event.shownRole == .learner
  }

  private mutating func evaluate(_ commit: LogIndex, _ event: TraceEvent, _ context: EventContext) {
    let follower = followers[context.slot]
    guard isFollowersCommit(event, follower), follower.isTermShownFromBeginning, let term = follower.term,
      let reach = follower.verified.reach
    else { return }
    violations.tested(in: event.group)
    guard commit > reach else { return }
    let proof = event.witness(ofCommit: commit)
    violations.hold(
      Violation(
        property: .followerCommitBound, group: event.group,
        clash: .committedBeyondVerified(event.server, commit, term, verified: reach),
        witnesses: [follower.verified.witness, proof].compactMap { $0 }, firstUnexplained: event.position))
  }

  mutating func finish(_ names: ServerNames, _ findings: inout Findings) {
    violations.publish(&findings, names.quorums)
  }
}
