/// What a finding shows, as data; `TraceWording` puts it into words.
package enum Values: Hashable, Sendable {
  // MARK: - What a server did wrong in one step; the finding has that server and its term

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

  /// Any other rule, with what it asks for and what the trace shows instead; its formula calls `follower` j.
  case breaks(Rule, expected: ReplayValue? = nil, found: ReplayValue? = nil, follower: ServerID? = nil)

  // MARK: - What cannot all be true

  case twoLeaders(ServerID, ServerID, Term)
  /// A vote that was stored is replaced, and no line shows the second one being given.
  case voteChanged(voter: ServerID, given: ServerID, now: ServerID, Term)
  case campaignWithoutNewTerm(ServerID, Term)
  case candidateVotesForOther(ServerID, votedFor: ServerID?, Term)
  case logTermNotBelowCampaign(ServerID, Term, lastLogTerm: Term)
  case entryTermFalls(ServerID, LogEntry, after: Term)
  case entryTermAheadOfServer(ServerID, entryTerm: Term, currentTerm: Term)
  case entryGap(ServerID, expected: LogIndex, found: LogIndex)

  case entriesDiffer(LogIndex, Term)
  case predecessorsDiffer(LogPosition, Term, Term)

  case commitBeyondLog(ServerID, commitIndex: LogIndex, lastLogIndex: LogIndex)
  case committedEntryLost(ServerID, commitIndex: LogIndex, from: LogIndex)
  case leaderLacksCommitted(
    leader: ServerID, Term, LogEnd, committed: LogIndex, entryTerm: Observed<Term>, by: Term)
  /// The first entry may be at a later index, with a lower term than the second.
  case differentEntriesCommitted(LogIndex, LogEntry, LogEntry)
  case appliedBeyondCommit(ServerID, lastApplied: LogIndex, commitIndex: LogIndex)
  case appliedOutOfOrder(ServerID, LogIndex, after: LogIndex)
  case stateHashesDiffer(LogIndex, PayloadHash, PayloadHash)
  /// The follower acknowledged entries after one that it lacks: its own entry there has another term, or is missing (nil).
  case acknowledgedBehindOther(ServerID, LogIndex, previous: LogPosition, own: Term?)
  case committedBeyondVerified(ServerID, LogIndex, Term, verified: LogIndex)

  /// A server restarted with a lower term than it had persisted.
  case durableTermLost(ServerID, had: Term, now: Term)
  /// A server restarted without committed entries that it had persisted.
  case durableEntriesLost(ServerID, had: LogIndex, now: LogIndex)
  /// A write that was called after another was acknowledged got the same log index or a lower one.
  case acknowledgedWriteLost(LogIndex, NameID?, laterIndex: LogIndex)
  /// The leader of a later term created an entry at or before the index of a write that this server had acknowledged.
  case acknowledgedWriteOverwritten(ServerID, LogIndex, by: Term)
  case readOfUnwrittenValue
  /// No order of these operations on a key explains their results.
  case notLinearizable(NameID?, operations: Int)

  /// A step that Raft requires did not happen.
  indirect case stall(Stall)
}

extension Values {
  /// A vote that its server no longer has; `now` is the one in its place.
  static func lostVote(
    of voter: ServerID, for given: ServerID, now: ServerID?, in term: Term, inRestart: Bool
  ) -> Values {
    guard let now else { return .forgetsVote(given, inRestart: inRestart) }
    return .voteChanged(voter: voter, given: given, now: now, term)
  }

  /// A rule that is broken because no majority of these voters agrees.
  static func lacksMajority(for rule: Rule, among voters: [ServerID], agrees: (ServerID) -> Bool) -> Values {
    .breaks(rule, expected: .count(Quorum.majority(of: voters.count)), found: .servers(voters.filter(agrees)))
  }

  /// A follower has accepted a request without holding the entry before it.
  static func lacksPrevious(_ previous: LogPosition, found: ReplayValue? = nil) -> Values {
    .breaks(.acceptNeedsPrevious, expected: .position(previous), found: found)
  }

  /// The name of the case or of the closest rule, which `minimize` reports and `explain` accepts.
  package var name: String {
    switch self {
    case .votesTwice: "twoVotes"
    case .forgetsVote, .voteChanged: "voteForgotten"
    case .lowersTerm: "termFell"
    case .votesForStaleLog: "voteForStaleLog"
    case .fewVotes: "electedWithoutQuorum"
    case .removesAsLeader: "leaderShortensLog"
    case .lowersCommit: "commitFell"
    case .lowersApplied: "appliedOutOfOrder"
    case .commitsOldTerm: "commitsOldTerm"
    case .fewCopies: "committedWithoutQuorum"

    default: rule?.name ?? Mirror(reflecting: self).children.first?.label ?? "\(self)"
    }
  }

  /// Whether it relies on two names that turned out to denote one server.
  package func isVoid(_ symbols: TraceSymbols) -> Bool {
    let servers = distinctServers
    return !servers.isEmpty && symbols.canonical(servers[0]) == symbols.canonical(servers[1])
  }

  /// The two servers that it assumes to be different, if there are such.
  package var distinctServers: [ServerID] {
    switch self {
    case .twoLeaders(let a, let b, _), .votesTwice(let a, let b),
      .voteChanged(_, let a, let b, _):
      [a, b]
    case .candidateVotesForOther(let a, let b?, _): [a, b]
    case .breaks(_, .server(let expected?)?, .server(let found?)?, _): [expected, found]
    default: []
    }
  }
}

extension LogEnd {
  /// Nil unless both the index and the term are known; an empty log needs no term.
  package var position: LogPosition? {
    guard let index = index.value else { return nil }
    return index == .zero ? .zero : term.value.map { LogPosition(term: $0, index: index) }
  }
}
