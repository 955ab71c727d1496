import SafetyRules

/// A candidate reports the end of its own log.
///
/// Raft §5.4.1 and Figure 2 (RequestVote RPC).
struct VoteRequests: StepReader {
  let step: ReplayedStep
  private var offers: Offers { Offers(step: step) }

  func requestVotes(_ request: RequestVoteRequest, _ message: Message, hasOwnTerm: Bool) {
    if hasOwnTerm || !isComplete { Roles(step: step).checkSenderIsCandidate(message) }
    if let shown = message.term.value, let term = implied.loggedTerm, shown > term {
      Terms(step: step).observe(term: shown)
    }
    let claimed = request.lastLog.value
    let own = hasOwnTerm ? process.ownLog.lastEntry : nil
    if let claimed, let own, claimed > own || claimed < own && !has(.comparesCommittableLogs) {
      recorder.refuteSent(missOfClaim(claimed, holding: own), as: Gravity(isHarmless: claimed < own))
    }
    guard lasting.recording.hasEveryMessage, let term = message.term.value,
      let k = lasting.campaigns.findOrAdd(term),
      lasting.campaigns[k].leads == nil
    else { return }
    guard lasting.campaigns[k].request == nil else {
      // A crash may have undone an earlier campaign in the same term.
      if claimed != lasting.campaigns[k].lastLog { lasting.campaigns[k].lastLog = nil }
      return
    }
    offers.limitInitialTerm(to: term)
    if term == Term(1) { offers.noteFounding(claimed) }
    if let claimed { checkAgainstMessages(claimed, in: term) }
    lasting.campaigns[k].request = event.witness(sentStatement)
    if shared.understated[event.server]?.term != term, own.mayEqual(claimed) {
      lasting.campaigns[k].lastLog = claimed
    }
    if lasting.campaigns[k].isWhole { lasting.campaigns[k].moment = moment }
    quorumRecord.noteCampaign(
      in: term, lastLog: lasting.campaigns[k].lastLog, event, slot: slot, dialect: dialect)
    lasting.campaigns[k].needsOwnVote = Configurations(step: step).possible.allSatisfy {
      symbols[$0].hasVoter(event.server)
    }
    Elections(step: step).countVotes(k)
    if request.lastLogIndex == .known(.zero), lasting.recording.restart == nil,
      !lasting.recording.mayHaveUnseenRequest
    {
      offers.limitInitialTerm(to: .zero)
      lasting.commitBounds.firstNewIndex = LogIndex(1)
    }
  }

  private func missOfClaim(_ claimed: LogPosition, holding own: LogPosition?) -> Values {
    Values.breaks(.requestShowsOwnLog, expected: own.map { .position($0) }, found: .position(claimed))
  }

  /// A request claims no entry that no message brought, and no less than the candidate has acknowledged.
  private func checkAgainstMessages(_ claimed: LogPosition, in term: Term) {
    if let snapshot = Snapshots(step: step).contradictedSnapshot(by: claimed, isCommitted: false) {
      // A request that understates the log proves nothing about the log itself.
      guard claimed.term > snapshot.last.term else {
        return understate(claimed, holding: snapshot.last, because: snapshot.witness, in: term)
      }
      Snapshots(step: step).refuseSnapshotTerm(claimed, sentStatement)
    }
    // The entries that found a cluster, and a snapshot from outside Raft, come without a message.
    let mayBeUnsent =
      lasting.logHistory.hasOwnLines || claimed.term <= Term(1) && lasting.following.term == .zero
    guard mayBeUnsent || PossibleEntries(step: step).mayHold(claimed) else {
      return recorder.recordUnlessAlone(
        recorder.finding(sentStatement, missOfClaim(claimed, holding: nil)), in: term)
    }
    guard let held = lasting.promises.held, held.kind != .sent, held.restart == nil, held.term < term,
      let own = held.position, claimed < own
    else { return }
    // A request that ends exactly there shows how the entries were lost.
    let wasCut = lasting.following.term == held.term && lasting.following.shortRequest?.reach == claimed.index
    if lasting.recording.restart == nil, wasCut, claimed.index < own.index {
      return PromisedEntries(step: step).reportLoss(of: held, endingAt: claimed.index, sentStatement)
    }
    understate(claimed, holding: own, because: held.witness, in: term)
  }

  private func understate(
    _ claimed: LogPosition, holding own: LogPosition, because cause: Witness, in term: Term
  ) {
    let miss = missOfClaim(claimed, holding: own)
    recorder.refute(sentStatement, miss, as: .inDoubt, because: cause)
    if !lasting.recording.showsEachState {
      shared.understated[event.server] = Understatement(
        term: term, request: recorder.finding(sentStatement, miss, because: [cause]).refutation)
    }
  }
}
