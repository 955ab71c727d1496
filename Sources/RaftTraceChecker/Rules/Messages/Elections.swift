import SafetyRules

/// A candidate needs the votes of a quorum.
///
/// Raft §5.2 and Figure 2 (Candidates) · §6 for joint configurations. `ElectionQuorum` judges the votes that have arrived.
final class Elections: EventReader {
  let current: CurrentEvent
  private let recorder: Recorder
  private let configurations: Configurations
  private let missingSteps: MissingSteps
  private let promisedVotes: PromisedVotes
  @ReadOnly private var implied: TrackedState
  @ReadOnly private var recording: ServerRecording
  @ReadOnly private var lastLines: LastLines
  @ReadOnly private var handling: Handling
  @ReadOnly @Indirect private var inputs: RecentInputs
  @ReadOnly private var roleHistory: RoleHistory
  @ReadOnly private var voting: Voting
  @Writable @Indirect private var offered: OfferedEntries
  @Writable private var campaigns: RecentCampaigns
  @Writable private var group: GroupTerms

  init(_ wiring: Wiring) {
    current = wiring.state.current
    recorder = wiring.recorder
    configurations = wiring.configurations
    missingSteps = wiring.missingSteps
    promisedVotes = wiring.promisedVotes
    _implied = ReadOnly(wiring.state.implied)
    _recording = ReadOnly(wiring.state.server.recording)
    _lastLines = ReadOnly(wiring.state.process.lastLines)
    _handling = ReadOnly(wiring.state.process.handling)
    _inputs = ReadOnly(wiring.state.process.inputs)
    _roleHistory = ReadOnly(wiring.state.process.roleHistory)
    _voting = ReadOnly(wiring.state.process.voting)
    _offered = Writable(wiring.state.server.offered)
    _campaigns = Writable(wiring.state.server.campaigns)
    _group = Writable(wiring.state.group.record)
  }

  /// A line may show a leader long after its election, so the votes are counted as they arrive.
  func countVotes(_ k: Int) {
    guard campaigns[k].winningConfigurations == nil else { return }
    let votes = configurations.backing(.leadership, in: campaigns[k].term, by: campaigns[k].votes)
    let support = ElectionQuorum.judge(among: InternedVoters(votes.configurations, symbols)) {
      votes.includes($0)
    }
    if support == .supported { campaigns[k].winningConfigurations = votes.configurations }
  }

  /// Takes in the first line that shows a server to have won an election.
  ///
  /// - Parameter winsHere: whether the line is that of the step itself.
  func lead(_ k: Int, _ shown: @autoclosure () -> Statement, winsHere: Bool = false) {
    let term = campaigns[k].term
    if campaigns[k].firstCountedIndex == nil, event.shownRole == .leader,
      state.currentTerm == .known(term)
    {
      campaigns[k].firstCountedIndex = state.lastHeldIndex?.next
    }
    guard campaigns[k].leads == nil else { return }
    campaigns[k].leads = event.witness(shown())
    if recording.hasEveryMessage { promisedVotes.checkOwnVote(k, shown()) }
    let configuration = implied.configuration ?? state.configuration.value ?? configurations.declared
    if winsHere, let configuration {
      checkVotes(k, shown(), under: configuration)
    } else if recording.hasEveryMessage {
      checkVotesSoFar(k, shown())
    } else if isComplete, winsHere {
      if dialect.showsMessages, campaigns[k].isWhole { recorder.note(.unknownConfiguration) }
    }
    guard recording.hasEveryMessage else { return }
    offered.noteMayLead(term)
    group[term].election = campaigns[k].moment
    guard let last = campaigns[k].lastLog else { return }
    if dialect.isOrdered { group[term].lastElectedIndex = last.index }
    if last.index > .zero, last.term < term, offered.hasSeen(last) {
      campaigns[k].lastOlder = last
    }
  }

