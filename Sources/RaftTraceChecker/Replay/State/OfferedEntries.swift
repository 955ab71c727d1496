/// The upper bound of a server's log: the entries that any message may have brought it.
///
/// Raft §5.3: a server gets an entry only from a leader's request or snapshot, or creates it as leader.
struct OfferedEntries {
  /// No entry that the server had at its first start is of a later term.
  var initialTerm = Term(.max)
  /// By the term of the entries, the highest index that the server was offered or has sent.
  private var lastIndices: [Term: LogIndex] = [:]
  /// Any entry up to this index may have arrived in a snapshot, or in a request that does not list its entries.
  var unlistedIndex = LogIndex.zero
  var hasUnlistedEntries = false
  /// The highest index and the highest term in the logs that summaries have shown.
  var summarized = LogPosition.zero
  var ledTerms: Set<Term> = []

  mutating func noteMayLead(_ term: Term) { ledTerms.insert(term) }

  /// Includes what a leader's request brings.
  mutating func add(_ message: Message) {
    guard let request = message.body.append else {
      return unlistedIndex = max(unlistedIndex, message.body.reachedIndex ?? .zero)
    }
    if !request.entries.isWhole { addUnlisted(through: request.reach ?? LogIndex(.max)) }
    var later: Term?
    for entry in request.entries.entries.reversed() where later == nil || entry.term.value != later {
      later = entry.term.value
      if let later {
        lastIndices[later] = max(lastIndices[later] ?? .zero, entry.index)
      } else {
        addUnlisted(through: entry.index)
      }
    }
  }

  /// Includes every log with this last entry, which may be unknown.
  mutating func addLog(endingAt index: LogIndex?, term: Term?) {
    summarized.index = max(summarized.index, index ?? LogIndex(.max))
    summarized.term = max(summarized.term, term ?? Term(.max))
  }

  private mutating func addUnlisted(through index: LogIndex) {
    unlistedIndex = max(unlistedIndex, index)
    hasUnlistedEntries = true
  }

  /// Whether a message has shown the server this entry or a later one of the same term.
  func hasSeen(_ entry: LogPosition) -> Bool { lastIndices[entry.term] ?? .zero >= entry.index }
}
