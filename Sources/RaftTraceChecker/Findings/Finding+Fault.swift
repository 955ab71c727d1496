/// Recognizes the faults that the replay and the properties find too, so that each has one wording.
extension Finding {
  /// Nil if the broken rule is about messages, disks, reads or membership, or if the line has other values.
  package var fault: Values? {
    if isRecorded { return values }
    guard isRefutation else { return nil }
    switch (rule, expected, found, shown) {
    case (.voteIsKept, _, _, .sent(let message)) where message.body.comesFromLeader: return nil
    case (.voteIsKept, .server(let first?)?, .server(let second?)?, _),
      (.grantNeedsVote, .server(let first?)?, .server(let second?)?, _):
      return .votesTwice(first: first, second: second)
    case (.leaderKeepsLog, _, _, .truncated(let index)): return .removesAsLeader(index)
    case (.commitNeedsCurrentTerm, .term(let own)?, .term(let term)?, _) where term < own:
      return commit(ofTerm: .known(term))
    case (.commitNeedsCurrentTerm, _, nil, _): return commit(ofTerm: .unknown)
    default: return nil
    }
  }

  /// The term in which the server takes the step; nil if no cited line shows it.
  package var termOfFault: Term? {
    if isRecorded { return term }
    if rule == .commitNeedsCurrentTerm, case .term(let own)? = expected {
      return own
    }
    let own = [shown] + causes.reversed().filter { $0.server == server }.map(\.statement)
    return own.lazy.compactMap { statement in
      switch statement {
      case .sent(let message): message.term.value
      case .countedVote(_, let term), .followsLeader(_, let term): term
      default: statement.ownTerm
      }
    }.first
  }

  private func commit(ofTerm term: Observed<Term>) -> Values? {
    shown.commitIndex.map { .commitsOldTerm(LogEntry(index: $0, term: term), isOnEveryVoter: false) }
  }
}
