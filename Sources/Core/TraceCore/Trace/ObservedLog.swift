/// A server's log up to its last entry, as an observation lists it.
///
/// Raft Figure 2 (State) · §7
package struct ObservedLog: Hashable, Sendable {
  /// The entry before the first listed one: index 0 of term 0, or the last one that is compacted or not shown.
  ///
  /// Above index 0, its term may be unknown.
  package var base: LogEntry
  /// The entries after `base`, with consecutive indices.
  package var entries: [LogEntry]

  package init(base: LogEntry, entries: [LogEntry]) {
    self.base = base
    self.entries = entries
  }
}
