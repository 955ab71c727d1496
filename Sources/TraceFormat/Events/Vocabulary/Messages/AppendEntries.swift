/// A leader replicates entries, or sends a heartbeat without any.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC).
package struct AppendEntriesRequest: Hashable, Sendable {
  /// Index and term of the entry that precedes the new ones.
  ///
  /// Both are 0 if no entry precedes them, as in a heartbeat that does not check the log.
  package var prevLogIndex: Observed<LogIndex>
  package var prevLogTerm: Observed<Term>
  /// A heartbeat has the count `.known(0)`; the default count is unknown, and a batch may list fewer entries than it counts.
  package var entries: EntryBatch
  package var leaderCommit: Observed<LogIndex>

  package init(
    prevLogIndex: Observed<LogIndex> = .unknown, prevLogTerm: Observed<Term> = .unknown,
    entries: EntryBatch = EntryBatch(), leaderCommit: Observed<LogIndex> = .unknown
  ) {
    self.prevLogIndex = prevLogIndex
    self.prevLogTerm = prevLogTerm
    self.entries = entries
    self.leaderCommit = leaderCommit
  }

  /// The entry before the new ones, if both its index and its term are known.
  package var prevLog: Observed<LogPosition> { LogPosition.observed(term: prevLogTerm, index: prevLogIndex) }
}

/// A follower's answer to AppendEntries.
///
/// Raft §5.3 and Figure 2 (AppendEntries RPC); the conflict fields are §5.3's optimization.
package struct AppendEntriesResponse: Hashable, Sendable, BitwiseCopyable {
  package var success: Observed<Bool>
  /// The last index that the follower says it holds in common with the leader (on success).
  package var matchIndex: Observed<LogIndex>
  /// Where the leader should look next (on failure), and the term found there.
  package var conflictIndex: Observed<LogIndex>
  package var conflictTerm: Observed<Term>

  package init(
    success: Observed<Bool> = .unknown, matchIndex: Observed<LogIndex> = .unknown,
    conflictIndex: Observed<LogIndex> = .unknown, conflictTerm: Observed<Term> = .unknown
  ) {
    self.success = success
    self.matchIndex = matchIndex
    self.conflictIndex = conflictIndex
    self.conflictTerm = conflictTerm
  }
}
