/// A server's leadership of a term, which binds it until it leaves that term, even if it steps down before.
package struct Office {
  private let beginning: Cited<Term>
  /// Whether no line suggests that the server has stepped down.
  package private(set) var isHeld = true
  /// The longest log that a state of this term has shown.
  package var longest: Cited<(last: LogIndex, end: LogEnd)>? { boxedLongest?.wrappedValue }
  private var boxedLongest: Indirect<Cited<(last: LogIndex, end: LogEnd)>>?
  /// The highest commit index that a line of this term has shown.
  package private(set) var commitIndex: LogIndex?

  /// The last index of an earlier term, if the first line shows it; otherwise zero.
  package let lastInherited: LogIndex

  init(_ term: Term, shownBy event: TraceEvent) {
    beginning = Cited(term, by: event)
    lastInherited = event.observation.lastLog.value.flatMap { $0.term < term ? $0.index : nil } ?? .zero
  }

  package var term: Term { beginning.value }
  package var witness: Witness { beginning.witness(.leads(term)) }

  mutating func follow(_ event: TraceEvent, wonTerm: Term?) {
    let showsTerm = event.observation.currentTerm == .known(term)
    let isConfirmed = event.shownRole == .leader && event.termAfter ?? wonTerm == term
    isHeld = isConfirmed || isHeld && event.shownRole.mayEqual(.leader) && !event.mayLeave(term)
    guard showsTerm else { return }
    if let last = event.observation.lastHeldIndex, longest.map({ last > $0.value.last }) ?? true {
      boxedLongest = Indirect(wrappedValue: Cited((last, event.observation.logEnd), by: event))
    }
    if let commit = event.commitInShownTerm { commitIndex = max(commitIndex ?? .zero, commit) }
  }
}

extension TraceEvent {
  /// The commit index at the moment of the observation; what an event does may happen in a later term than the state before it.
  package var commitInShownTerm: LogIndex? {
    observation.moment == .after ? shownCommit : observation.commitIndex.value
  }

  /// Whether a candidate or a leader of a term may have lost that role by this event, although the line need not say so.
  func mayLeave(_ term: Term) -> Bool {
    guard observation.currentTerm.agrees(with: .known(term)) else { return true }
    switch kind {
    case .roleChanged, .campaignStarted, .logTruncated, .snapshotInstalled: return true
    case .leaderObserved(let leader): return leader != server
    case .voteDecided(let vote): return !vote.isPreVote && vote.term.value.map { $0 > term } ?? true
    case .entriesAppended(let batch): return batch.entries.contains { !$0.term.agrees(with: .known(term)) }
    case .messageSent(let message), .messageReceived(let message):
      return message.term.value.map { $0 > term } ?? (message.source != server)
    default: return committedEntry?.term.value ?? .zero > term
    }
  }
}
