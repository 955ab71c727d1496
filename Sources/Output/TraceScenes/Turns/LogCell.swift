import RaftTraceChecker
package import TraceFormat

/// Neighboring entries of a log that look alike, or its snapshot.
package struct LogCell: Equatable, Sendable {
  package var indices: ClosedRange<LogIndex>
  /// Nil if it is unknown, or if the entries have several; for a snapshot, its last.
  package var term: Term?
  package var isSnapshot = false
  package var isCommitted = false
  /// Whether the earlier state that is drawn lacks these entries.
  package var isChanged = false

  package var count: UInt64 { indices.upperBound.rawValue - indices.lowerBound.previous.rawValue }

  package init(indices: ClosedRange<LogIndex>, term: Term?) {
    self.indices = indices
    self.term = term
  }
}

extension ServerValues {
  /// Zero if the log has no snapshot.
  package var snapshotEnd: LogIndex {
    min(log.snapshotIndex.value ?? keptSnapshot ?? .zero, log.lastKnownIndex)
  }

  /// Whether no line has shown anything of the log.
  package var hidesLog: Bool { !log.end.isKnown && log.lastKnownIndex == .zero }

  /// The first index at which the log is known to differ from an earlier one; nil if there is none.
  package func firstChange(since earlier: ServerValues?) -> LogIndex? {
    guard let earlier else { return nil }
    let conflicts = log.runs.flatMap { run in
      earlier.log.runs.filter { $0.term != run.term && $0.indices.overlaps(run.indices) }
        .map { max($0.indices.lowerBound, run.indices.lowerBound) }
    }
    let growth = earlier.log.end.value.flatMap { $0 < log.lastKnownIndex ? $0.next : nil }
    let cut = log.end.value.flatMap { $0 < earlier.log.lastKnownIndex ? $0.next : nil }
    return (conflicts + growth.asList + cut.asList).min()
  }

  /// The entries of an earlier log that this one has removed or replaced; nil if there are none.
  func loss(since earlier: ServerValues?) -> ChapterFact.Entries? {
    guard let log = earlier?.log, let first = firstChange(since: earlier), first <= log.lastKnownIndex else {
      return nil
    }
    let last = log.lastKnownIndex
    return ChapterFact.Entries(
      indices: first...last, term: log[first].term == log[last].term ? log[last].term.value : nil)
  }

  /// The indices after which the look of the log changes.
  package func boundaries(since earlier: ServerValues?) -> [LogIndex] {
    let runs = log.runs.flatMap { [$0.indices.lowerBound.previous, $0.indices.upperBound] }
    let marks = [commit, firstChange(since: earlier)?.previous].compactMap(\.self)
    let inner = (runs + marks).filter { $0 > snapshotEnd && $0 < log.lastKnownIndex }
    return Set(inner + [snapshotEnd, log.lastKnownIndex]).subtracting([.zero]).sorted()
  }

  /// One cell for each column that the log reaches, and one for all columns of its snapshot.
  package func cells(in columns: [ClosedRange<LogIndex>], since earlier: ServerValues?) -> [LogCell] {
    let change = firstChange(since: earlier)
    return columns.filter { $0.lowerBound <= log.lastKnownIndex }.reduce(into: []) { cells, column in
      let last = min(column.upperBound, log.lastKnownIndex)
      let isSnapshot = last <= snapshotEnd
      let first = isSnapshot ? (cells.popLast()?.indices ?? column).lowerBound : column.lowerBound
      let hasOneTerm = log[first].term == log[last].term
      var cell = LogCell(indices: first...last, term: isSnapshot || hasOneTerm ? log[last].term.value : nil)
      cell.isSnapshot = isSnapshot
      cell.isCommitted = isSnapshot || last <= commit ?? .zero
      cell.isChanged = change.map { $0 <= last && (isSnapshot || $0 <= first) } ?? false
      cells.append(cell)
    }
  }
}

extension [ClosedRange<LogIndex>] {
  /// The stretches from index 1 on that end at these indices, which must rise.
  package init(endingAt ends: some Collection<LogIndex>) {
    self = zip([LogIndex.zero] + ends, ends).map { $0.next...$1 }
  }

  /// One for each index up to a last one.
  package init(eachThrough last: LogIndex) {
    self.init(endingAt: stride(from: 1, through: last.rawValue, by: 1).map { LogIndex($0) })
  }
}
