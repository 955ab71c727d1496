/// The rules and the properties that values contradict.
extension Values {
  /// The place of its rule in Raft's proof; what is no wrong step follows from all six.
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
    default: 7
    }
  }

  /// The rule that a wrong step breaks; nil for other values.
  package var rule: Rule? {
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
    case .breaks(let rule, _, _, _): rule
    case .twoLeaders, .voteChanged, .campaignWithoutNewTerm, .candidateVotesForOther,
      .logTermNotBelowCampaign, .entryTermFalls, .entryTermAheadOfServer, .entryGap, .entriesDiffer,
      .predecessorsDiffer, .commitBeyondLog, .committedEntryLost, .leaderLacksCommitted,
      .differentEntriesCommitted, .appliedBeyondCommit, .appliedOutOfOrder, .stateHashesDiffer,
      .acknowledgedBehindOther, .committedBeyondVerified, .durableTermLost, .durableEntriesLost,
      .acknowledgedWriteLost, .acknowledgedWriteOverwritten, .readOfUnwrittenValue, .notLinearizable, .stall:
      nil
    }
  }

  /// The property that repeats its rule.
  var property: PropertyKind? {
    switch self {
    case .lowersTerm: .termMonotonic
    case .forgetsVote, .voteChanged: .voteDurable
    case .votesTwice: .oneVotePerTerm
    case .votesForStaleLog: .voteUpToDate
    case .fewVotes: .leaderHasQuorum
    case .lowersCommit: .commitMonotonic
    case .lowersApplied, .appliedOutOfOrder: .applyInOrder
    case .commitsOldTerm: .commitCurrentTerm
    case .fewCopies: .commitQuorum
    case .campaignWithoutNewTerm, .candidateVotesForOther, .logTermNotBelowCampaign: .campaignWellFormed
    case .commitBeyondLog: .commitLeLast
    case .appliedBeyondCommit: .appliedLeCommit
    case .acknowledgedBehindOther: .prevLogConform
    case .committedBeyondVerified: .followerCommitBound
    case .durableTermLost, .durableEntriesLost: .identityStable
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
