/// An entry of a server's log, with the line that shows it there.
package struct HeldEntry: Sendable {
  /// How a line shows an entry.
  package enum Source: Sendable {
    case append
    case logEnd
    case snapshot
    /// The line lists the log, in which the entry follows one of this term.
    case listedLog(after: Observed<Term>)
  }

  package var entry: LogEntry
  /// Nil if the line is too old to be remembered.
  package var line: Cited<Source>?
  // Whether the server still has these values only if no line is missing, which the source does not declare.
  package var isTermCarried = false
  package var isPayloadCarried = false

  package init(_ entry: LogEntry, line: Cited<Source>?) {
    self.entry = entry
    self.line = line
  }

  /// The entry of an earlier line, in which each value is carried that the current line does not state too.
  func carried(beyond stated: HeldEntry?) -> HeldEntry {
    if let stated, stated.entry == entry { return stated }
    var held = self
    held.isTermCarried = entry.term.isKnown && entry.term != stated?.entry.term
    held.isPayloadCarried = entry.payload.isKnown && entry.payload != stated?.entry.payload
    return held
  }

  package var witness: Witness? {
    guard let line else { return nil }
    switch line.value {
    case .append: return line.witness(.appended(entry))
    case .listedLog(let previous):
      return previous.value.map { line.witness(.entryFollows(entry, prevTerm: $0)) }
    case .logEnd: return line.witness(.logEnd(LogEnd(index: .known(entry.index), term: entry.term)))
    case .snapshot:
      return line.witness(
        .installedSnapshot(Snapshot(lastIncludedIndex: entry.index, lastIncludedTerm: entry.term)))
    }
  }
}

extension TraceEvent {
  /// The entry at an index, if the state on this line shows it.
  package func statedEntry(at index: LogIndex) -> HeldEntry? {
    if let log = observedLog, let listed = log[index], listed.payload.isKnown || listed != log.entries.last {
      return HeldEntry(
        listed, line: Cited(.listedLog(after: log[index.previous]?.term ?? .unknown), by: self))
    }
    guard observation.lastLogIndex == .known(index), observation.lastLogTerm.isKnown else { return nil }
    return HeldEntry(LogEntry(index: index, term: observation.lastLogTerm), line: Cited(.logEnd, by: self))
  }
}

extension ObservedLog {
  fileprivate subscript(index: LogIndex) -> LogEntry? {
    guard index >= base.index else {
      return earlierRuns.last { $0.index <= index }.map { LogEntry(index: index, term: $0.term) }
    }
    guard index > base.index else { return base.term.isKnown ? base : nil }
    let offset = index.rawValue - base.index.rawValue - 1
    return offset < entries.count ? entries[Int(offset)] : nil
  }
}
