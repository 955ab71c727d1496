import SafetyRules

/// A leader's log: only a leader creates entries, it only appends, and it sends what it holds.
///
/// Raft §5.3, Figure 2 (Leaders) and Figure 3. `LeadersEntries` judges each change of a leader's log.
struct LeaderLog: StepReader {
  private static let recentRequestMaximum = 4096

  let step: ReplayedStep

  /// The failed requirement if a server that does not lead creates an entry.
  static func missOfNonLeader(_ role: Role?) -> Values {
    Values.breaks(.onlyLeaderAppends, expected: .role(.leader), found: role.map { .role($0) })
  }

  static func missOfRemoval(expected: ReplayValue?, found: ReplayValue?) -> Values {
    Values.breaks(.leaderKeepsLog, expected: expected, found: found)
  }

  static func missOfNewEntry(_ entryTerm: Term?, in term: Term?) -> Values? {
    guard let entryTerm, let term, LeadersEntries.judge(creatingEntryOf: entryTerm, in: term) == .contradicted
    else { return nil }
    return Values.breaks(.entryOfCurrentTerm, expected: .term(term), found: .term(entryTerm))
  }

  /// Compares a leader's state with its previous one, whatever steps lie between them.
  func missSincePreviousState(_ last: LogPosition, _ term: Term) -> Values? {
    guard let previous = process.previousState?.value, previous.currentTerm == .known(term),
      previous.role.value?.isActive == true, let before = previous.lastLog.value
    else { return nil }
    if LeadersEntries.judge(leadersEnd: state.lastHeldIndex ?? before.index, after: before.index)
      == .contradicted
    {
      return Self.missOfRemoval(expected: .position(before), found: .position(last))
    }
    let hasGrown = last.index > before.index && previous.lastHeldIndex == before.index
    return hasGrown && last.term < term ? Self.missOfNewEntry(last.term, in: term) : nil
  }

  /// Compares a request with its sender's state at that step.
  func checkAgainstOwnLog(_ request: AppendEntriesRequest, _ message: Message) {
    if let commit = process.commitState.index, let sent = request.leaderCommit.value, sent > commit {
      return recorder.refuteSent(
        Values.breaks(.leaderCommitIsOwn, expected: .index(commit), found: .index(sent)))
    }
    guard let miss = missOfSentEntries(request) else {
      return Progress(step: step).checkHeartbeat(request, message)
    }
    recorder.refuteSent(miss)
  }

  private func missOfSentEntries(_ request: AppendEntriesRequest) -> Values? {
    guard let previous = request.prevLogIndex.value else { return nil }
    if let miss = missOfSent(LogEntry(index: previous, term: request.prevLogTerm)) { return miss }
    var expected = previous.next
    for entry in request.entries.entries where request.entries.isWhole {
      if entry.index != expected { return missOfSent(.index(entry.index), holding: .index(expected)) }
      if let miss = missOfSent(entry) { return miss }
      expected = expected.next
    }
    guard let reach = request.reach, let last = process.ownLog.last, reach > last else { return nil }
    return missOfSent(.index(reach), holding: .index(last))
  }

  private func missOfSent(_ entry: LogEntry) -> Values? {
    let sent: ReplayValue = entry.position.value.map { .position($0) } ?? .index(entry.index)
    if process.ownLog.contains(entry.term.value, at: entry.index) == false {
      let own =
        process.ownLog.position(at: entry.index)
        ?? process.ownLog.neighbour(contradicting: entry.term.value, at: entry.index)
      return missOfSent(sent, holding: own.map { .position($0) } ?? process.ownLog.last.map { .index($0) })
    }
    guard entry.payload.isKnown, case let own = carried.log.shown[entry.index] else { return nil }
    return own.term == entry.term && !own.payload.agrees(with: entry.payload)
      ? missOfSent(sent, holding: nil) : nil
  }

  private func missOfSent(_ sent: ReplayValue, holding own: ReplayValue?) -> Values {
    Values.breaks(.entriesSentAreOwn, expected: own, found: sent)
  }

