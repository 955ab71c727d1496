package import TraceEvents
import TraceHistory

/// A leader that was elected without entries that another server held (Raft §5.4).
package struct ElectionWithoutEntries: ServerFact {
  package var server: ServerID
  package var term: Term
  /// The server that held the entries, up to `holderIndex`.
  package var holder: ServerID
  package var leaderEnd: LogPosition
  package var holderIndex: LogIndex
  package var wereCommitted: Bool
  /// How many writes clients had seen succeed before the election.
  package var acknowledgements: Int?
  package var lines: [SourcePosition] = []

  package init(_ entries: AbandonedEntries) {
    server = entries.leader
    term = entries.term
    holder = entries.holder
    leaderEnd = entries.elected.end
    holderIndex = entries.held.index
    wereCommitted = entries.wereCommitted
    acknowledgements = entries.acknowledged?.count
    lines =
      [entries.acknowledged?.at, entries.held.at, entries.elected.at.position].compactMap { $0 }.uniqued
  }

  package var count: Int { Int(clamping: holderIndex.rawValue - leaderEnd.index.rawValue) }
  package var datingLines: [SourcePosition] { Array(lines.suffix(1)) }
  package var needsAllLines: Bool { true }
}
