import SafetyRules

/// A candidate needs the votes of a quorum.
///
/// Raft §5.2 and Figure 2 (Candidates) · §6 for joint configurations. `ElectionQuorum` judges the votes that have arrived.
struct Elections: StepReader {
  let step: ReplayedStep
  private var configurations: Configurations { Configurations(step: step) }

  /// A line may show a leader long after its election, so the votes are counted as they arrive.
  func countVotes(_ k: Int) {
    guard lasting.campaigns[k].winningConfigurations == nil else { return }
    let votes = configurations.backing(
      .leadership, in: lasting.campaigns[k].term, by: lasting.campaigns[k].votes)
    let support = ElectionQuorum.judge(among: InternedVoters(votes.configurations, symbols)) {
      votes.includes($0)
    }
    if support == .supported { lasting.campaigns[k].winningConfigurations = votes.configurations }
  }

  /// Takes in the first line that shows a server to have won an election.
  ///
  /// - Parameter winsHere: whether the line is that of the step itself.
  func lead(_ k: Int, _ shown: @autoclosure () -> Statement, winsHere: Bool = false) {
    let term = lasting.campaigns[k].term
    if lasting.campaigns[k].firstCountedIndex == nil, event.shownRole == .leader,
      state.currentTerm == .known(term)
    {
      lasting.campaigns[k].firstCountedIndex = state.lastHeldIndex?.next
    }
    guard lasting.campaigns[k].leads == nil else { return }
    lasting.campaigns[k].leads = event.witness(shown())
    if lasting.recording.hasEveryMessage { PromisedVotes(step: step).checkOwnVote(k, shown()) }
    let configuration = implied.configuration ?? state.configuration.value ?? configurations.declared
    if winsHere, let configuration {
      checkVotes(k, shown(), under: configuration)
    } else if lasting.recording.hasEveryMessage {
      checkVotesSoFar(k, shown())
    } else if isComplete, winsHere {
      if dialect.showsMessages, lasting.campaigns[k].isWhole { recorder.note(.unknownConfiguration) }
    }
    guard lasting.recording.hasEveryMessage else { return }
    lasting.offered.noteMayLead(term)
    group[term].election = lasting.campaigns[k].moment
    guard let last = lasting.campaigns[k].lastLog else { return }
    if dialect.isOrdered { group[term].lastElectedIndex = last.index }
    if last.index > .zero, last.term < term, lasting.offered.hasSeen(last) {
      lasting.campaigns[k].lastOlder = last
    }
  }

  /// Counts the votes at the step of the election.
  private func checkVotes(_ k: Int, _ shown: Statement, under configuration: ConfigurationID) {
    let term = lasting.campaigns[k].term
    let votes = configurations.backing(
      .leadership, in: term, by: lasting.campaigns[k].votes, under: [configuration])
    // The candidate's own vote cannot be found among the voters if only its file names it.
    guard isComplete || !symbols.isNamedByFile(event.server) else { return }
    let causes = [process.lastLines.configuration, process.lastLines.role]
    let showsArrivals =
      dialect.showsMessages || process.roleHistory.election?.logged.contains(.voteResponse) == true
    guard lasting.campaigns[k].isWhole, showsArrivals || configurations.stillApplies else { return }
    if showsArrivals || group.showsVoteResponses {
      isComplete ? recorder.tested(.leaderHasVotes) : recorder.tested()
    }
    let votesForOther = implied.vote.value.flatMap(\.self).map { !areOne($0, event.server) } ?? false
    let hasOwnVote = !votesForOther || process.voting.ownVoteTerm == term
    let found = lackOfVotes(votes, shown, because: causes) { voter in
      hasOwnVote && areOne(voter, event.server) || votes.supporters.contains { areOne($0.server, voter) }
    }
    guard var found else { return }
    guard isComplete else {
      let line = found.refutation
      return MissingSteps(step: step).reject(
        shown, line.values, lacking: MissingStep(.voteResponse, term: term), because: line.causes)
    }
    if !configurations.isCertain { found.contradiction?.premises = .fixedVoters }
    // No leader can have changed the membership before the first term.
    let isRecorded = PendingRefutation.Condition.isRecorded(
      .requestVoteResponse, assumesConfiguration: !configurations.isCertain && term > Term(1))
    recorder.record(found.provided(showsArrivals ? nil : isRecorded))
  }

  /// Counts the votes at a later line, by any configuration that the server may have used.
  private func checkVotesSoFar(_ k: Int, _ shown: Statement) {
    let campaign = lasting.campaigns[k]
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
      found.triggered(
        by: hasCampaigned ? process.inputs.lastReply?.receipt : process.inputs.source(of: campaign.term)))
  }

  private func lackOfVotes(
    _ votes: Backing, _ shown: Statement, because causes: [Witness?], hasVoted: (ServerID) -> Bool
  ) -> PendingRefutation? {
    let electorate = InternedVoters(votes.configurations, symbols)
    let support = ElectionQuorum.judge(among: electorate) { hasVoted($0) }
    guard support == .contradicted, let voters = electorate.shortfall(hasVoted)?.voters else { return nil }
    let counted = votes.supporters.map { $0.vote(for: event.server, in: votes.term) }
    let miss = Values.lacksMajority(for: .leaderHasVotes, among: voters, agrees: hasVoted)
    return recorder.finding(shown, miss, because: causes + counted).violating(
      .fewVotes(Values.Tally(among: voters, supports: hasVoted)), in: votes.term)
  }

  /// A candidate counts only the votes that have arrived.
  func checkCounted(_ voters: [ServerID], _ k: Int) {
    guard showsEveryCause, lasting.campaigns[k].isWhole, !lasting.campaigns[k].hasWrongVote else { return }
    recorder.tested()
    let arrived = Set(lasting.campaigns[k].votes.map(\.server) + [event.server])
    guard let voter = voters.first(where: { !arrived.contains($0) }) else { return }
    let miss = Values.breaks(
      .countedVotesArrived, expected: .servers(arrived.sorted()), found: .servers(voters))
    recorder.refute(
      .countedVote(voter: voter, lasting.campaigns[k].term), miss, because: process.lastLines.role,
      process.handling.receipt)
    lasting.campaigns[k].hasWrongVote = true
  }
}