  /// Compares a leader's request with its other messages.
  func replicate(_ message: Message, to peer: ServerID, _ k: Int) {
    let term = lasting.campaigns[k].term
    // A server whose state shows that it does not lead is reported for that.
    if implied.term == term, implied.role.isKnownToDiffer(from: .leader), lasting.campaigns[k].leads == nil {
      return
    }
    Elections(step: step).lead(k, sentStatement)
    let request = message.body.append
    noteSent((request.map(\.reach) ?? message.body.commit) ?? LogIndex(.max), to: peer, k)
    // A server that has heard of a later leader may have read its log after that.
    if let request, process.sentTerms.leaderTerm <= term { checkEntries(request, message, k) }
    if isCorrected { checkEntryOfLaterTerm(k) }
    // The entries of a term that this process has won did not exist when it started.
    if lasting.campaigns[k].request != nil, lasting.campaigns[k].isWhole,
      let own = request?.entries.entries.first(where: { $0.term == .known(term) })
    {
      lasting.commitBounds.firstNewIndex = min(lasting.commitBounds.firstNewIndex, own.index)
    }
    // A leader that was elected again may have read the index in its latest term.
    guard let commit = writtenMessage?.body.commit, commit > lasting.campaigns[k].checkedCommit else {
      return
    }
    LeaderCommits(step: step).checkCommitSoFar(
      commit, lasting.campaigns.latestLeadership(since: k), sentStatement)
  }

  /// A leader sends only entries that it was elected with, and after them only entries of its own term.
  private func checkEntries(_ request: AppendEntriesRequest, _ message: Message, _ k: Int) {
    let term = lasting.campaigns[k].term
    Offers(step: step).noteNewEntries(of: request)
    let entries = request.entries.entries
    // It is enough to check the last entry of an earlier term and the first entry of the leader's own term.
    let previous = request.prevLog.value
    let older =
      entries.last { $0.term.value.isKnownBelow(term) }?.position.value
      ?? previous.flatMap { $0.term < term && $0.term > .zero ? $0 : nil }
    let own = previous?.term == term ? previous : entries.first { $0.term == .known(term) }?.position.value
    if older != nil || own != nil { recorder.tested() }
    if older != nil, older == lasting.campaigns[k].lastLog { lasting.campaigns[k].confirmsLastLog = true }
    let elected = lasting.campaigns[k].confirmsLastLog ? lasting.campaigns[k].lastLog : nil
    var miss: Values?
    if let older, !PossibleEntries(step: step).mayHold(older) {
      miss = missOfSent(.position(older), holding: nil)
    } else if let own, let last = lasting.campaigns[k].lastOlder ?? elected, own.index <= last.index {
      // A wrong prevLogTerm does not show that the log has changed.
      if own == previous {
        miss = missOfSent(.position(own), holding: .position(last))
      } else if LeadersEntries.judge(leadersEnd: own.index.previous, after: last.index) == .contradicted {
        miss = Self.missOfRemoval(expected: .position(last), found: .position(own))
      }
    }
    if let miss, !lasting.campaigns[k].hasWrongEntry {
      recorder.recordUnlessAlone(
        recorder.finding(sentStatement, miss, because: [lasting.campaigns[k].request]), in: term)
      lasting.campaigns[k].hasWrongEntry = true
    }
    lasting.offered.add(message)
    guard let last = entries.last?.position.value, last != lasting.promises.held?.position,
      lasting.campaigns[k].isWhole
    else { return }
    Promising(step: step).hold(
      Promises.Entry(
        term: term, index: last.index, entryTerm: last.term, witness: event.witness(sentStatement),
        kind: .sent))
  }

  /// In whichever term a request was built, its sender has got each entry from a leader or created it as one.
  private func checkEntryOfLaterTerm(_ k: Int) {
    let term = lasting.campaigns[k].term
    guard let last = writtenMessage?.body.append?.entries.entries.last?.position.value, last.term > term,
      !PossibleEntries(step: step).mayHold(last), !lasting.campaigns[k].hasWrongEntry
    else { return }
    let miss = missOfSent(.position(last), holding: nil)
    recorder.recordUnlessAlone(recorder.finding(sentStatement, miss), in: term)
    lasting.campaigns[k].hasWrongEntry = true
  }

  private func noteSent(_ reach: LogIndex, to peer: ServerID, _ k: Int) {
    let term = lasting.campaigns[k].term
    lasting.campaigns[k].sent[peer] = max(lasting.campaigns[k].sent[peer] ?? .zero, reach)
    group[term].sentIndex = max(group[term].sentIndex, reach)
    guard let rpc = event.rpc else { return }
    if lasting.campaigns[k].requests.count == Self.recentRequestMaximum {
      lasting.campaigns[k].requests = [:]
    }
    let call = Campaign.Call(peer: peer, rpc: rpc)
    let earlier = lasting.campaigns[k].requests[call]?.reach ?? .zero
    lasting.campaigns[k].requests[call] = (max(earlier, reach), event.position)
  }
}
