import TraceCore

/// The entries that a server may have in its log, judging by every message that has reached it.
///
/// Raft §5.3: a server gets an entry only from a leader's request or snapshot, or creates it as leader.
struct PossibleLog {
  /// No entry that the server had at its first start is of a later term.
  private(set) var initialTerm = Term(.max)
  /// By the term of the entries, the highest index that the server was offered or has sent.
  private var lastIndices: [Term: LogIndex] = [:]
  /// Any entry up to this index may have arrived in a snapshot, or in a request that does not list its entries.
  private var unlistedIndex = LogIndex.zero
  private var hasUnlistedEntries = false
  private var ledTerms: Set<Term> = []

  mutating func limitInitialTerm(to term: Term) { initialTerm = min(initialTerm, term) }

  mutating func noteMayLead(_ term: Term) { ledTerms.insert(term) }

  /// Includes what a leader's request brings.
  mutating func offer(_ message: Message) {
    switch message.body {
    case .installSnapshotRequest(let request):
      unlistedIndex = max(unlistedIndex, request.snapshot.lastIncludedIndex)
    case .appendEntriesRequest(let request):
      if !request.entries.isWhole { unlistedIndex = max(unlistedIndex, request.reach ?? LogIndex(.max)) }
      if !request.entries.isWhole || request.entries.entries.contains(where: { !$0.term.isKnown }) {
        hasUnlistedEntries = true
      }
      var later: Term?
      for entry in request.entries.entries.reversed() {
        guard let term = entry.term.value else {
          unlistedIndex = max(unlistedIndex, entry.index)
          continue
        }
        if term != later { lastIndices[term] = max(lastIndices[term] ?? .zero, entry.index) }
        later = term
      }
    default: break
    }
  }

  /// Whether a message has shown the server this entry or a later one of the same term.
  func hasSeen(_ entry: LogPosition) -> Bool { lastIndices[entry.term] ?? .zero >= entry.index }

  /// Whether the server may have got an entry since its first start, other than in a snapshot.
  func mayHaveGotAsEntry(_ entry: LogPosition) -> Bool {
    hasUnlistedEntries || hasSeen(entry) || ledTerms.contains(entry.term)
  }

  /// Whether the server may have got an entry since its first start.
  func mayHaveGot(_ entry: LogPosition) -> Bool {
    entry.index <= unlistedIndex || hasSeen(entry) || ledTerms.contains(entry.term)
  }
}
