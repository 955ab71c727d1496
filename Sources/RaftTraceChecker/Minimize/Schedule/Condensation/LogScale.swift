import TraceFormat

/// A condensed numbering of a log, which merges each index with the last kept index at or before it.
///
/// All logs and messages are renumbered alike and in order. Raft's comparisons are therefore preserved, provided that each merged
/// index has the term of its kept one. Entries before the first kept index vanish.
struct LogScale {
  /// The kept indices, in ascending order.
  let kept: [LogIndex]

  /// The index in the condensed log; 0 before the first kept entry.
  func callAsFunction(_ index: LogIndex) -> LogIndex {
    LogIndex(UInt64(kept.partitioningIndex { $0 > index }))
  }

  func keeps(_ index: LogIndex) -> Bool {
    let number = self(index)
    return number > .zero && kept[Int(number.rawValue) - 1] == index
  }

  /// The condensed index of the first kept entry at or after an index.
  func following(_ index: LogIndex) -> LogIndex { self(index.previous).next }

  /// A condensed index with its term, which becomes 0 if the index becomes 0.
  func position(_ index: Observed<LogIndex>, _ term: Observed<Term>) -> (Observed<LogIndex>, Observed<Term>) {
    let index = index.map { self($0) }
    return (index, index == .known(.zero) && term.isKnown ? .known(.zero) : term)
  }

  func entries(_ entries: [LogEntry]) -> [LogEntry] {
    entries.filter { keeps($0.index) }.map { entry in
      var entry = entry
      entry.index = self(entry.index)
      return entry
    }
  }

  func batch(_ batch: EntryBatch) -> EntryBatch {
    let entries = entries(batch.entries)
    return EntryBatch(count: batch.isWhole ? .known(entries.count) : batch.count, entries: entries)
  }
}
