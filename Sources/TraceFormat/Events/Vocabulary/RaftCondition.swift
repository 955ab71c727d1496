/// The conditions of Raft that both the model and the replay evaluate, each stated once.
///
/// The model passes values from a complete state. The replay calls a condition only if the trace shows its arguments.
package enum RaftCondition {
  /// Whether a candidate's log is at least as up-to-date as a voter's.
  ///
  /// Raft §5.4.1: the later last term wins; with equal terms, the longer log.
  package static func isUpToDate(_ candidate: LogPosition, comparedWith voter: LogPosition) -> Bool {
    candidate >= voter
  }

  /// Whether a server's vote in its current term is still available to a candidate.
  ///
  /// Raft §5.2 and Figure 2 (RequestVote RPC, receiver implementation 2).
  package static func mayVote(for candidate: ServerID, votedFor: ServerID?) -> Bool {
    votedFor == nil || votedFor == candidate
  }

  /// Whether a follower holds the entry that precedes those of a request.
  ///
  /// Raft §5.3 and Figure 2 (AppendEntries RPC, receiver implementation 2).
  ///
  /// - Parameter termInLog: the term of the follower's entry at `prevLogIndex`; nil if it has no entry there.
  package static func previousEntryMatches(prevLogTerm: Term, termInLog: Term?) -> Bool {
    termInLog == prevLogTerm
  }

  /// The highest index that a follower may commit.
  ///
  /// Raft Figure 2 (AppendEntries RPC, receiver implementation 5).
  ///
  /// - Parameter verified: the index up to which the follower's log is known to match the leader's.
  package static func followerCommitBound(leaderCommit: LogIndex, verified: LogIndex) -> LogIndex {
    min(leaderCommit, verified)
  }

  /// Whether an entry is from the leader's term, as a commit, a read and a membership change require.
  ///
  /// Raft §5.4.2 · dissertation §4.1, §6.4.
  package static func isOfCurrentTerm(entryTerm: Term?, currentTerm: Term) -> Bool {
    entryTerm == currentTerm
  }

  /// Whether two sets of voters differ by at most one server, so that their majorities overlap.
  ///
  /// Dissertation §4.1.
  package static func isSingleServerChange<Voters: Sequence<ServerID>>(from old: Voters, to new: Voters)
    -> Bool
  {
    let removed = old.count(where: { !new.contains($0) })
    let added = new.count(where: { !old.contains($0) })
    return removed + added <= 1
  }
}
