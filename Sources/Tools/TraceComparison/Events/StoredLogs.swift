import TraceEvents

/// The logs that one server's events list; a log shares its entries with the previous one, unless it replaces some.
struct StoredLogs {
  struct Log: Equatable {
    let base: LogEntry
    let earlierRuns: [LogEntry]
    /// The places of its entries in `entries`.
    let places: Range<Int>
  }

  private var logs: [Log] = []
  private(set) var entries: [LogEntry] = []
  private var runCount = 0

  /// The memory in use, in bytes.
  var size: Int {
    logs.count * MemoryLayout<Log>.stride + (entries.count + runCount) * MemoryLayout<LogEntry>.stride
  }

  /// Returns the number of the log.
  mutating func add(_ log: ObservedLog) -> Int {
    let start = sharedStart(of: log) ?? entries.count
    entries += log.entries.dropFirst(entries.count - start)
    let stored = Log(base: log.base, earlierRuns: log.earlierRuns, places: start..<start + log.entries.count)
    if stored != logs.last {
      logs.append(stored)
      runCount += stored.earlierRuns.count
    }
    return logs.count - 1
  }

  /// The place in the previous log from which the stored entries are those of a log, as far as both reach.
  private func sharedStart(of log: ObservedLog) -> Int? {
    guard let previous = logs.last, log.base.index >= previous.base.index else { return nil }
    let compactedCount = log.base.index.rawValue - previous.base.index.rawValue
    guard compactedCount <= previous.places.count else { return nil }
    let start = previous.places.lowerBound + Int(compactedCount)
    return zip(entries[start...], log.entries).allSatisfy(==) ? start : nil
  }

  subscript(number: Int) -> ObservedLog {
    var log = ObservedLog(base: logs[number].base, entries: Array(entries[logs[number].places]))
    log.earlierRuns = logs[number].earlierRuns
    return log
  }
}

extension ObservedLog {
  /// The first index at which two logs show entries that differ, with the entry of each.
  ///
  /// Where a log ends is compared as `lastLogIndex`, and where it begins as `snapshotIndex`.
  func firstDifference(from other: ObservedLog, in fields: FieldSet) -> Sides<LogEntry>? {
    func difference(at stated: LogEntry) -> Sides<LogEntry>? {
      guard let a = entry(at: stated.index), let b = other.entry(at: stated.index) else { return nil }
      let differsInTerm = fields.contains(.entryTerm) && a.term.differs(from: b.term)
      let differsInPayload = fields.contains(.payload) && a.payload.differs(from: b.payload)
      return differsInTerm || differsInPayload ? Sides(a: a, b: b) : nil
    }
    // Within a run the term stays the same, so a difference begins at an entry that one of the logs states.
    let stated = [earlierRuns, other.earlierRuns, [base], [other.base], entries, other.entries]
    let firsts = stated.compactMap { $0.lazy.compactMap(difference).first }
    return firsts.min { $0.a.index < $1.a.index }
  }

  private func entry(at index: LogIndex) -> LogEntry? {
    if index == base.index { return base }
    if index < base.index {
      return earlierRuns.last { $0.index <= index }.map { LogEntry(index: index, term: $0.term) }
    }
    let place = index.rawValue - base.index.rawValue - 1
    return place < entries.count ? entries[Int(place)] : nil
  }
}
