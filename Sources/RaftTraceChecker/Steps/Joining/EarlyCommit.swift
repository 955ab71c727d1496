/// A follower that writes the commit of a request before its entries (Raft Figure 2, AppendEntries RPC).
struct EarlyCommit: HalfStep {
  private var index: LogIndex
  private let term: Observed<Term>

  /// - Parameter isHabit: whether the program has done so before. Only then is a commit within the log held back, because a
  ///   wrong commit and a later repair leave the same lines.
  @inline(__always) init?(
    _ commit: CommitAdvance, _ event: TraceEvent, _ state: borrowing CarriedState, isHabit: Bool
  ) {
    let end = event.observation.lastHeldIndex ?? state.log.endMaximum
    guard isHabit || commit.index > end ?? commit.index else { return nil }
    index = commit.index
    term = event.observation.currentTerm
  }

  mutating func take(_ event: TraceEvent) -> HalfStepProgress {
    guard event.observation.currentTerm.agrees(with: term) else { return .isAnotherStep }
    switch event.kind {
    case .committed(let commit) where commit.index == index.next:
      index = commit.index
      return .continues
    case .logTruncated(let first) where first <= index: return .continues
    case .snapshotInstalled(let snapshot) where snapshot.lastIncludedIndex == index: return .completes
    case .entriesAppended(let batch):
      guard let first = batch.entries.first, let last = batch.entries.last, first.index <= index else {
        return .isAnotherStep
      }
      return last.index < index ? .continues : .completes
    default: return .isAnotherStep
    }
  }

  func joined(_ held: [TraceEvent], last: TraceEvent) -> [TraceEvent] {
    let changes = held.filter { $0.kind.name != .committed } + [last]
    let commits = held.filter { $0.kind.name == .committed }
    return changes.map(\.withoutCommitIndex) + commits.map(\.withOnlyTermAndRole)
  }
}
