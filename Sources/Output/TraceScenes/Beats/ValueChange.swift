import RaftTraceChecker
import TraceFormat

/// A change of one server's values.
struct ValueChange {
  let place: Int
  let server: ServerID
  let before: ServerValues
  let after: ServerValues

  func brings(_ value: ServerValues.Value) -> Bool { after.shows(value) && !before.shows(value) }

  /// The values that are new, of those that a storyboard can frame.
  var news: [(server: ServerID, value: ServerValues.Value)] {
    let last = after.log.lastKnownIndex
    let values: [ServerValues.Value?] = [
      after.term.map { .term($0) }, after.term.map { .leads($0) },
      after.vote.value.map { .vote($0, in: nil) },
      after.commit.map { .commit($0) }, .entry(after.log[last]),
      after.log.end.isKnown ? .noEntry(last.next) : nil,
    ]
    return values.compactMap { $0 }.filter(brings).map { (server, $0) }
  }
}

extension [ValueChange] {
  /// The first change after a place that replaces an entry which a server had committed.
  func overwrite(after start: Int, at indices: [LogIndex]) -> (change: ValueChange, index: LogIndex)? {
    var committed: [LogIndex: Observed<Term>] = [:]
    // A server may remove the entry in one step, and append the other in the next.
    var held: [ServerID: [LogIndex: Observed<Term>]] = [:]
    for change in self {
      for index in indices {
        let had = change.before.log[index].term.or(held[change.server]?[index] ?? .unknown)
        let has = change.after.log[index].term
        held[change.server, default: [:]][index] = has.or(had)
        if change.place > start, had.isKnown, committed[index] == had, !has.agrees(with: had) {
          return (change, index)
        }
        if has.isKnown, committed[index] == nil, change.after.commit ?? .zero >= index {
          committed[index] = has
        }
      }
    }
    return nil
  }
}
