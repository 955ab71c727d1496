extension Finding {
  var isAboutLeadersCommit: Bool { [.commitNeedsQuorum, .commitNeedsCurrentTerm].contains(rule) }

  /// The entries that the broken rule compares.
  var disputedEntries: [LogEntry] {
    guard isRefutation else { return values.disputedEntries }
    switch (rule, expected, found) {
    case (.commitNeedsCurrentTerm, _, .term(let term)?):
      return shown.commitIndex.asList.map { LogEntry(index: $0, term: .known(term)) }
    case (.commitNeedsCurrentTerm, _, _), (.commitNeedsQuorum, _, _), (.followerCommitBound, _, _):
      return shown.commitIndex.asList.map { LogEntry(index: $0, term: .unknown) }
    case (.acceptNeedsPrevious, .position(let previous)?, .term(let own)?):
      return [previous.term, own].map { LogEntry(index: previous.index, term: .known($0)) }
    case (.acknowledgedEntryIsKept, .index(let index)?, _), (.restartKeepsLog, .index(let index)?, _),
      (.committedNotTruncated, .index(let index)?, _):
      return [LogEntry(index: index, term: .unknown)]
    default:
      return [expected, found].compactMap { value in
        guard case .position(let entry)? = value else { return nil }
        return LogEntry(index: entry.index, term: .known(entry.term))
      }
    }
  }
}

extension Values {
  fileprivate var disputedEntries: [LogEntry] {
    switch self {
    case .votesForStaleLog(_, let theirs, let own):
      [theirs, own].compactMap { end in end.index.value.map { LogEntry(index: $0, term: end.term) } }
    case .commitsOldTerm(let entry, _): [entry]
    case .leaderLacksCommitted(_, _, _, let index, let term, _):
      [LogEntry(index: index, term: term)]
    case .differentEntriesCommitted(_, let first, let second): [first, second]
    case .entryTermFalls(_, let entry, let previous):
      [LogEntry(index: entry.index.previous, term: .known(previous))]
    case .acknowledgedBehindOther(_, _, let previous, let own):
      ([previous.term] + own.asList).map { LogEntry(index: previous.index, term: .known($0)) }
    case .committedEntryLost(_, _, let index), .committedBeyondVerified(_, let index, _, _),
      .fewCopies(let index, _), .durableEntriesLost(_, let index, _):
      [LogEntry(index: index, term: .unknown)]
    default: []
    }
  }
}
