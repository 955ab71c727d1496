package import TraceCore

/// Rule 5: a server commits only what a leader of its own or an earlier term has committed, or what rule 6 allows.
///
/// Raft §5.3. It may learn of the commit from any message, or from its disk.
package enum LearnedCommit {
  /// - Parameter entry: the entry that the server itself has at its new commit index.
  package static func judge(_ entry: LogEntry, in term: Term, leaders: [TermLeader?]) -> Support {
    leaders.best { leader in
      let hasOtherEntry = entry.position.value.flatMap(leader.holds) == false
      guard leader.term <= term, !hasOtherEntry else { return .contradicted }
      if entry.index <= leader.commitIndex { return .supported }
      return leader.isFinal ? .contradicted : .unsupported
    }
  }
}
