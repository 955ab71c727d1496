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
  /// The first entry of some runs of equal terms, in order; each run reaches up to the next, and the last up to `base`.
  package var earlierRuns: [LogEntry] = []

  package init(base: LogEntry, entries: [LogEntry]) {
    self.base = base
    self.entries = entries
  }

  /// Passes on the first entry and the last index of each earlier run.
  package func forEachEarlierRun(_ body: (_ first: LogEntry, _ last: LogIndex) -> Void) {
    for (place, first) in earlierRuns.enumerated() {
      let isLast = place == earlierRuns.count - 1
      body(first, isLast ? base.index : earlierRuns[place + 1].index.previous)
    }
  }
}
