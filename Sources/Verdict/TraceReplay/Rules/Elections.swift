import SafetyRules
import TraceCore

/// Elections: a candidate reports its own log, and needs the votes of a quorum.
///
/// Raft §5.2, §5.4.1 and Figure 2 (Candidates) · §6 for joint configurations. `ElectionQuorum` judges the votes that have arrived.
extension Step {
  func requestVotes(_ request: RequestVoteRequest, _ message: Message, hasOwnTerm: Bool) {
    if hasOwnTerm || !isComplete { checkSenderIsCandidate(message) }
    if let shown = message.term.value, let term = implied.loggedTerm, shown > term { observe(term: shown) }
    let claimed = request.lastLog.value
    let own = hasOwnTerm ? process.log.lastEntry : nil
    if let claimed, let own, claimed > own || claimed < own && !has(.comparesCommittableLogs) {
      refuteSent(missOfClaim(claimed, holding: own).harmless(if: claimed < own))
    }
    guard server.hasEveryMessage, let term = message.term.value, let k = server.campaign(term),
      server.campaigns[k].leads == nil
    else { return }
    guard server.campaigns[k].request == nil else {
      // A crash may have undone an earlier campaign in the same term.
      if claimed != server.campaigns[k].lastLog { server.campaigns[k].lastLog = nil }
      return
    }
    limitInitialTerm(to: term)
    if term == Term(1) { noteFounding(claimed) }
    if let claimed { checkAgainstMessages(claimed, in: term) }
    server.campaigns[k].request = event.witness(sentStatement)
    if group.understated[event.server]?.term != term, own.mayEqual(claimed) {
      server.campaigns[k].lastLog = claimed
    }
    if server.campaigns[k].isWhole { server.campaigns[k].moment = moment }
    shared.quorums.noteCampaign(
      in: term, lastLog: server.campaigns[k].lastLog, event, slot: slot, dialect: dialect)
    server.campaigns[k].needsOwnVote = possibleConfigurations.allSatisfy {
      symbols[$0].hasVoter(event.server)
    }
    countVotes(k)
    if request.lastLogIndex == .known(.zero), server.restart == nil, !server.mayHaveUnseenRequest {
      limitInitialTerm(to: .zero)
      server.firstNewIndex = LogIndex(1)
    }
  }

  private func missOfClaim(_ claimed: LogPosition, holding own: LogPosition?) -> NearMiss {
    NearMiss(of: .requestShowsOwnLog, expected: own.map { .position($0) }, found: .position(claimed))
  }

  /// A request claims no entry that no message brought, and no less than the candidate has acknowledged.
  private func checkAgainstMessages(_ claimed: LogPosition, in term: Term) {
    if let snapshot = contradictedSnapshot(by: claimed, isCommitted: false) {
      // A request that understates the log proves nothing about the log itself.
      guard claimed.term > snapshot.last.term else {
        return understate(claimed, holding: snapshot.last, because: snapshot.witness, in: term)
      }
      refuseSnapshotTerm(claimed, sentStatement)
    }
    // The entries that found a cluster, and a snapshot from outside Raft, come without a message.
    let mayBeUnsent = server.hasOwnLogLines || claimed.term <= Term(1) && server.following.term == .zero
    guard mayBeUnsent || mayHold(claimed) else {
      return recordUnlessAlone(finding(sentStatement, missOfClaim(claimed, holding: nil)), in: term)
    }
    guard let held = server.promises.held, held.kind != .sent, held.restart == nil, held.term < term,
      let own = held.position, claimed < own
    else { return }
    // A request that ends exactly there shows how the entries were lost.
    let wasCut = server.following.term == held.term && server.following.shortRequest?.reach == claimed.index
    if server.restart == nil, wasCut, claimed.index < own.index {
      return reportLoss(of: held, endingAt: claimed.index, sentStatement)
    }
    understate(claimed, holding: own, because: held.witness, in: term)
  }

  private func understate(
    _ claimed: LogPosition, holding own: LogPosition, because cause: Witness, in term: Term
  ) {
    let miss = missOfClaim(claimed, holding: own)
    refute(sentStatement, miss.harmless(), because: cause)
    if !server.showsEachState {
      group.understated[event.server] = (term, finding(sentStatement, miss, because: [cause]).refutation)
    }
  }

  /// Blames a candidate's understated log together with a vote that only it makes wrong, and returns its request.
  func blameUnderstatement(of candidate: ServerID, in term: Term) -> Witness? {
    guard case (term, let request)? = group.understated[candidate] else { return nil }
    if !shared.findings.hasFinding(at: request.position) { record(Finding(refutation: request)) }
    return request.witness
  }

  /// A line may show a leader long after its election, so the votes are counted as they arrive.
  func countVotes(_ k: Int) {
    guard server.campaigns[k].winningConfigurations == nil else { return }
    let votes = backing(.leadership, in: server.campaigns[k].term, by: server.campaigns[k].votes)
    let support = ElectionQuorum.judge(among: InternedVoters(votes.configurations, symbols)) {
      votes.includes($0)
    }
    if support == .supported { server.campaigns[k].winningConfigurations = votes.configurations }
  }

