/// A follower acknowledges what a request has verified, and only if it holds the entry before that request.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, receiver implementation 2).
struct Acknowledgements: StepReader {
  let step: ReplayedStep
  private var peers: Peers { Peers(step: step) }
  private var possibleEntries: PossibleEntries { PossibleEntries(step: step) }

  /// Compares an acknowledgement with the follower's log at each step.
  func checkAcknowledgedIndex(_ message: Message, hasOwnTerm: Bool) {
    guard message.body.isPositive == true, let index = message.body.reachedIndex,
      let term = message.term.value ?? implied.term
    else { return }
    let isBeyondLog = hasOwnTerm && index > process.ownLog.last ?? index
    if isBeyondLog { recorder.refuteSent(missOfMatch(index, verified: process.ownLog.last ?? .zero)) }
    guard !has(.acknowledgesLastIndex) else { return }
    let requests = lasting.following.term == term ? lasting.following.acceptable : Following.Acceptable()
    if lasting.following.term == term, index > .zero { recorder.credit(.acceptNeedsPrevious) }
    let followsCause = hasOwnTerm && dialect.showsMessages && !process.handling.hasUnknownEffect
    if index <= requests.reach {
      if followsCause, !isBeyondLog { checkStoredAsSent(through: index, in: term) }
      return
    }
    // A stale request may be answered with the commit index.
    let isWrong =
      followsCause && !(has(.acknowledgesCommitted) && index <= process.commitState.index ?? index)
    guard let refusal = requests.refusals.last(where: { $0.reach == index }) else {
      if isWrong, KnownCommits(step: step).acceptable(in: term) != nil {
        recorder.refuteSent(missOfMatch(index, verified: requests.reach))
      }
      return
    }
    let highestCommit = state.commitIndex.value ?? refusal.last.map { max($0, lasting.commitBounds.highest) }
    guard isWrong || index > highestCommit ?? index else { return }
    let previous = refusal.previous.value
    let own: ReplayValue? = refusal.ownTerm.map { .position(LogPosition(term: $0, index: previous.index)) }
    if !isBeyondLog {
      recorder.refuteSent(Values.lacksPrevious(previous, found: own ?? refusal.last.map { .index($0) }))
    }
    recorder.violate(
      .acknowledgedBehindOther(event.server, index, previous: previous, own: refusal.ownTerm),
      by: refusal.previous.witness(.askedToAppend(after: previous)), event.witness(.acknowledged(index)))
  }

  private func missOfMatch(_ index: LogIndex, verified: LogIndex) -> Values {
    Values.breaks(.acknowledgesOnlyVerified, expected: .index(verified), found: .index(index))
  }

  /// An acknowledgement claims that the request's entries are in the log, and promises to keep them.
  private func checkStoredAsSent(through index: LogIndex, in term: Term) {
    if let pending = process.handling.pending, pending.reach == index, pending.isAcceptable != false {
      if let first = pending.accepted.firstDifference(from: process.ownLog, after: pending.previous) {
        let stored = process.ownLog.position(at: first).map(ReplayValue.position)
        lasting.logHistory.isWrong = true
        return recorder.refuteSent(
          LogChanges.missOfStored(stored, sent: pending.accepted.position(at: first).map { .position($0) }))
      }
      if process.ownLog.last == index { process.ownLog = pending.accepted }
    }
    guard index > lasting.promises.held?.index ?? .zero || lasting.promises.held?.restart != nil else {
      return
    }
    Promising(step: step).hold(
      Promises.Entry(
        term: term, index: index, entryTerm: process.ownLog.knownTerm(at: index),
        witness: event.witness(sentStatement)))
  }

