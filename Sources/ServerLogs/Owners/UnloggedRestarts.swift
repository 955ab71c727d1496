/// Finds restarts whose own line is missing, by what only a new process shows: term 0, or a commit index of 0 or 1, behind greater ones.
///
/// Raft Figure 2. A server that forgets these while it runs has the same lines, so they prove no violation.
struct UnloggedRestarts {
  /// Of each server's present life, the latest term and how far it has committed or applied.
  private var reached: [LineOwner: (term: UInt64, index: UInt64)] = [:]

  /// Nil where a mapping's lines hide no start: none is missing, or they tell processes apart; or where its rules see to that.
  init?(_ mapping: LogMapping) {
    if mapping.isOfKnownSystem || mapping.dialect.isComplete || mapping.shapes.contains(where: \.tellsLife) {
      return nil
    }
  }

  /// Takes note of a line; returns whether it may be the first of a new life, and does not say so.
  mutating func isFirst(_ progress: OrderWatch.Progress, of owner: LineOwner) -> Bool {
    var known = reached[owner] ?? (0, 0)
    let hasFallen = progress.term == 0 && known.term > 0 || progress.commitIndex ?? .max < min(known.index, 2)
    if hasFallen || progress.isStart { known = (0, 0) }
    // A line that shows both by itself needs no other to be judged.
    let applied = progress.commitIndex == nil ? progress.appliedIndex ?? 0 : 0
    reached[owner] = (progress.term ?? known.term, max(known.index, progress.commitIndex ?? 0, applied))
    return hasFallen && !progress.isStart
  }
}
