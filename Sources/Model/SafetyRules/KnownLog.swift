package import TraceEvents

/// What is known of a log: the terms of some entries, and perhaps its end.
///
/// Raft §5.3 and §7. A snapshot is a log of which only the last entry's term is known.
package struct KnownLog: Equatable, Sendable {
  /// Consecutive entries of one term.
  package struct Run: Equatable, Sendable {
    package let first: LogIndex
    package let last: LogIndex
    package let term: Term

    package init(from first: LogIndex, through last: LogIndex, term: Term) {
      self.first = first
      self.last = last
      self.term = term
    }
  }

  /// The terms of older entries become unknown.
  package static let runMaximum = 16
  package static var unknown: KnownLog { KnownLog() }

  // The last run is kept apart, so that a log shares the others with its earlier versions.
  private var earlierRuns: [Run] = []
  private var lastRun = Run(from: .zero, through: .zero, term: .zero)
  /// The last index; nil if further entries may follow the known ones.
  package var end: LogIndex?

  private init() {}

  /// A log that is known only by its end.
  package init(endingAt index: LogIndex, term: Term?) {
    append(term == .zero ? nil : term, from: index, through: index)
  }

  /// A whole log.
  package init(terms: [Term]) {
    end = .zero
    for term in terms { append(term, from: reach.next, through: reach.next) }
  }

  /// The highest index that the log is known to have.
  package var reach: LogIndex { end ?? lastRun.last }

  /// The last entry whose term is known; entry 0 if there is none.
  package var lastKnown: LogPosition { LogPosition(term: lastRun.term, index: lastRun.last) }

  /// The last entry, by which an election compares logs.
  package var last: LogPosition? { end == lastRun.last ? lastKnown : nil }

  /// The runs that reach an index or lie after it.
  package func runs(from index: LogIndex) -> [Run] {
    guard lastRun.last >= max(index, LogIndex(1)) else { return [] }
    return lastRun.first <= index ? [lastRun] : earlierRuns.filter { $0.last >= index } + [lastRun]
  }

  package func term(at index: LogIndex) -> Term? {
    guard index > .zero else { return .zero }
    guard index < lastRun.first else { return index <= lastRun.last ? lastRun.term : nil }
    guard let run = earlierRuns.last(where: { $0.first <= index }), index <= run.last else { return nil }
    return run.term
  }

  /// Whether the log has an entry; nil if that is unknown.
  package func holds(_ entry: LogPosition) -> Bool? {
    if let own = term(at: entry.index) { return own == entry.term }
    if let end, end < entry.index { return false }
    // Terms never decrease along a log.
    func rulesOut(_ run: Run) -> Bool {
      entry.index < run.first ? entry.term > run.term : entry.term < run.term
    }
    return rulesOut(lastRun) || earlierRuns.contains(where: rulesOut) ? false : nil
  }

  /// The terms that the entry at an index can have, because terms never decrease along a log.
  package func possibleTerms(at index: LogIndex) -> ClosedRange<Term> {
    let runs = runs(from: .zero)
    let lowest = runs.last { $0.first <= index }?.term ?? .zero
    let highest = runs.first { $0.last >= index }?.term ?? Term(.max)
    return min(lowest, highest)...max(lowest, highest)
  }

  /// The first known entry from an index on that another log lacks.
  package func firstEntry(from index: LogIndex = .zero, where isLacking: (LogPosition) -> Bool)
    -> LogPosition?
  {
    for run in runs(from: index) {
      var held = LogPosition(term: run.term, index: max(run.first, index))
      var lacking = LogPosition(term: run.term, index: run.last)
      if isLacking(held) { return held }
      guard isLacking(lacking) else { continue }
      while held.index.next < lacking.index {
        let half = (lacking.index.rawValue - held.index.rawValue) / 2
        let middle = LogPosition(term: run.term, index: held.index.adding(half))
        if isLacking(middle) { lacking = middle } else { held = middle }
      }
      return lacking
    }
    return nil
  }

  /// The first entry that a later version of the log has removed or replaced.
  package func firstEntry(missingFrom later: KnownLog) -> LogPosition? {
    let hasSameRuns = later.lastRun.first == lastRun.first && later.earlierRuns == earlierRuns
    if hasSameRuns, later.holds(lastKnown) == true { return nil }
    return firstEntry { later.holds($0) == false }
  }

  /// Adds entries of one term in place of all from the first of them on.
  ///
  /// Some servers show term 0 for an entry that they have compacted, so it counts only if all earlier entries have it.
  package mutating func append(_ term: Term?, from first: LogIndex, through last: LogIndex) {
    truncate(from: first)
    end = last
    let continuesTermZero = lastRun.term == .zero && first == lastRun.last.next
    guard let term, term > .zero || continuesTermZero, last > .zero else { return }
    let extendsRun = term == lastRun.term && lastRun.last > .zero
    if extendsRun { return lastRun = Run(from: lastRun.first, through: last, term: term) }
    if lastRun.last > .zero { earlierRuns.append(lastRun) }
    if earlierRuns.count == Self.runMaximum { earlierRuns.removeFirst() }
    lastRun = Run(from: first, through: last, term: term)
  }

  package mutating func truncate(from index: LogIndex) {
    while lastRun.first >= index, lastRun.last > .zero {
      lastRun = earlierRuns.popLast() ?? Self.unknown.lastRun
    }
    lastRun = Run(from: lastRun.first, through: min(lastRun.last, index.previous), term: lastRun.term)
    end = index.previous
  }
}
