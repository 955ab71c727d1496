import TraceCore

/// A server's log as far as a replay knows it: the terms of its entries by index, and where it ends.
///
/// Terms are kept as runs, so that memory grows with the number of terms and not of entries.
struct ReplayedLog: Hashable {
  /// Entries of one term, or of unknown ones; a run ends where the next begins, the last one with the log.
  private struct Run: Hashable {
    var first: LogIndex
    var term: Term?
  }

  /// The most runs that are kept; the oldest are forgotten.
  static let runMaximum = 512

  /// In ascending order; the entries before the first run are unknown.
  private var runs: [Run]
  /// The last index; nil where the log may end anywhere.
  private(set) var last: LogIndex?
  /// The highest index whose acknowledgement another server has received.
  private(set) var heard = LogIndex.zero

  static let unknown = ReplayedLog(runs: [], last: nil)
  static let empty = ReplayedLog(runs: [], last: .zero)

  private init(runs: [Run], last: LogIndex?) {
    self.runs = runs
    self.last = last
  }

  /// A log of which only the last index, and possibly its term, is known.
  init(last: LogIndex, term: Term?) {
    self.init(runs: [], last: last)
    guard last > .zero, let term else { return }
    runs = [Run(first: last, term: term)]
  }

  /// The term of an entry; nil if it is unknown or there is no such entry.
  func term(at index: LogIndex) -> Term? {
    if let last, index > last { return nil }
    var k = runs.count - 1
    while k >= 0, runs[k].first > index { k -= 1 }
    return k >= 0 ? runs[k].term : nil
  }

  /// The position of an entry, for a report; nil if its term is unknown.
  func entry(at index: LogIndex) -> ReplayValue? {
    term(at: index).map { .position(LogPosition(term: $0, index: index)) }
  }

  var lastTerm: Term? {
    guard let last else { return nil }
    return last == .zero ? .zero : term(at: last)
  }

  /// Whether the log holds an entry of a term at an index; nil where that is unknown.
  ///
  /// Every log holds the position before its first entry.
  func contains(_ term: Term?, at index: LogIndex) -> Bool? {
    if index == .zero { return true }
    if let last, index > last { return false }
    guard let term else { return nil }
    if let own = self.term(at: index) {
      return RaftCondition.previousEntryMatches(prevLogTerm: term, termInLog: own)
    }
    return neighbour(contradicting: term, at: index) == nil ? nil : false
  }

  /// A neighboring entry that rules out this term at an index, because terms never decrease along a log.
  func neighbour(contradicting term: Term?, at index: LogIndex) -> LogPosition? {
    guard let term, last.map({ index <= $0 }) ?? true else { return nil }
    let firstLater = runs.firstIndex { $0.first > index } ?? runs.count
    if let next = runs[firstLater...].first(where: { $0.term != nil }), let later = next.term, later < term {
      return LogPosition(term: later, index: next.first)
    }
    if let previous = runs[..<firstLater].last(where: { $0.term != nil }), let earlier = previous.term,
      earlier > term
    {
      return LogPosition(term: earlier, index: previous.first)
    }
    return nil
  }

  /// The last index through which `term(at:)` stays what it is at an index.
  func endOfRun(at index: LogIndex) -> LogIndex {
    if let last, index > last { return LogIndex(.max) }
    var end = last ?? LogIndex(.max)
    for run in runs.reversed() {
      if run.first <= index { break }
      end = min(end, run.first.previous)
    }
    return end
  }

  /// The first index after another at which the two logs certainly hold entries of different terms.
  func firstDifference(from other: ReplayedLog, after index: LogIndex) -> LogIndex? {
    guard let last else { return nil }
    var compared = index
    while compared < last {
      let index = compared.next
      if let own = term(at: index), let theirs = other.term(at: index), own != theirs { return index }
      compared = min(endOfRun(at: index), other.endOfRun(at: index))
    }
    return nil
  }

  /// Forgets what follows an index, and where the log ends.
  mutating func forget(after index: LogIndex) {
    let index = last.map { min($0, index) } ?? index
    cut(after: index)
    runs.append(Run(first: index.next, term: nil))
    last = nil
  }

  /// Sets the end of the log; any entries beyond its old end are unknown.
  mutating func truncate(to index: LogIndex) {
    if let last, last < index { runs.append(Run(first: last.next, term: nil)) }
    cut(after: index)
    last = index
  }

  /// Notes that another server has received an acknowledgement through an index.
  mutating func noteHeard(through index: LogIndex) {
    heard = max(heard, last.map { min($0, index) } ?? index)
  }

  private mutating func cut(after index: LogIndex) {
    heard = min(heard, index)
    while let run = runs.last, run.first > index { runs.removeLast() }
  }

  /// Adds entries of one term, or of unknown terms, after an index at which the log ends.
  mutating func append(_ count: UInt64, of term: Term?, after index: LogIndex) {
    guard count > 0, index < LogIndex(.max) else { return }
    truncate(to: index)
    if runs.last?.term != term || runs.isEmpty { runs.append(Run(first: index.next, term: term)) }
    last = index.adding(count)
    if runs.count > Self.runMaximum { runs.removeFirst(runs.count - Self.runMaximum) }
  }

  /// Learns the term of an entry that was unknown.
  mutating func learn(_ term: Term, at index: LogIndex) {
    guard index > .zero, self.term(at: index) == nil, last.map({ index <= $0 }) ?? true else { return }
    var k = runs.count - 1
    while k >= 0, runs[k].first > index { k -= 1 }
    let end = k + 1 < runs.count ? runs[k + 1].first.previous : last
    var pieces: [Run] = []
    if k >= 0, runs[k].first < index { pieces.append(runs[k]) }
    pieces.append(Run(first: index, term: term))
    if end != index { pieces.append(Run(first: index.next, term: nil)) }
    if k >= 0 { runs.replaceSubrange(k...k, with: pieces) } else { runs.insert(contentsOf: pieces, at: 0) }
    if runs.count > Self.runMaximum { runs.removeFirst(runs.count - Self.runMaximum) }
  }

  /// Learns where the log ends.
  mutating func learnEnd(_ index: LogIndex, term: Term?) {
    if last != index { truncate(to: index) }
    if let term { learn(term, at: index) }
  }

  /// What is known of a log that may be either of the two.
  func joined(with other: ReplayedLog) -> ReplayedLog {
    if self == other { return self }
    var common: [Run] = []
    var (i, k) = (0, 0)
    while i < runs.count || k < other.runs.count {
      let next = min(
        i < runs.count ? runs[i].first : LogIndex(.max),
        k < other.runs.count ? other.runs[k].first : LogIndex(.max))
      if i < runs.count, runs[i].first == next { i += 1 }
      if k < other.runs.count, other.runs[k].first == next { k += 1 }
      let own = i > 0 ? runs[i - 1].term : nil
      let theirs = k > 0 ? other.runs[k - 1].term : nil
      let term = own == theirs ? own : nil
      if common.last.map({ $0.term != term }) ?? (term != nil) { common.append(Run(first: next, term: term)) }
    }
    var joined = ReplayedLog(runs: common, last: last == other.last ? last : nil)
    if last != other.last, let end = Self.lower(last, other.last) { joined.forget(after: end) }
    return joined
  }

  private static func lower(_ a: LogIndex?, _ b: LogIndex?) -> LogIndex? {
    guard let a, let b else { return a ?? b }
    return min(a, b)
  }
}
