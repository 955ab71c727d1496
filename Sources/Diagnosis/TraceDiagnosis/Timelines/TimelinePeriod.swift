package import TraceEvents
package import TraceHistory

/// A time in which the answer to a question about a server or the cluster stays the same.
package struct TimelinePeriod<Condition: Hashable & Sendable>: Sendable {
  package var condition: Condition
  /// On the group's common clock.
  package var during: Interval
  package var isGuess = false
  /// Whether the condition may have lasted longer.
  package var isLowerBound = false
  /// The term of a role or a leader.
  package var term: Term?
  /// The claim behind it; nil if the history's lines show it.
  package var claim: Int?
  /// The line that shows its beginning.
  package var line: SourcePosition?
}

extension TimelinePeriod {
  init(_ condition: Condition, by claim: Claim) {
    self.init(
      condition: condition, during: claim.during, isGuess: claim.isGuess, term: claim.says.term,
      claim: claim.id, line: claim.lines.first)
  }

  /// The part between two times, which may be empty.
  func part(from begin: WallTime = .distantPast, to end: WallTime = .distantFuture) -> Self {
    var part = self
    let begin = max(begin, during.begin)
    part.during = Interval(begin, max(begin, min(end, during.end)))
    return part
  }
}

/// Operations on periods that are in order and do not overlap.
extension Array {
  package func overlapping<C>(_ time: Interval) -> ArraySlice<Element> where Element == TimelinePeriod<C> {
    let first = partitioningIndex { $0.during.end > time.begin }
    return self[first..<Swift.max(first, partitioningIndex { $0.during.begin >= time.end })]
  }

  /// Cuts a period out of those that it overlaps, except where they have one of some conditions.
  mutating func cover<C>(with period: Element, sparing spared: [C] = []) where Element == TimelinePeriod<C> {
    var period = period
    for other in overlapping(period.during).filter({ spared.contains($0.condition) }) {
      cover(with: period.part(to: other.during.begin))
      period = period.part(from: other.during.end)
    }
    guard period.during.length > .zero else { return }
    let places = overlapping(period.during).indices
    var head = self[places].first?.part(to: period.during.begin)
    var tail = self[places].last?.part(from: period.during.end)
    head?.isLowerBound = true
    tail?.isLowerBound = true
    replaceSubrange(places, with: (head.asList + [period] + tail.asList).filter { $0.during.length > .zero })
  }

  mutating func relocate<C>(_ move: (SourcePosition) -> SourcePosition) where Element == TimelinePeriod<C> {
    for i in indices { self[i].line = self[i].line.map(move) }
  }
}
