import TraceCore

/// The steps of a leader whose membership changes, which only its state can show.
///
/// Raft §6 and dissertation §4.1. A configuration counts as in use for a step only if the lines before and after it show it.
extension MessageReplay {
  /// A leader's change, until its next state shows how far it had committed at most.
  struct Proposal {
    var event: TraceEvent
    var old: Configuration
    var new: Configuration
    var term: Term
    /// Its previous change in the same term.
    var previous: (index: LogIndex, witness: Witness)?
  }

  mutating func propose(_ change: ConfigurationChange, _ line: Line) {
    let s = line.slot
    let latest = servers[s].shown
    // The latest state no longer shows the configuration in use.
    servers[s].shown?.state.configuration = .unknown
    guard let (state, witness) = latest, state.role == .known(.leader), let term = state.currentTerm.value,
      let known = state.configuration.value, servers[s].campaigns.allSatisfy({ $0.term <= term }),
      servers[s].following.term <= term
    else { return (servers[s].proposal, servers[s].lastChange) = (nil, nil) }
    let (old, new) = (symbols[known], symbols[change.configuration])
    let shown = Statement.configurationIs(change.configuration)
    let previous = servers[s].lastChange.flatMap { $0.term == term ? ($0.index, $0.witness) : nil }
    servers[s].lastChange = change.index.value.map { (term, $0, line.event.witness(shown)) }
    servers[s].proposal = Proposal(event: line.event, old: old, new: new, term: term, previous: previous)
    guard line.dialect.configurationUse == .onAppend, !old.isOneStep(to: new) else { return }
    let miss = NearMiss(
      of: .changeIsOneStep, expected: .configuration(known), found: .configuration(change.configuration))
    record(finding(line, shown, miss, term: term, because: [witness]), line)
  }

  mutating func checkShownMembership(_ term: Term, _ line: Line) {
    let (s, shown) = (line.slot, line.event.observation)
    let proposal = servers[s].proposal.take()
    guard shown.role == .known(.leader), let commit = shown.commitIndex.value,
      let k = servers[s].campaigns.lastIndex(where: { $0.term == term })
    else { return }
    if let proposal, proposal.term == term { checkProposal(proposal, commit: commit, k, line) }
    guard groups[line.group].isChanging, let (previous, _) = servers[s].shown,
      previous.currentTerm == .known(term),
      let configuration = shown.configuration.value, previous.configuration == shown.configuration
    else { return }
    let campaign = servers[s].campaigns[k]
    let isElection = previous.role == .known(.candidate)
    guard isElection || previous.role == .known(.leader) && commit > previous.commitIndex.value ?? commit
    else { return }
    let backers = isElection ? campaign.votes : campaign.acknowledgements.filter { $0.index >= commit }
    let agrees = { (voter: ServerID) in voter == line.event.server || backers.contains { $0.server == voter }
    }
    guard let voters = Quorum.votersWithoutMajority(in: symbols[configuration], by: agrees) else { return }
    let miss = NearMiss(of: isElection ? .leaderHasVotes : .commitNeedsQuorum, voters: voters, agrees: agrees)
    let causes = backers.map {
      isElection ? $0.vote(for: line.event.server, in: term) : $0.acknowledgement(to: line.event.server)
    }
    var finding = finding(
      line, isElection ? .leads(term) : .commitIs(commit), miss, term: term, because: causes)
    (finding.index, finding.voterCount) = (isElection ? .zero : commit, voters.count)
    record(finding, line)
  }

  private func hasQuorum(for index: LogIndex, in configuration: Configuration, _ k: Int, _ line: Line) -> Bool
  {
    Quorum.votersWithoutMajority(in: configuration) { holds($0, index, k, line) } == nil
  }

  private mutating func checkProposal(_ proposal: Proposal, commit: LogIndex, _ k: Int, _ line: Line) {
    let (old, new) = (proposal.old, proposal.new)
    guard old.voters != new.voters || old.outgoingVoters != new.outgoingVoters,
      case .configurationProposed(let change) = proposal.event.kind
    else { return }
    var causes: [Witness] = []
    let miss: NearMiss
    // The change itself may have led to a commit, but only if the replies allowed none before it.
    if let previous = proposal.previous,
      previous.index > commit || !hasQuorum(for: previous.index, in: old, k, line)
    {
      miss = NearMiss(of: .changeWaitsForCommit, expected: .index(previous.index))
      causes = [previous.witness]
    } else if !old.isJoint, !new.isJoint, let last = servers[line.slot].campaigns[k].lastLog,
      commit <= last.index
    {
      miss = NearMiss(of: .changeNeedsOwnCommit, expected: .term(proposal.term))
      causes = [line.event.witness(.commitIs(commit))]
    } else {
      return
    }
    let refutation = Refutation(
      of: proposal.event, .configurationIs(change.configuration), [miss], causes: causes)
    record(MessageFinding(refutation: refutation, term: proposal.term), line)
  }
}
