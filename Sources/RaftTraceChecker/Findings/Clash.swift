/// The contradiction in a finding, as data; `TraceRendering` puts it into words.
package enum Clash: Hashable, Sendable {
  /// A step that one of the six rules contradicts, whichever lines show it; its server has reached at least this term.
  case step(RuleFault, by: ServerID, in: Term)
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
  /// No action of Raft explains a step; these come closest.
  case brokenRules([NearMiss])
  /// A step that Raft requires did not happen.
  indirect case stall(Stall)
}

extension Clash {
  /// A vote that its server no longer has; `now` is the one in its place.
  static func lostVote(
    of voter: ServerID, for given: ServerID, now: ServerID?, in term: Term, inRestart: Bool
  ) -> Clash {
    guard let now else { return .step(.forgetsVote(given, inRestart: inRestart), by: voter, in: term) }
    return .voteChanged(voter: voter, given: given, now: now, term)
  }

  /// The name of the case or of the closest rule, which `minimize` reports and `explain` accepts.
  package var name: String {
    switch self {
    case .step(.votesTwice, _, _): "twoVotes"
    case .step(.forgetsVote, _, _), .voteChanged: "voteForgotten"
    case .step(.lowersTerm, _, _): "termFell"
    case .step(.votesForStaleLog, _, _): "voteForStaleLog"
    case .step(.fewVotes, _, _): "electedWithoutQuorum"
    case .step(.removesAsLeader, _, _): "leaderShortensLog"
    case .step(.lowersCommit, _, _): "commitFell"
    case .step(.lowersApplied, _, _): "appliedOutOfOrder"
    case .step(.commitsOldTerm, _, _): "commitsOldTerm"
    case .step(.fewCopies, _, _): "committedWithoutQuorum"
    case .step(let fault, _, _): fault.rule.name
    case .brokenRules(let misses): misses.first?.rule.name ?? ConformanceDescription.name
    default: Mirror(reflecting: self).children.first?.label ?? "\(self)"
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
    case .twoLeaders(let a, let b, _), .step(.votesTwice(let a, let b), _, _),
      .voteChanged(_, let a, let b, _):
      [a, b]
    case .candidateVotesForOther(let a, let b?, _): [a, b]
    case .brokenRules(let misses): misses.first?.distinctServers ?? []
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
