import SafetyRules

/// A candidate reports the end of its own log.
///
/// Raft §5.4.1 and Figure 2 (RequestVote RPC).
final class VoteRequests: EventReader {
  let current: CurrentEvent
  private let recorder: Recorder
  private let configurations: Configurations
  private let elections: Elections
  private let offers: Offers
  private let possibleEntries: PossibleEntries
  private let promisedEntries: PromisedEntries
  private let roles: Roles
  private let snapshots: Snapshots
  private let terms: Terms
  @ReadOnly private var implied: TrackedState
  @ReadOnly private var recording: ServerRecording
  @ReadOnly private var promises: Promises
  @ReadOnly @Indirect private var following: Following
  @ReadOnly private var logHistory: LogHistory
  @ReadOnly @Indirect private var ownLog: ShownLog
  @Writable private var campaigns: RecentCampaigns
  @Writable @Indirect private var commitBounds: CommitBounds
  @Writable private var understated: [ServerID: Understatement]
  @Writable private var quorumRecord: QuorumRecord

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    configurations = wiring.configurations
    elections = wiring.elections
    offers = wiring.offers
    possibleEntries = wiring.possibleEntries
    promisedEntries = wiring.promisedEntries
    roles = wiring.roles
    snapshots = wiring.snapshots
    terms = wiring.terms
    _implied = ReadOnly(wiring.state.implied)
    _recording = ReadOnly(wiring.state.server.recording)
    _promises = ReadOnly(wiring.state.server.promises)
    _following = ReadOnly(wiring.state.server.following)
    _logHistory = ReadOnly(wiring.state.server.logHistory)
    _ownLog = ReadOnly(wiring.state.process.ownLog)
    _campaigns = Writable(wiring.state.server.campaigns)
    _commitBounds = Writable(wiring.state.server.commitBounds)
    _understated = Writable(wiring.state.group.understated)
    _quorumRecord = Writable(wiring.state.quorumRecord)
  }

  func requestVotes(_ request: RequestVoteRequest, _ message: Message, hasOwnTerm: Bool) {
    if hasOwnTerm || !isComplete { roles.checkSenderIsCandidate(message) }
    if let shown = message.term.value, let term = implied.loggedTerm, shown > term {
      terms.observe(term: shown)
    }
    let claimed = request.lastLog.value
    let own = hasOwnTerm ? ownLog.lastEntry : nil
    if let claimed, let own, claimed > own || claimed < own && !has(.comparesCommittableLogs) {
      recorder.refuteSent(missOfClaim(claimed, holding: own).harmless(if: claimed < own))
    }
    guard recording.hasEveryMessage, let term = message.term.value, let k = campaigns.findOrAdd(term),
      campaigns[k].leads == nil
    else { return }
    guard campaigns[k].request == nil else {
      // A crash may have undone an earlier campaign in the same term.
      if claimed != campaigns[k].lastLog { campaigns[k].lastLog = nil }
      return
    }
    offers.limitInitialTerm(to: term)
    if term == Term(1) { offers.noteFounding(claimed) }
    if let claimed { checkAgainstMessages(claimed, in: term) }
    campaigns[k].request = event.witness(sentStatement)
    if understated[event.server]?.term != term, own.mayEqual(claimed) {
      campaigns[k].lastLog = claimed
    }
    if campaigns[k].isWhole { campaigns[k].moment = moment }
    quorumRecord.noteCampaign(
      in: term, lastLog: campaigns[k].lastLog, event, slot: slot, dialect: dialect)
    campaigns[k].needsOwnVote = configurations.possible.allSatisfy {
      symbols[$0].hasVoter(event.server)
    }
    elections.countVotes(k)
    if request.lastLogIndex == .known(.zero), recording.restart == nil, !recording.mayHaveUnseenRequest {
      offers.limitInitialTerm(to: .zero)
      commitBounds.firstNewIndex = LogIndex(1)
    }
  }

  private func missOfClaim(_ claimed: LogPosition, holding own: LogPosition?) -> NearMiss {
    NearMiss(of: .requestShowsOwnLog, expected: own.map { .position($0) }, found: .position(claimed))
  }

  /// A request claims no entry that no message brought, and no less than the candidate has acknowledged.
  private func checkAgainstMessages(_ claimed: LogPosition, in term: Term) {
    if let snapshot = snapshots.contradictedSnapshot(by: claimed, isCommitted: false) {
      // A request that understates the log proves nothing about the log itself.
      guard claimed.term > snapshot.last.term else {
        return understate(claimed, holding: snapshot.last, because: snapshot.witness, in: term)
      }
      snapshots.refuseSnapshotTerm(claimed, sentStatement)
    }
    // The entries that found a cluster, and a snapshot from outside Raft, come without a message.
    let mayBeUnsent = logHistory.hasOwnLines || claimed.term <= Term(1) && following.term == .zero
    guard mayBeUnsent || possibleEntries.mayHold(claimed) else {
      return recorder.recordUnlessAlone(
        recorder.finding(sentStatement, missOfClaim(claimed, holding: nil)), in: term)
    }
    guard let held = promises.held, held.kind != .sent, held.restart == nil, held.term < term,
      let own = held.position, claimed < own
    else { return }
    // A request that ends exactly there shows how the entries were lost.
    let wasCut = following.term == held.term && following.shortRequest?.reach == claimed.index
    if recording.restart == nil, wasCut, claimed.index < own.index {
      return promisedEntries.reportLoss(of: held, endingAt: claimed.index, sentStatement)
    }
    understate(claimed, holding: own, because: held.witness, in: term)
  }

  private func understate(
    _ claimed: LogPosition, holding own: LogPosition, because cause: Witness, in term: Term
  ) {
    let miss = missOfClaim(claimed, holding: own)
    recorder.refute(sentStatement, miss.inDoubt(), because: cause)
    if !recording.showsEachState {
      understated[event.server] = Understatement(
        term: term, request: recorder.finding(sentStatement, miss, because: [cause]).refutation)
    }
  }
}
