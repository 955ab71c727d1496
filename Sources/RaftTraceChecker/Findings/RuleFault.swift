/// What a server did wrong in one step, with the values that show it.
package enum RuleFault: Hashable, Sendable {
  /// The servers that may support a decision, out of so many voters.
  package struct Tally: Hashable, Sendable {
    package let supporters: [ServerID]
    /// Those of them whose support has a line.
    package let shown: [ServerID]
    package let voterCount: Int
    /// The voters that had cleared their votes, and whose second votes would have made a quorum.
    package internal(set) var forgetful: [ServerID] = []

    package init(supporters: [ServerID], shown: [ServerID], voterCount: Int) {
      self.supporters = supporters
      self.shown = shown
      self.voterCount = voterCount
    }

    /// Those of the voters whose support has a line; no other supports the decision.
    init(among voters: [ServerID], supports: (ServerID) -> Bool) {
      let supporters = voters.filter(supports)
      self.init(supporters: supporters, shown: supporters, voterCount: voters.count)
    }

    package var needed: Int { Quorum.majority(of: voterCount) }
  }

  // Rule 1
  case lowersTerm(from: Term, to: Term, inRestart: Bool)
  case forgetsVote(ServerID, inRestart: Bool)
  case votesTwice(first: ServerID, second: ServerID)

  // Rule 2
  case votesForStaleLog(candidate: ServerID, LogEnd, own: LogEnd)
  /// The votes are not shown, but every quorum has a server with a more up-to-date log.
  case winsWithStaleLog(LogPosition, voter: ServerID, votersLog: LogPosition)

  // Rule 3
  case fewVotes(Tally)
  /// A follower of the term acts as its leader; `deposedIn` is the term that it had led.
  case followerLeads(deposedIn: Term?)
  /// The leader of an earlier term enters this one, and still leads.
  case keepsOffice(of: Term)

  // Rule 4
  case removesAsLeader(LogIndex)
  case createsInOtherTerm(LogPosition)
  /// A follower appends after an entry that its leader lacks.
  case keepsConflict(LogPosition, leadersTerm: Term?)
  /// `leader` is nil if the server's term has none.
  case storesForeignEntry(LogPosition, leader: ServerID?)
  /// `movesSnapshot` says that the server already had an entry there, and that the step has changed its snapshot.
  case storesOtherCommand(LogPosition, leader: ServerID, movesSnapshot: Bool)
  /// `isInterrupted` says that the request had arrived before the vote.
  case acceptsAfterVote(LogIndex, requestTerm: Term, isInterrupted: Bool)
  case removesEntry(LogPosition, leader: ServerID?)
  /// The entries that replace this one are those of `leader`, who led a term that the server had left.
  ///
  /// `mayHaveSentLater` says that it had reached the server's term by then, and so may have sent them in that term.
  case followsEarlierLeader(LogPosition, leader: ServerID, led: Term, mayHaveSentLater: Bool)
  case forgetsEntry(LogPosition)
  /// No line shows how an acknowledged entry was lost, or that it was ever stored.
  case lacksEntry(LogIndex)

  // Rule 5; `leadersTerm` is that of another entry which the leader has at that index.
  case commitsAhead(LogEntry, leadersTerm: Term?)

  // Rule 6
  case commitsOldTerm(LogEntry, isOnEveryVoter: Bool)
  case fewCopies(LogIndex, Tally)
  case countsLaterTerm(LogIndex, helper: ServerID, helperTerm: Term)

  // A running server's commit index and applied index only increase (Raft Figure 2).
  case lowersCommit(from: LogIndex, to: LogIndex)
  case lowersApplied(from: LogIndex, to: LogIndex)
  case appliesAgain(LogIndex, after: LogIndex)

  // The six rules assume fixed voters and uninterrupted steps.
  /// Each list is a quorum of its configuration.
  case disjointQuorums(ConfigurationID, [ServerID], ConfigurationID, [ServerID])
  /// A server wins under a configuration, although its log has the entries of two later ones.
  case leadsWithOutdatedVoters(ConfigurationID, later: ConfigurationID)
  case commitsOutOfOrder(LogIndex, after: LogIndex)
  case appendsAfterSteppingDown(led: Term)

  // Only the counted votes, the match indices and the configurations of a model's states show these.
  /// `voteTerm` is nil if the voter has never voted for the candidate; `isKept` says that it was counted before the campaign.
  case countsForeignVote(voter: ServerID, voteTerm: Term?, isKept: Bool)
  /// More servers may have voted than the new leader has counted.
  case countsFewVotes(Tally)
  /// The leader has a match index for an entry that the follower lacks, which it may have kept from an earlier term.
  case overstatesMatch(follower: ServerID, LogIndex, isKept: Bool)
  case acknowledgesUnheld(LogIndex, leader: ServerID)
  case acceptsFromOldLeader(LogPosition, leader: ServerID, ownTerm: Term)
  case changesMembers(to: ConfigurationID, MembershipFault)

  /// The place of its rule in Raft's proof.
  package var ruleNumber: Int {
    switch self {
    case .lowersTerm, .forgetsVote, .votesTwice: 1
    case .votesForStaleLog, .winsWithStaleLog: 2
    case .fewVotes, .followerLeads, .keepsOffice, .disjointQuorums, .leadsWithOutdatedVoters: 3
    case .removesAsLeader, .createsInOtherTerm, .keepsConflict, .storesForeignEntry, .storesOtherCommand,
      .acceptsAfterVote, .removesEntry, .followsEarlierLeader, .forgetsEntry, .lacksEntry,
      .appendsAfterSteppingDown:
      4
    case .commitsAhead, .lowersCommit, .lowersApplied, .appliesAgain: 5
    case .commitsOldTerm, .fewCopies, .countsLaterTerm, .commitsOutOfOrder: 6
    case .countsForeignVote, .countsFewVotes, .changesMembers: 3
    case .overstatesMatch, .acknowledgesUnheld, .acceptsFromOldLeader: 6
    }
  }

  /// The rule of the replay that it breaks.
  package var rule: Rule {
    switch self {
    case .lowersTerm(_, _, let inRestart): inRestart ? .restartKeepsTerm : .termDoesNotFall
    case .forgetsVote(_, let inRestart): inRestart ? .restartKeepsVote : .voteIsKept
    case .votesTwice: .voteIsKept
    case .votesForStaleLog, .winsWithStaleLog: .voteLogUpToDate
    case .fewVotes: .leaderHasVotes
    case .followerLeads: .senderIsLeader
    case .keepsOffice: .higherTermIsAdopted
    case .removesAsLeader: .leaderKeepsLog
    case .createsInOtherTerm: .entryOfCurrentTerm
    case .keepsConflict: .acceptNeedsPrevious
    case .storesForeignEntry(_, let leader): leader == nil ? .onlyLeaderAppends : .entriesWereSent
    case .storesOtherCommand(_, _, let movesSnapshot):
      movesSnapshot ? .installKeepsWhatFollows : .logAfterAccept
    case .acceptsAfterVote, .followsEarlierLeader: .staleRequestIsRejected
    case .removesEntry: .truncateOnlyOnConflict
    case .forgetsEntry: .restartKeepsLog
    case .lacksEntry: .acknowledgedEntryIsKept
    case .commitsAhead: .commitNeedsCause
    case .commitsOldTerm: .commitNeedsCurrentTerm
    case .fewCopies, .countsLaterTerm: .commitNeedsQuorum
    case .disjointQuorums: .changeIsOneStep
    case .leadsWithOutdatedVoters: .configurationIsLatest
    case .commitsOutOfOrder, .lowersCommit: .commitDoesNotFall
    case .lowersApplied, .appliesAgain: .appliedInOrder
    case .appendsAfterSteppingDown: .onlyLeaderAppends
    case .countsForeignVote: .countedVotesArrived
    case .countsFewVotes: .leaderHasVotes
    case .overstatesMatch: .matchWasAcknowledged
    case .acknowledgesUnheld: .acknowledgesOnlyVerified
    case .acceptsFromOldLeader: .staleRequestIsRejected
    case .changesMembers(_, let fault): fault.rule
    }
  }

  /// The property that repeats its rule.
  var property: PropertyKind? {
    switch self {
    case .lowersTerm: .termMonotonic
    case .forgetsVote: .voteDurable
    case .votesTwice: .oneVotePerTerm
    case .votesForStaleLog: .voteUpToDate
    case .fewVotes: .leaderHasQuorum
    case .lowersCommit: .commitMonotonic
    case .lowersApplied: .applyInOrder
    case .commitsOldTerm: .commitCurrentTerm
    case .fewCopies: .commitQuorum
    default: nil
    }
  }

  /// The rule that the step breaks too, whatever its reason; `--allow` with that name covers it.
  package var broaderRule: Rule? {
    if case .followsEarlierLeader = self { .truncateOnlyOnConflict } else { nil }
  }

  /// Whether it can always decide a verdict.
  ///
  /// One server's lines prove the others, so the replay and the properties judge them, unless a state shows the value.
  package var bearsOnVerdict: Bool {
    switch self {
    case .votesForStaleLog, .winsWithStaleLog, .fewVotes, .keepsOffice, .keepsConflict, .storesForeignEntry,
      .removesEntry, .followsEarlierLeader, .forgetsEntry, .forgetsVote(_, inRestart: true), .commitsAhead,
      .commitsOldTerm,
      .fewCopies,
      .countsLaterTerm, .followerLeads, .lowersCommit, .lowersApplied:
      true
    default: false
    }
  }

  /// Whether the lines fit a fault of another server as well.
  package var hasAlternative: Bool {
    switch self {
    case .followsEarlierLeader(_, _, _, let mayHaveSentLater): mayHaveSentLater
    case .fewVotes(let tally): !tally.forgetful.isEmpty
    default: false
    }
  }

  package var isInRestart: Bool { [.restartKeepsTerm, .restartKeepsVote, .restartKeepsLog].contains(rule) }
}
