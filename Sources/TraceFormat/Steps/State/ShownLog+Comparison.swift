/// Compares a log with entries and with other logs, as the rules of Raft §5.3 do.
extension ShownLog {
  package var last: LogIndex? { end.value }
  package var lastEntry: LogPosition? { last.flatMap(position) }

  /// A log of which only the last index, and possibly its term, is known.
  package init(last: LogIndex, term: Term?) {
    self.init()
    setEnd(last, term: term)
  }

  package func knownTerm(at index: LogIndex) -> Term? { term(at: index).value }

  /// Every log holds the position before its first entry.
  package func position(at index: LogIndex) -> LogPosition? {
    index == .zero ? .zero : knownTerm(at: index).map { LogPosition(term: $0, index: index) }
  }

  /// Whether the log holds an entry of a term at an index; nil where that is unknown.
  package func contains(_ term: Term?, at index: LogIndex) -> Bool? {
    if index == .zero { return true }
    if let last, index > last { return false }
    guard let term else { return nil }
    if let own = knownTerm(at: index) {
      return RaftCondition.previousEntryMatches(prevLogTerm: term, termInLog: own)
    }
    return neighbour(contradicting: term, at: index) == nil ? nil : false
  }

  /// A neighboring entry that rules out this term at an index, because terms never decrease along a log.
  package func neighbour(contradicting term: Term?, at index: LogIndex) -> LogPosition? {
    guard let term, index <= last ?? index else { return nil }
    let run = runs.first { $0.indices.lowerBound > index ? $0.term < term : $0.term > term }
    return run.map { LogPosition(term: $0.term, index: $0.indices.lowerBound) }
  }

  /// The last index through which the term stays what it is at an index, known or not.
  package func endOfRun(at index: LogIndex) -> LogIndex {
    let place = runs.partitioningIndex { $0.indices.upperBound >= index }
    guard place < runs.count else { return LogIndex(.max) }
    return runs[place].indices.contains(index)
      ? runs[place].indices.upperBound : runs[place].indices.lowerBound.previous
  }

  /// The first index after another at which the two logs certainly hold entries of different terms.
  package func firstDifference(from other: ShownLog, after index: LogIndex) -> LogIndex? {
    var compared = index
    while compared < last ?? .zero {
      let index = compared.next
      if !term(at: index).agrees(with: other.term(at: index)) { return index }
      compared = min(endOfRun(at: index), other.endOfRun(at: index))
    }
    return nil
  }
}