  /// Takes in the first line that shows a server to have won an election.
  ///
  /// - Parameter winsHere: whether the line is that of the step itself.
  func lead(_ k: Int, _ shown: @autoclosure () -> Statement, winsHere: Bool = false) {
    let term = server.campaigns[k].term
    if server.campaigns[k].firstCountedIndex == nil, event.shownRole == .leader,
      state.currentTerm == .known(term)
    {
      server.campaigns[k].firstCountedIndex = state.lastHeldIndex?.next
    }
    guard server.campaigns[k].leads == nil else { return }
    server.campaigns[k].leads = event.witness(shown())
    if server.hasEveryMessage { checkOwnVote(k, shown()) }
    let configuration = implied.configuration ?? state.configuration.value ?? declaredConfiguration
    if winsHere, let configuration {
      checkVotes(k, shown(), under: configuration)
    } else if server.hasEveryMessage {
      checkVotesSoFar(k, shown())
    } else if isComplete, winsHere {
      if dialect.showsMessages, server.campaigns[k].isWhole { note(.unknownConfiguration) }
    }
    guard server.hasEveryMessage else { return }
    server.offered.noteMayLead(term)
    group[term].election = server.campaigns[k].moment
    guard let last = server.campaigns[k].lastLog else { return }
    if dialect.isOrdered { group[term].lastElectedIndex = last.index }
    if last.index > .zero, last.term < term, server.offered.hasSeen(last) {
      server.campaigns[k].lastOlder = last
    }
  }

  /// Counts the votes at the step of the election.
  private func checkVotes(_ k: Int, _ shown: Statement, under configuration: ConfigurationID) {
    let term = server.campaigns[k].term
    let votes = backing(.leadership, in: term, by: server.campaigns[k].votes, under: [configuration])
    // The candidate's own vote cannot be found among the voters if only its file names it.
    guard isComplete || !symbols.isNamedByFile(event.server) else { return }
    let causes = [process.lines.configuration, process.lines.role]
    let showsArrivals = dialect.showsMessages || process.election?.logged.contains(.voteResponse) == true
    guard server.campaigns[k].isWhole, showsArrivals || keepsConfiguration else { return }
    if showsArrivals || group.showsVoteResponses { isComplete ? tested(.leaderHasVotes) : tested() }
    let votesForOther = implied.vote.value.flatMap(\.self).map { !areOne($0, event.server) } ?? false
    let hasOwnVote = !votesForOther || process.ownVoteTerm == term
    let found = lackOfVotes(votes, shown, because: causes) { voter in
      hasOwnVote && areOne(voter, event.server) || votes.supporters.contains { areOne($0.server, voter) }
    }
    guard var found else { return }
    guard isComplete else {
      let line = found.refutation
      return reject(
        shown, line.nearMisses[0], lacking: MissingStep(.voteResponse, term: term), because: line.causes)
    }
    if !showsConfiguration { found.contradiction?.excuse = .membershipChanged }
    // No leader can have changed the membership before the first term.
    let isRecorded = Finding.Condition.isRecorded(
      .requestVoteResponse, assumesConfiguration: !showsConfiguration && term > Term(1))
    record(found.provided(showsArrivals ? nil : isRecorded))
  }

  /// Counts the votes at a later line, by any configuration that the server may have used.
  private func checkVotesSoFar(_ k: Int, _ shown: Statement) {
    let campaign = server.campaigns[k]
    guard campaign.isWhole else { return }
    let votes = backing(
      .leadership, in: campaign.term, by: campaign.votes, under: campaign.winningConfigurations)
    if membership.mayBeOutdated { note(.unknownConfiguration) }
    guard !votes.configurations.isEmpty else { return note(.unknownConfiguration) }
    tested(.leaderHasVotes)
    guard !membership.mayHaveLedAlone(campaign.term),
      var found = lackOfVotes(
        votes, shown, because: [configurationLine, campaign.request], hasVoted: votes.includes)
    else { return }
    found.shortfall = shortfall(of: votes, k)
    // A leader that enters a term without a campaign has taken it from a message.
    let hasCampaigned = campaign.request != nil || !campaign.votes.isEmpty
    record(found.triggered(by: hasCampaigned ? lastReply?.receipt : process.inputs.source(of: campaign.term)))
  }

  private func lackOfVotes(
    _ votes: Backing, _ shown: Statement, because causes: [Witness?], hasVoted: (ServerID) -> Bool
  ) -> Finding? {
    let electorate = InternedVoters(votes.configurations, symbols)
    let support = ElectionQuorum.judge(among: electorate) { hasVoted($0) }
    guard support == .contradicted, let voters = electorate.shortfall(hasVoted)?.voters else { return nil }
    let counted = votes.supporters.map { $0.vote(for: event.server, in: votes.term) }
    let miss = NearMiss(of: .leaderHasVotes, voters: voters, agrees: hasVoted)
    return finding(shown, miss, because: causes + counted).violating(
      .electedWithoutQuorum(
        event.server, votes.term, votes: voters.count(where: hasVoted), voters: voters.count))
  }

  /// A candidate counts only the votes that have arrived.
  func checkCounted(_ voters: [ServerID], _ k: Int) {
    guard showsEveryCause, server.campaigns[k].isWhole, !server.campaigns[k].hasWrongVote else { return }
    tested()
    let arrived = Set(server.campaigns[k].votes.map(\.server) + [event.server])
    guard let voter = voters.first(where: { !arrived.contains($0) }) else { return }
    let miss = NearMiss(
      of: .countedVotesArrived, expected: .servers(arrived.sorted()), found: .servers(voters))
    refute(
      .countedVote(voter: voter, server.campaigns[k].term), miss, because: process.lines.role, causeWitness)
    server.campaigns[k].hasWrongVote = true
  }
}
