/// The contradiction in a finding, as data; `TraceRendering` puts it into words.
package enum Clash: Hashable, Sendable {
  case twoLeaders(ServerID, ServerID, Term)
  case twoVotes(voter: ServerID, ServerID, ServerID, Term)
  /// The vote of this term was lost (`now` is nil) or changed.
  case voteForgotten(voter: ServerID, given: ServerID, now: ServerID?, Term)
  case termFell(ServerID, from: Term, to: Term)
  case voteForStaleLog(voter: ServerID, candidate: ServerID, candidateLog: LogEnd, voterLog: LogEnd)
  case campaignWithoutNewTerm(ServerID, Term)
  case candidateVotesForOther(ServerID, votedFor: ServerID?, Term)
  case logTermNotBelowCampaign(ServerID, Term, lastLogTerm: Term)
  case entryTermFalls(ServerID, LogEntry, after: Term)
  case entryTermAheadOfServer(ServerID, entryTerm: Term, currentTerm: Term)
  case entryGap(ServerID, expected: LogIndex, found: LogIndex)
  case leaderShortensLog(ServerID, Term, from: LogIndex)
  case entriesDiffer(LogIndex, Term)
  case predecessorsDiffer(LogPosition, Term, Term)
  case commitFell(ServerID, from: LogIndex, to: LogIndex)
  case commitsOldTerm(leader: ServerID, Term, LogIndex, entryTerm: Observed<Term>)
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
  case electedWithoutQuorum(ServerID, Term, votes: Int, voters: Int)
  case committedWithoutQuorum(ServerID, LogIndex, Term, acknowledgements: Int, voters: Int)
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
  /// No action of Raft explains a step; these come closest.
  case brokenRules([NearMiss])
}

extension Clash {
  /// The name of the case or of the closest rule, which `minimize` reports and `explain` accepts.
  package var name: String {
    if case .brokenRules(let misses) = self, let closest = misses.first { return closest.rule.name }
    return Mirror(reflecting: self).children.first?.label ?? "\(self)"
  }

  /// Whether it relies on two names that turned out to denote one server.
  package func isVoid(_ symbols: TraceSymbols) -> Bool {
    let servers = distinctServers
    return !servers.isEmpty && symbols.canonical(servers[0]) == symbols.canonical(servers[1])
  }

  /// The two servers that it assumes to be different, if there are such.
  package var distinctServers: [ServerID] {
    switch self {
    case .twoLeaders(let a, let b, _), .twoVotes(_, let a, let b, _): [a, b]
    case .voteForgotten(_, let a, let b, _), .candidateVotesForOther(let a, let b, _):
      b.map { [a, $0] } ?? []
    case .brokenRules(let misses): misses.first?.distinctServers ?? []
    case .termFell, .voteForStaleLog, .campaignWithoutNewTerm, .logTermNotBelowCampaign, .entryTermFalls,
      .entryTermAheadOfServer, .entryGap, .leaderShortensLog, .entriesDiffer, .predecessorsDiffer,
      .commitFell,
      .commitsOldTerm, .commitBeyondLog, .committedEntryLost, .leaderLacksCommitted,
      .differentEntriesCommitted,
      .appliedBeyondCommit, .appliedOutOfOrder, .stateHashesDiffer, .acknowledgedBehindOther,
      .committedBeyondVerified, .electedWithoutQuorum,
      .committedWithoutQuorum, .durableTermLost, .durableEntriesLost,
      .acknowledgedWriteLost, .acknowledgedWriteOverwritten, .readOfUnwrittenValue, .notLinearizable:
      []
    }
  }
}
