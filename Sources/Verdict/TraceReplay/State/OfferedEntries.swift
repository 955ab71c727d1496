import TraceCore

/// The upper bound of a server's log: the entries that any message may have brought it.
///
/// Raft §5.3: a server gets an entry only from a leader's request or snapshot, or creates it as leader.
struct OfferedEntries {
  /// No entry that the server had at its first start is of a later term.
  fileprivate var initialTerm = Term(.max)
  /// By the term of the entries, the highest index that the server was offered or has sent.
  private var lastIndices: [Term: LogIndex] = [:]
  /// Any entry up to this index may have arrived in a snapshot, or in a request that does not list its entries.
  fileprivate var unlistedIndex = LogIndex.zero
  fileprivate var hasUnlistedEntries = false
  /// The highest index and the highest term in the logs that summaries have shown.
  fileprivate var summarized = LogPosition.zero
  fileprivate var ledTerms: Set<Term> = []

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

extension Step {
  func mayHold(_ entry: LogPosition) -> Bool {
    let mayBeBootstrap =
      entry.term == Term(1) && (entry.index <= group.lastFoundingIndex || !group.hasVoteInFirstTerm)
    return entry.index <= server.offered.unlistedIndex || mayHaveListed(entry) || mayBeBootstrap
      || membership.mayHaveLedAlone(entry.term)
  }

  /// Whether the server may have had an entry other than through a snapshot.
  func mayHaveHeld(_ entry: LogPosition) -> Bool { server.offered.hasUnlistedEntries || mayHaveListed(entry) }

  private func mayHaveListed(_ entry: LogPosition) -> Bool {
    let end = server.offered.summarized
    let isSummarized = end.index > .zero && entry.index <= end.index && entry.term <= end.term
    return isSummarized || server.offered.hasSeen(entry) || server.offered.ledTerms.contains(entry.term)
      || mayPredate(entry.term)
  }

  /// Whether the server may have got messages of a term before the trace began or resumed.
  func mayPredate(_ term: Term) -> Bool {
    guard term <= server.offered.initialTerm else { return false }
    guard let beginning = server.beginning, let election = group[term].election else { return true }
    return election.input != beginning.input || election.count < beginning.count
  }

  /// Whether a request of a term may have reached the running process in a gap.
  func mayHaveUnseenRequest(of term: Term) -> Bool { server.followsGap && mayPredate(term) }

  func limitInitialTerm(to term: Term) {
    if server.hasEveryMessage, !server.mayHaveUnseenRequest {
      server.offered.initialTerm = min(server.offered.initialTerm, term)
    }
  }

  /// Takes in the end of a log that its server shows before term 1 can have a leader.
  func noteFounding(_ last: LogPosition?) {
    if let last, last.term == Term(1) { group.lastFoundingIndex = max(group.lastFoundingIndex, last.index) }
  }

  /// Lowers `firstNewIndex` to the first entry that was created during the trace.
  func noteNewEntries(of request: AppendEntriesRequest) {
    for entry in request.entries.entries {
      guard entry.index < server.firstNewIndex else { return }
      if let term = entry.term.value, !mayPredate(term) { server.firstNewIndex = entry.index }
    }
  }

  /// Adds the entries of every open request that the server may accept, in any order.
  func offerOpenRequests() {
    var hasGrown = false
    for i in process.requests.open.indices where !process.requests.open[i].value.isOffered {
      let message = process.requests.open[i].message
      if let previous = message.body.append?.prevLog.value, !mayHold(previous) { continue }
      process.requests.open[i].value.isOffered = true
      guard message.body.isReplication else { continue }
      server.offered.add(message)
      hasGrown = true
    }
    if hasGrown { offerOpenRequests() }
  }
}
