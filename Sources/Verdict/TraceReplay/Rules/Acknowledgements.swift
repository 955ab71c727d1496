import TraceCore

/// A heartbeat that a follower accepted although no message had brought it the previous entry.
///
/// Some followers acknowledge a heartbeat unchecked and take nothing from it, so this alone proves nothing.
struct UnfoundedMatch {
  var group: GroupID
  var previous: LogPosition
  var request: Witness
  var response: Witness
  /// The index up to which other requests had matched.
  var matched: LogIndex
  /// Whether the response can answer no other request, and no later request has brought the entry.
  var isStanding: Bool

  /// The acceptance as the wrong step, with a line that shows its effect on an index.
  func finding(for index: LogIndex, effect: Witness? = nil) -> Finding {
    let refutation = Refutation(
      group: group, server: response.server, position: response.position, shown: response.statement,
      nearMisses: [NearMiss(lacking: previous)], causes: [request, effect].compactMap(\.self))
    return Finding(refutation: refutation).violating(
      .acknowledgedBehindOther(response.server, index, previous: previous, own: nil))
  }
}

extension NearMiss {
  /// A follower has accepted a request without holding the entry before it.
  init(lacking previous: LogPosition, found: ReplayValue? = nil) {
    self.init(of: .acceptNeedsPrevious, expected: .position(previous), found: found)
  }
}

/// A follower acknowledges what a request has verified, and only if it holds the entry before that request.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC, receiver implementation 2).
extension Step {
  /// Compares an acknowledgement with the follower's log at each step.
  func checkAcknowledgedIndex(_ message: Message, hasOwnTerm: Bool) {
    guard message.body.isPositive == true, let index = message.body.reachedIndex,
      let term = message.term.value ?? implied.term
    else { return }
    let isBeyondLog = hasOwnTerm && index > process.log.last ?? index
    if isBeyondLog { refuteSent(missOfMatch(index, verified: process.log.last ?? .zero)) }
    guard !has(.acknowledgesLastIndex) else { return }
    let requests = server.following.term == term ? server.following.acceptable : Following.Acceptable()
    if server.following.term == term, index > .zero { credit(.acceptNeedsPrevious) }
    let followsCause = hasOwnTerm && dialect.showsMessages && !process.hasUnknownEffect
    if index <= requests.reach {
      if followsCause, !isBeyondLog { checkStoredAsSent(through: index, in: term) }
      return
    }
    // A stale request may be answered with the commit index.
    let isWrong = followsCause && !(has(.acknowledgesCommitted) && index <= process.commitIndex ?? index)
    guard let refusal = requests.refusals.last(where: { $0.reach == index }) else {
      if isWrong, acceptable(in: term) != nil { refuteSent(missOfMatch(index, verified: requests.reach)) }
      return
    }
    let highestCommit = state.commitIndex.value ?? refusal.last.map { max($0, server.highestCommit) }
    guard isWrong || index > highestCommit ?? index else { return }
    let previous = refusal.previous.value
    let own: ReplayValue? = refusal.ownTerm.map { .position(LogPosition(term: $0, index: previous.index)) }
    if !isBeyondLog { refuteSent(NearMiss(lacking: previous, found: own ?? refusal.last.map { .index($0) })) }
    violate(
      .acknowledgedBehindOther(event.server, index, previous: previous, own: refusal.ownTerm),
      refusal.previous.witness(.askedToAppend(after: previous)), event.witness(.acknowledged(index)))
  }

  private func missOfMatch(_ index: LogIndex, verified: LogIndex) -> NearMiss {
    NearMiss(of: .acknowledgesOnlyVerified, expected: .index(verified), found: .index(index))
  }

  /// An acknowledgement claims that the request's entries are in the log, and promises to keep them.
  private func checkStoredAsSent(through index: LogIndex, in term: Term) {
    if let pending = process.pending, pending.reach == index, pending.isAcceptable != false {
      if let first = pending.accepted.firstDifference(from: process.log, after: pending.previous) {
        let stored = process.log.position(at: first).map(ReplayValue.position)
        server.hasWrongLog = true
        return refuteSent(
          missOfStored(stored, sent: pending.accepted.position(at: first).map { .position($0) }))
      }
      if process.log.last == index { process.log = pending.accepted }
    }
    guard index > server.promises.held?.index ?? .zero || server.promises.held?.restart != nil else { return }
    hold(
      Promises.Entry(
        term: term, index: index, entryTerm: process.log.knownTerm(at: index),
        witness: event.witness(sentStatement)))
  }

