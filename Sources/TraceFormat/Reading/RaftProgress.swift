/// The highest term and index that a file has shown so far.
struct RaftProgress: Comparable {
  /// How often its servers have lost their state; such a file waits until the others have shown whether theirs have too.
  var resets = 0
  private var term = Term.zero
  private var index = LogIndex.zero

  static func < (a: RaftProgress, b: RaftProgress) -> Bool {
    (a.resets, a.term, a.index) < (b.resets, b.term, b.index)
  }

  mutating func advance(past events: Span<TraceEvent>) {
    for i in events.indices {
      if let term = events[i].observation.currentTerm.value, term > self.term { self.term = term }
      if let index = events[i].shownIndex, index > self.index { self.index = index }
    }
  }
}

extension TraceEvent {
  /// The highest index that the event shows of its own server's log.
  fileprivate var shownIndex: LogIndex? {
    switch kind {
    case .applied(let entry): entry.index
    case .committed(let commit): commit.index
    case .entriesAppended(let batch): batch.entries.last?.index ?? observation.commitIndex.value
    default: observation.commitIndex.value
    }
  }
}
