/// A leader that writes a line for each entry that one advance commits, beginning with those of earlier terms (Raft §5.4.2).
struct EntrywiseCommit: HalfStep {
  private let term: Term
  private let log: ShownLog
  /// The last index with which it was elected; zero if unknown.
  private let lastInherited: LogIndex
  private var reached: LogIndex
  private(set) var unprovenHabit: PossibleHabit?

  /// Nil unless the entry is of an earlier term.
  @inline(__always) init?(_ commit: CommitAdvance, _ event: TraceEvent, _ state: borrowing CarriedState) {
    guard let term = event.termAfter ?? state.after.office?.term else { return nil }
    self.term = term
    log = state.log.shown
    let campaign = state.after.campaign.flatMap { $0.value.term == term ? $0.value.end.index.value : nil }
    lastInherited = campaign ?? state.after.office?.lastInherited ?? .zero
    reached = commit.index
    guard isInherited(commit) else { return nil }
  }

  mutating func take(_ event: TraceEvent) -> HalfStepProgress {
    guard event.termAfter.mayEqual(term) else { return .isAnotherStep }
    switch event.kind {
    case .applied(let entry) where entry.index <= reached: return .continues
    case .observed, .snapshotTaken, .persisted, .clientReturned:
      return event.shownCommit.mayEqual(reached) ? .continues : .isAnotherStep
    case .committed(let commit) where commit.index == reached.next:
      reached = commit.index
      unprovenHabit = .commitForEachEntry
      return isInherited(commit) ? .continues : .completes
    default: return .isAnotherStep
    }
  }

  func joined(_ held: [TraceEvent], last: TraceEvent) -> [TraceEvent] {
    let effects = held.filter { $0.kind.name != .committed }
    let commit = effects.isEmpty ? last : last.withOnlyTermAndRole
    return [commit] + effects.map(\.withoutCommitIndex)
  }

  private func isInherited(_ commit: CommitAdvance) -> Bool {
    guard let own = commit.entryTerm.or(log[commit.index].term).value else {
      return commit.index <= lastInherited
    }
    return own < term
  }
}
