/// A follower that removes uncommitted entries, and appends them again from the same request (Raft §5.3).
struct RewrittenEntries: HalfStep {
  private let log: ShownLog
  private var next: LogIndex

  @inline(__always) init?(from index: LogIndex, _ state: borrowing CarriedState) {
    let isCommitted = index <= state.after.highestCommit?.value ?? .zero
    guard !isCommitted, index <= state.log.exactEnd ?? .zero else { return nil }
    log = state.log.shown
    next = index
  }

  mutating func take(_ event: TraceEvent) -> HalfStepProgress {
    guard case .entriesAppended(let batch) = event.kind, batch.isWhole, batch.entries.first?.index == next,
      let last = batch.entries.last
    else { return .isAnotherStep }
    let rewritten = batch.entries.prefix { $0.index <= log.lastKnownIndex }
    guard rewritten.allSatisfy({ log.holds($0) && !log.contradicts($0) }) else { return .isAnotherStep }
    next = last.index.next
    return last.index < log.lastKnownIndex ? .continues : .completes
  }

  func joined(_ held: [TraceEvent], last: TraceEvent) -> [TraceEvent] { [last] }
}