  /// Compares an acknowledgement with the requests that it may answer.
  func acknowledge(_ response: AppendEntriesResponse, in term: Term) {
    let match = has(.acknowledgesLastIndex) ? nil : response.matchIndex.value
    guard let latest = answered.last else { return }
    // Some followers acknowledge a heartbeat without a look at their log, so only entries make a promise.
    let acceptsEntries = answered.allSatisfy { $0.term == term && $0.hasEntries }
    PromisedEntries(step: step).checkTruncation(during: latest, in: term)
    if lasting.recording.hasEveryMessage, acceptsEntries { checkPreviousWasOffered(latest) }
    if lasting.recording.hasEveryMessage, let match, term == lasting.following.term {
      checkWithinRequests(match, latest)
    }
    guard acceptsEntries,
      let request = answered.lazy.compactMap(\.append).min(by: { $0.reach ?? .zero < $1.reach ?? .zero }),
      let reach = request.reach, match.mayBeAtLeast(reach)
    else { return }

    let witness = event.witness(sentStatement)
    if answered.count == 1 {
      process.appliedEntries.accept(latest.line, with: witness)
      MembershipInUse(step: step).noteReplacedConfiguration(by: latest)
    }
    let promise = Promises.Entry(
      term: term, index: reach, entryTerm: request.entry(at: reach)?.term.value,
      witness: response.matchIndex.isKnown ? witness : event.witness(.acknowledged(reach)))
    Promising(step: step).hold(promise)
    let isKnown = lasting.promises.acknowledged.map {
      $0.restart == nil && ($0.term, $0.index) >= (term, reach)
    }
    if isKnown != true { lasting.promises.acknowledged = promise }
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
    let found = recorder.finding(
      sentStatement, Values.lacksPrevious(previous), because: [request.line.receipt])
    recorder.recordUnlessAlone(
      found.violating(.acknowledgedBehindOther(event.server, index, previous: previous, own: nil)),
      in: request.term)
    for request in answered { lasting.offered.add(request.message) }
  }

  private func checkWithinRequests(_ match: LogIndex, _ request: OpenRequest) {
    recorder.tested()
    let term = lasting.following.term
    // What is committed agrees with every leader, and may be older than the trace.
    guard match > max(lasting.following.reach, lasting.commitBounds.learned),
      !possibleEntries.mayHaveUnseenRequest(of: term),
      match >= min(lasting.commitBounds.firstNewIndex, group[term].lastElectedIndex?.next ?? LogIndex(.max))
    else { return }
    recorder.record(
      recorder.finding(
        sentStatement, missOfMatch(match, verified: lasting.following.reach), because: [request.line.receipt])
    )
    lasting.following.reach = match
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
    if answered.isEmpty {
      lasting.following.matched = max(lasting.following.reach, lasting.following.matched)
    }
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
      lasting.following.matched = max(lasting.following.matched, reach)
      lasting.following.unfounded?.isStanding = false
      return
    }
    let unfounded = UnfoundedMatch(
      group: event.group, previous: previous, request: request.line.receipt,
      response: event.witness(sentStatement),
      matched: max(lasting.following.matched, lasting.commitBounds.settled), isStanding: answered.count == 1)
    lasting.following.unfounded = unfounded
    if unfounded.isStanding, request.append?.leaderCommit.value ?? .zero > unfounded.matched {
      recorder.findings.suspects[.acceptNeedsPrevious] = unfounded.finding(for: reach).refutation
    }
  }

  /// Blames a follower if a commit needs its acknowledgement of an entry that it cannot have.
  func checkMatchesAreFounded(for backing: Backing, _ commit: LogIndex, _ shown: Statement) {
    let claims: [(slot: Int, match: UnfoundedMatch)] = backing.supporters.compactMap { supporter in
      guard let slot = peers.slot(of: supporter.server),
        let match = peers.server(in: slot).following.unfounded
      else {
        return nil
      }
      let isOfTerm = peers.server(in: slot).following.term == backing.term
      return isOfTerm && match.isStanding && match.matched < commit ? (slot, match) : nil
    }
    guard let first = claims.first(where: { $0.match.previous.index >= commit }) else { return }
    let count = QuorumCount(in: backing.configurations, symbols) { voter in
      backing.includes(voter) && !claims.contains { $0.match.response.server == voter }
    }
    guard count != .reached else { return }
    recorder.recordUnlessAlone(
      first.match.finding(for: commit, effect: event.witness(shown)), in: backing.term)
    peers.server(in: first.slot).following.unfounded?.isStanding = false
  }
}
