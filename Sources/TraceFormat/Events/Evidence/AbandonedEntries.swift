/// Entries that a server held, and that a later leader was elected without.
///
/// Raft §5.4. That is legal unless they were committed, which quiet logs do not show.
package struct AbandonedEntries: Sendable {
  package var group: GroupID
  package var leader: ServerID
  package var term: Term
  /// The end of the log that the leader was elected with, and the line that shows it.
  package var elected: (end: LogPosition, at: Stamp)
  package var holder: ServerID
  /// The end of the holder's log, in the same term as the leader's.
  package var held: (index: LogIndex, at: SourcePosition)
  /// Whether the line in `held` shows some of the missing entries as committed.
  package var wereCommitted: Bool
  /// The minimum number of writes acknowledged before the election, if the clocks agree, and the line of the last one.
  package var acknowledged: (count: Int, at: SourcePosition)?

  /// Whether more writes were acknowledged than the leader had entries, and no more than the holder had.
  ///
  /// This is not a proof: it relies on clocks and assumes one entry per write.
  package var seemAcknowledged: Bool {
    acknowledged.map { $0.count > elected.end.index.rawValue && $0.count <= held.index.rawValue } ?? false
  }
}
