/// A follower acknowledges what a request has verified, and only if it holds the entry before that request.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, receiver implementation 2).
final class Acknowledgements: EventReader {
  let current: CurrentEvent
  private let recorder: Recorder
  private let knownCommits: KnownCommits
  private let membershipInUse: MembershipInUse
  private let peers: Peers
  private let possibleEntries: PossibleEntries
  private let promisedEntries: PromisedEntries
  private let promising: Promising
  @ReadOnly private var implied: TrackedState
  @ReadOnly private var answered: [OpenRequest]
  @ReadOnly private var recording: ServerRecording
  @ReadOnly @Indirect private var commitBounds: CommitBounds
  @ReadOnly private var handling: Handling
  @ReadOnly private var commitState: CommitState
  @Writable private var promises: Promises
  @Writable @Indirect private var offered: OfferedEntries
  @Writable @Indirect private var following: Following
  @Writable private var logHistory: LogHistory
  @Writable @Indirect private var ownLog: ShownLog
  @Writable @Indirect private var appliedEntries: AppliedEntries
  @Writable private var group: GroupTerms
  @Writable private var otherServers: ReplayedServers

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    knownCommits = wiring.knownCommits
    membershipInUse = wiring.membershipInUse
    peers = wiring.peers
    possibleEntries = wiring.possibleEntries
    promisedEntries = wiring.promisedEntries
    promising = wiring.promising
    _implied = ReadOnly(wiring.state.implied)
    _answered = ReadOnly(wiring.state.answered)
    _recording = ReadOnly(wiring.state.server.recording)
    _commitBounds = ReadOnly(wiring.state.server.commitBounds)
    _handling = ReadOnly(wiring.state.process.handling)
    _commitState = ReadOnly(wiring.state.process.commitState)
    _promises = Writable(wiring.state.server.promises)
    _offered = Writable(wiring.state.server.offered)
    _following = Writable(wiring.state.server.following)
    _logHistory = Writable(wiring.state.server.logHistory)
    _ownLog = Writable(wiring.state.process.ownLog)
    _appliedEntries = Writable(wiring.state.process.appliedEntries)
    _group = Writable(wiring.state.group.record)
    _otherServers = Writable(wiring.state.otherServers)
  }

  /// Compares an acknowledgement with the follower's log at each step.
  func checkAcknowledgedIndex(_ message: Message, hasOwnTerm: Bool) {
    guard message.body.isPositive == true, let index = message.body.reachedIndex,
      let term = message.term.value ?? implied.term
    else { return }
    let isBeyondLog = hasOwnTerm && index > ownLog.last ?? index
    if isBeyondLog { recorder.refuteSent(missOfMatch(index, verified: ownLog.last ?? .zero)) }
    guard !has(.acknowledgesLastIndex) else { return }
    let requests = following.term == term ? following.acceptable : Following.Acceptable()
    if following.term == term, index > .zero { recorder.credit(.acceptNeedsPrevious) }
    let followsCause = hasOwnTerm && dialect.showsMessages && !handling.hasUnknownEffect
    if index <= requests.reach {
      if followsCause, !isBeyondLog { checkStoredAsSent(through: index, in: term) }
      return
    }
    // A stale request may be answered with the commit index.
    let isWrong = followsCause && !(has(.acknowledgesCommitted) && index <= commitState.index ?? index)
    guard let refusal = requests.refusals.last(where: { $0.reach == index }) else {
      if isWrong, knownCommits.acceptable(in: term) != nil {
        recorder.refuteSent(missOfMatch(index, verified: requests.reach))
      }
      return
    }
    let highestCommit = state.commitIndex.value ?? refusal.last.map { max($0, commitBounds.highest) }
    guard isWrong || index > highestCommit ?? index else { return }
    let previous = refusal.previous.value
    let own: ReplayValue? = refusal.ownTerm.map { .position(LogPosition(term: $0, index: previous.index)) }
    if !isBeyondLog {
      recorder.refuteSent(NearMiss(lacking: previous, found: own ?? refusal.last.map { .index($0) }))
    }
    recorder.violate(
      .acknowledgedBehindOther(event.server, index, previous: previous, own: refusal.ownTerm),
      refusal.previous.witness(.askedToAppend(after: previous)), event.witness(.acknowledged(index)))
  }

  private func missOfMatch(_ index: LogIndex, verified: LogIndex) -> NearMiss {
    NearMiss(of: .acknowledgesOnlyVerified, expected: .index(verified), found: .index(index))
  }

  /// An acknowledgement claims that the request's entries are in the log, and promises to keep them.
  private func checkStoredAsSent(through index: LogIndex, in term: Term) {
    if let pending = handling.pending, pending.reach == index, pending.isAcceptable != false {
      if let first = pending.accepted.firstDifference(from: ownLog, after: pending.previous) {
        let stored = ownLog.position(at: first).map(ReplayValue.position)
        logHistory.isWrong = true
        return recorder.refuteSent(
          LogChanges.missOfStored(stored, sent: pending.accepted.position(at: first).map { .position($0) }))
      }
      if ownLog.last == index { ownLog = pending.accepted }
    }
    guard index > promises.held?.index ?? .zero || promises.held?.restart != nil else { return }
    promising.hold(
      Promises.Entry(
        term: term, index: index, entryTerm: ownLog.knownTerm(at: index),
        witness: event.witness(sentStatement)))
  }

  /// Compares an acknowledgement with the requests that it may answer.
  func acknowledge(_ response: AppendEntriesResponse, in term: Term) {
    let match = has(.acknowledgesLastIndex) ? nil : response.matchIndex.value
    guard let latest = answered.last else { return }
    // Some followers acknowledge a heartbeat without a look at their log, so only entries make a promise.
    let acceptsEntries = answered.allSatisfy { $0.term == term && $0.hasEntries }
    promisedEntries.checkTruncation(during: latest, in: term)
    if recording.hasEveryMessage, acceptsEntries { checkPreviousWasOffered(latest) }
    if recording.hasEveryMessage, let match, term == following.term { checkWithinRequests(match, latest) }
    guard acceptsEntries,
      let request = answered.lazy.compactMap(\.append).min(by: { $0.reach ?? .zero < $1.reach ?? .zero }),
      let reach = request.reach, match.mayBeAtLeast(reach)
    else { return }

    let witness = event.witness(sentStatement)
    if answered.count == 1 {
      appliedEntries.accept(latest.line, with: witness)
      membershipInUse.noteReplacedConfiguration(by: latest)
    }
    let promise = Promises.Entry(
      term: term, index: reach, entryTerm: request.entry(at: reach)?.term.value,
      witness: response.matchIndex.isKnown ? witness : event.witness(.acknowledged(reach)))
    promising.hold(promise)
    let isKnown = promises.acknowledged.map {
      $0.restart == nil && ($0.term, $0.index) >= (term, reach)
    }
    if isKnown != true { promises.acknowledged = promise }
  }

  /// A follower cannot have the preceding entry if no message has ever brought it.
  private func checkPreviousWasOffered(_ request: OpenRequest) {
    guard let previous = request.append?.prevLog.value else { return }
    recorder.tested(.acceptNeedsPrevious)
    guard
      answered.allSatisfy({
        !$0.value.isOffered && $0.append?.prevLog.value.map(possibleEntries.mayHold) == false
      })
    else {
      return
    }
    let index = request.append?.reach ?? previous.index
    let found = recorder.finding(sentStatement, NearMiss(lacking: previous), because: [request.line.receipt])
    recorder.recordUnlessAlone(
      found.violating(.acknowledgedBehindOther(event.server, index, previous: previous, own: nil)),
      in: request.term)
    for request in answered { offered.add(request.message) }
  }

  private func checkWithinRequests(_ match: LogIndex, _ request: OpenRequest) {
    recorder.tested()
    let term = following.term
    // What is committed agrees with every leader, and may be older than the trace.
    guard match > max(following.reach, commitBounds.learned), !possibleEntries.mayHaveUnseenRequest(of: term),
      match >= min(commitBounds.firstNewIndex, group[term].lastElectedIndex?.next ?? LogIndex(.max))
    else { return }
    recorder.record(
      recorder.finding(
        sentStatement, missOfMatch(match, verified: following.reach), because: [request.line.receipt]))
    following.reach = match
  }

  /// Notes how much of its log a follower's reply may report, and how far it says that the log matches.
  func noteReply(_ response: AppendEntriesResponse, in term: Term?) {
    let match = response.matchIndex.value
    let isRejection = response.success == .known(false)
    if let term {
      let reach = answered.lazy.compactMap { $0.append?.reach }.max()
      let index = isRejection ? .zero : min(match ?? reach ?? .zero, reach ?? LogIndex(.max))
      var replies = group[event.server, term]
      replies.input = replies.input ?? input
      if index < replies.acknowledged { replies.implied = replies.acknowledged }
      replies.acknowledged = max(replies.acknowledged, index)
      group[event.server, term] = replies
    }
    guard !isRejection else { return }
    if answered.isEmpty { following.matched = max(following.reach, following.matched) }
    for request in answered {
      noteMatch(max(request.append?.reach ?? LogIndex(.max), match ?? .zero), by: request)
    }
  }

  private func noteMatch(_ reach: LogIndex, by request: OpenRequest) {
    guard !request.value.isOffered, let previous = request.append?.prevLog.value, previous.index == reach,
      !possibleEntries.mayHold(previous)
    else {
      if !recorder.findings.suspects.isEmpty,
        recorder.findings.suspects[.acceptNeedsPrevious]?.server == event.server
      {
        recorder.findings.suspects[.acceptNeedsPrevious] = nil
      }
      following.matched = max(following.matched, reach)
      following.unfounded?.isStanding = false
      return
    }
    let unfounded = UnfoundedMatch(
      group: event.group, previous: previous, request: request.line.receipt,
      response: event.witness(sentStatement),
      matched: max(following.matched, commitBounds.settled), isStanding: answered.count == 1)
    following.unfounded = unfounded
    if unfounded.isStanding, request.append?.leaderCommit.value ?? .zero > unfounded.matched {
      recorder.findings.suspects[.acceptNeedsPrevious] = unfounded.finding(for: reach).refutation
    }
  }

  /// Blames a follower if a commit needs its acknowledgement of an entry that it cannot have.
  func checkMatchesAreFounded(for backing: Backing, _ commit: LogIndex, _ shown: Statement) {
    let claims: [(slot: Int, match: UnfoundedMatch)] = backing.supporters.compactMap { supporter in
      guard let slot = peers.slot(of: supporter.server),
        let match = peers.withFollowing(of: slot, { $0.unfounded })
      else {
        return nil
      }
      let isOfTerm = peers.withFollowing(of: slot, { $0.term }) == backing.term
      return isOfTerm && match.isStanding && match.matched < commit ? (slot, match) : nil
    }
    guard let first = claims.first(where: { $0.match.previous.index >= commit }) else { return }
    let count = QuorumCount(in: backing.configurations, symbols) { voter in
      backing.includes(voter) && !claims.contains { $0.match.response.server == voter }
    }
    guard count != .reached else { return }
    recorder.recordUnlessAlone(
      first.match.finding(for: commit, effect: event.witness(shown)), in: backing.term)
    if first.slot == slot {
      following.unfounded?.isStanding = false
    } else {
      otherServers.lasting[first.slot].following.unfounded?.isStanding = false
    }
  }
}

extension NearMiss {
  /// A follower has accepted a request without holding the entry before it.
  init(lacking previous: LogPosition, found: ReplayValue? = nil) {
    self.init(of: .acceptNeedsPrevious, expected: .position(previous), found: found)
  }
}
