package import TraceEvents

/// Rule 5: a server commits only what a leader of its own or an earlier term has committed, or what rule 6 allows.
///
/// Raft §5.3. It may learn of the commit from any message, or from its disk.
package enum LearnedCommit {
  /// - Parameters:
  ///   - entry: the entry that the server itself has at its new commit index.
  ///   - log: the server's log, whose other entries bound the term of that one.
  package static func judge(
    _ entry: LogEntry, of log: KnownLog = .unknown, in term: Term, leaders: [TermLeader?]
  ) -> Support {
    let isCommitted = leaders.best { leader in
      let mayHaveSameTerm = {
        log.possibleTerms(at: entry.index).overlaps(leader.log.possibleTerms(at: entry.index))
      }
      let mayHaveEntry = entry.position.value.map { leader.holds($0) != false } ?? mayHaveSameTerm()
      let hasOtherEntry = !mayHaveEntry
      guard leader.term <= term, !hasOtherEntry else { return .contradicted }
      if entry.index <= leader.commitIndex { return .supported }
      return leader.isFinal ? .contradicted : .unsupported
    }
    return decide(isCommittedByLeader: isCommitted)
  }

  /// - Parameter bound: the highest index of the server's log that leaders have shown it to be committed.
  package static func judge(_ index: LogIndex, within bound: LogIndex) -> Support {
    decide(isCommittedByLeader: Support(index <= bound))
  }

  /// The bound that a leader's requests give.
  ///
  /// - Parameter verified: the index up to which the server's log is known to match the leader's.
  package static func bound(leaderCommit: LogIndex, verified: LogIndex) -> LogIndex {
    RaftCondition.followerCommitBound(leaderCommit: leaderCommit, verified: verified)
  }

  private static func decide(isCommittedByLeader: Support) -> Support {
    isCommittedByLeader
  }
}
