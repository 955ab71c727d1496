import TraceEvents

/// The known terms of one log's entries, kept as the latest few runs of equal terms.
struct CCFEntryTerms {
  private struct Run {
    var first: LogIndex
    var last: LogIndex
    var term: Term
  }

  private static let runMaximum = 64

  private var runs: [Run] = []

  func term(at index: LogIndex) -> Observed<Term> {
    Observed(runs.last { $0.first <= index && index <= $0.last }?.term)
  }

  /// Appends an entry, replacing any entries at and after its index.
  mutating func append(_ term: Observed<Term>, at index: LogIndex) {
    truncate(from: index)
    guard let term = term.value else { return }
    if let last = runs.last, last.term == term, last.last.next == index {
      runs[runs.count - 1].last = index
      return
    }
    runs.append(Run(first: index, last: index, term: term))
    if runs.count > Self.runMaximum { runs.removeFirst() }
  }

  mutating func truncate(from index: LogIndex) {
    while let last = runs.last, last.last >= index {
      if last.first >= index {
        runs.removeLast()
      } else {
        runs[runs.count - 1].last = index.previous
      }
    }
  }
}

/// The logs of the latest terms' leaders.
///
/// A leader's log only grows within its term, so the entries of a request from that term are known however late it arrives.
struct CCFLeaderLogs {
  private static let leaderMaximum = 64

  private var logs: [(term: Term, entries: CCFEntryTerms)] = []

  subscript(term: Term) -> CCFEntryTerms? { logs.last { $0.term == term }?.entries }

  /// Records the current log of a term's leader.
  mutating func note(_ entries: CCFEntryTerms, of term: Term) {
    if let known = logs.lastIndex(where: { $0.term == term }) {
      logs[known].entries = entries
      return
    }
    logs.append((term, entries))
    if logs.count > Self.leaderMaximum { logs.removeFirst() }
  }
}