  /// Compares an acknowledgement with the requests that it may answer.
  func acknowledge(_ response: AppendEntriesResponse, in term: Term) {
    let match = has(.acknowledgesLastIndex) ? nil : response.matchIndex.value
    guard let latest = answered.last else { return }
    // Some followers acknowledge a heartbeat without a look at their log, so only entries make a promise.
    let acceptsEntries = answered.allSatisfy { $0.term == term && $0.hasEntries }
    checkTruncation(during: latest, in: term)
    if server.hasEveryMessage, acceptsEntries { checkPreviousWasOffered(latest) }
    if server.hasEveryMessage, let match, term == server.following.term { checkWithinRequests(match, latest) }
    guard acceptsEntries,
      let request = answered.lazy.compactMap(\.append).min(by: { $0.reach ?? .zero < $1.reach ?? .zero }),
      let reach = request.reach, match.mayBeAtLeast(reach)
    else { return }

    let witness = event.witness(sentStatement)
    if answered.count == 1 {
      process.applied.accept(latest.line, with: witness)
      noteReplacedConfiguration(by: latest)
    }
    let promise = Promises.Entry(
      term: term, index: reach, entryTerm: request.entry(at: reach)?.term.value,
      witness: response.matchIndex.isKnown ? witness : event.witness(.acknowledged(reach)))
    hold(promise)
    let isKnown = server.promises.acknowledged.map {
      $0.restart == nil && ($0.term, $0.index) >= (term, reach)
    }
    if isKnown != true { server.promises.acknowledged = promise }
  }

  /// A follower cannot have the preceding entry if no message has ever brought it.
  private func checkPreviousWasOffered(_ request: OpenRequest) {
    guard let previous = request.append?.prevLog.value else { return }
    tested(.acceptNeedsPrevious)
    guard answered.allSatisfy({ !$0.value.isOffered && $0.append?.prevLog.value.map(mayHold) == false })
    else {
      return
    }
    let index = request.append?.reach ?? previous.index
    let found = finding(sentStatement, NearMiss(lacking: previous), because: [request.line.receipt])
    recordUnlessAlone(
      found.violating(.acknowledgedBehindOther(event.server, index, previous: previous, own: nil)),
      in: request.term)
    for request in answered { server.offered.add(request.message) }
  }

  private func checkWithinRequests(_ match: LogIndex, _ request: OpenRequest) {
    tested()
    let term = server.following.term
    // What is committed agrees with every leader, and may be older than the trace.
    guard match > max(server.following.reach, server.learnedCommit), !mayHaveUnseenRequest(of: term),
      match >= min(server.firstNewIndex, group[term].lastElectedIndex?.next ?? LogIndex(.max))
    else { return }
    record(
      finding(
        sentStatement, missOfMatch(match, verified: server.following.reach), because: [request.line.receipt]))
    server.following.reach = match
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
    if answered.isEmpty { server.following.matched = max(server.following.reach, server.following.matched) }
    for request in answered {
      noteMatch(max(request.append?.reach ?? LogIndex(.max), match ?? .zero), by: request)
    }
  }

  private func noteMatch(_ reach: LogIndex, by request: OpenRequest) {
    guard !request.value.isOffered, let previous = request.append?.prevLog.value, previous.index == reach,
      !mayHold(previous)
    else {
      if !shared.findings.suspects.isEmpty,
        shared.findings.suspects[.acceptNeedsPrevious]?.server == event.server
      {
        shared.findings.suspects[.acceptNeedsPrevious] = nil
      }
      server.following.matched = max(server.following.matched, reach)
      server.following.unfounded?.isStanding = false
      return
    }
    let unfounded = UnfoundedMatch(
      group: event.group, previous: previous, request: request.line.receipt,
      response: event.witness(sentStatement),
      matched: max(server.following.matched, server.settledCommit), isStanding: answered.count == 1)
    server.following.unfounded = unfounded
    if unfounded.isStanding, request.append?.leaderCommit.value ?? .zero > unfounded.matched {
      shared.findings.suspects[.acceptNeedsPrevious] = unfounded.finding(for: reach).refutation
    }
  }

  /// Blames a follower if a commit needs its acknowledgement of an entry that it cannot have.
  func checkMatchesAreFounded(for backing: Backing, _ commit: LogIndex, _ shown: Statement) {
    let claims: [(slot: Int, match: UnfoundedMatch)] = backing.supporters.compactMap { supporter in
      guard let slot = slot(of: supporter.server), let match = withServer(slot, { $0.following.unfounded })
      else {
        return nil
      }
      let isOfTerm = withServer(slot, { $0.following.term }) == backing.term
      return isOfTerm && match.isStanding && match.matched < commit ? (slot, match) : nil
    }
    guard let first = claims.first(where: { $0.match.previous.index >= commit }) else { return }
    let count = QuorumCount(in: backing.configurations, symbols) { voter in
      backing.includes(voter) && !claims.contains { $0.match.response.server == voter }
    }
    guard count != .reached else { return }
    recordUnlessAlone(first.match.finding(for: commit, effect: event.witness(shown)), in: backing.term)
    withServer(first.slot) { $0.following.unfounded?.isStanding = false }
  }
}
