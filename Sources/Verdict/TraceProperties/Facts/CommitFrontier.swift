import TraceCore

/// The commits that no other commit implies.
///
/// A mark is the index or the term of a committed entry. "Committed through `mark`, in a term of at most
/// `bound`" implies every lower mark with a later bound. The facts are sorted by bound with strictly rising
/// marks, so there is at most one per term and every query is a binary search.
struct CommitFrontier<Mark: Comparable> {
  private struct Fact {
    var mark: Mark
    var commit: CommitFact
  }

  private var facts: [Fact] = []

  /// The commit with the highest mark among those of a term below the given one.
  func highest(below term: Term) -> (mark: Mark, commit: CommitFact)? {
    let i = position(of: term)
    return i == 0 ? nil : (facts[i - 1].mark, facts[i - 1].commit)
  }

  /// The commit with the highest mark among those of the given term or an earlier one.
  func highest(through term: Term) -> (mark: Mark, commit: CommitFact)? {
    let i = position(of: term)
    guard i < facts.count, facts[i].commit.bound == term else { return highest(below: term) }
    return (facts[i].mark, facts[i].commit)
  }

  /// Adds a commit and drops those that it implies.
  mutating func insert(_ commit: CommitFact, mark: Mark) {
    if isImplied(mark, commit.bound) { return }
    let start = position(of: commit.bound)
    var end = start
    while end < facts.count, facts[end].mark <= mark { end += 1 }
    facts.replaceSubrange(start..<end, with: CollectionOfOne(Fact(mark: mark, commit: commit)))
  }

  /// Whether a commit through this mark, in a term of at most this bound, would add nothing.
  func isImplied(_ mark: Mark, _ bound: Term) -> Bool {
    let last = facts.count - 1
    if last >= 0, facts[last].commit.bound <= bound { return facts[last].mark >= mark }
    let i = position(of: bound)
    if i < facts.count, facts[i].commit.bound == bound, facts[i].mark >= mark { return true }
    return i > 0 && facts[i - 1].mark >= mark
  }

  /// The number of facts with a bound below the given term.
  private func position(of term: Term) -> Int {
    facts.partitioningIndex { $0.commit.bound >= term }
  }
}
