package import TraceEvents

/// The leader of a term, with its branch of the tree of entries.
///
/// Raft §5.3: its log is the one with which it was elected, followed by entries of its term.
package struct TermLeader: Sendable {
  package let term: Term
  /// The longest log that it is known to have had in its term.
  package let log: KnownLog
  /// The highest commit index that it is known to have had in its term.
  package let commitIndex: LogIndex
  /// Whether it has appended and committed no more than that.
  package let isFinal: Bool

  package init(term: Term, log: KnownLog, commitIndex: LogIndex, isFinal: Bool) {
    self.term = term
    self.log = log
    self.commitIndex = commitIndex
    self.isFinal = isFinal
  }

  /// Whether the leader has had an entry; nil if that is unknown.
  package func holds(_ entry: LogPosition) -> Bool? {
    let mayFollow = !isFinal && entry.term == term && entry.index > log.reach
    return mayFollow ? nil : log.holds(entry)
  }
}

extension [TermLeader?] {
  /// The best answer that any of these leaders gives; nil stands for one of which nothing is known.
  func best(_ support: (TermLeader) -> Support) -> Support {
    reduce(.contradicted) { best, leader in Swift.max(best, leader.map(support) ?? .unsupported) }
  }
}