  /// Counts the votes at the step of the election.
  private func checkVotes(_ k: Int, _ shown: Statement, under configuration: ConfigurationID) {
    let term = campaigns[k].term
    let votes = configurations.backing(.leadership, in: term, by: campaigns[k].votes, under: [configuration])
    // The candidate's own vote cannot be found among the voters if only its file names it.
    guard isComplete || !symbols.isNamedByFile(event.server) else { return }
    let causes = [lastLines.configuration, lastLines.role]
    let showsArrivals = dialect.showsMessages || roleHistory.election?.logged.contains(.voteResponse) == true
    guard campaigns[k].isWhole, showsArrivals || configurations.stillApplies else { return }
    if showsArrivals || group.showsVoteResponses {
      isComplete ? recorder.tested(.leaderHasVotes) : recorder.tested()
    }
    let votesForOther = implied.vote.value.flatMap(\.self).map { !areOne($0, event.server) } ?? false
    let hasOwnVote = !votesForOther || voting.ownVoteTerm == term
    let found = lackOfVotes(votes, shown, because: causes) { voter in
      hasOwnVote && areOne(voter, event.server) || votes.supporters.contains { areOne($0.server, voter) }
    }
    guard var found else { return }
    guard isComplete else {
      let line = found.refutation
      return missingSteps.reject(
        shown, line.nearMisses[0], lacking: MissingStep(.voteResponse, term: term), because: line.causes)
    }
    if !configurations.isCertain { found.contradiction?.excuse = .membershipChanged }
    // No leader can have changed the membership before the first term.
    let isRecorded = PendingRefutation.Condition.isRecorded(
      .requestVoteResponse, assumesConfiguration: !configurations.isCertain && term > Term(1))
    recorder.record(found.provided(showsArrivals ? nil : isRecorded))
  }

  /// Counts the votes at a later line, by any configuration that the server may have used.
  private func checkVotesSoFar(_ k: Int, _ shown: Statement) {
    let campaign = campaigns[k]
    guard campaign.isWhole else { return }
    let votes = configurations.backing(
      .leadership, in: campaign.term, by: campaign.votes, under: campaign.winningConfigurations)
    if configurations.ofServer.mayBeOutdated { recorder.note(.unknownConfiguration) }
    guard !votes.configurations.isEmpty else { return recorder.note(.unknownConfiguration) }
    recorder.tested(.leaderHasVotes)
    guard !configurations.ofServer.mayHaveLedAlone(campaign.term),
      var found = lackOfVotes(
        votes, shown, because: [configurations.line, campaign.request], hasVoted: votes.includes)
    else { return }
    found.shortfall = configurations.shortfall(of: votes, k)
    // A leader that enters a term without a campaign has taken it from a message.
    let hasCampaigned = campaign.request != nil || !campaign.votes.isEmpty
    recorder.record(
      found.triggered(by: hasCampaigned ? inputs.lastReply?.receipt : inputs.source(of: campaign.term)))
  }

  private func lackOfVotes(
    _ votes: Backing, _ shown: Statement, because causes: [Witness?], hasVoted: (ServerID) -> Bool
  ) -> PendingRefutation? {
    let electorate = InternedVoters(votes.configurations, symbols)
    let support = ElectionQuorum.judge(among: electorate) { hasVoted($0) }
    guard support == .contradicted, let voters = electorate.shortfall(hasVoted)?.voters else { return nil }
    let counted = votes.supporters.map { $0.vote(for: event.server, in: votes.term) }
    let miss = NearMiss(of: .leaderHasVotes, voters: voters, agrees: hasVoted)
    return recorder.finding(shown, miss, because: causes + counted).violating(
      .electedWithoutQuorum(
        event.server, votes.term, votes: voters.count(where: hasVoted), voters: voters.count))
  }

  /// A candidate counts only the votes that have arrived.
  func checkCounted(_ voters: [ServerID], _ k: Int) {
    guard showsEveryCause, campaigns[k].isWhole, !campaigns[k].hasWrongVote else { return }
    recorder.tested()
    let arrived = Set(campaigns[k].votes.map(\.server) + [event.server])
    guard let voter = voters.first(where: { !arrived.contains($0) }) else { return }
    let miss = NearMiss(
      of: .countedVotesArrived, expected: .servers(arrived.sorted()), found: .servers(voters))
    recorder.refute(
      .countedVote(voter: voter, campaigns[k].term), miss, because: lastLines.role, handling.receipt)
    campaigns[k].hasWrongVote = true
  }
}
