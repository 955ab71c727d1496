package import TraceEvents

/// Rule 1: a server never lowers its term, and votes for one candidate in a term.
///
/// Raft §5.1, §5.2 and Figure 2 (persistent state). A restart is no exception.
package enum OneVote {
  /// What binds a server; nil is a vote for nobody.
  private struct Promise {
    var term = Term.zero
    var vote: ServerID?
  }

  package static func judge(term: Term, after earlier: Term) -> Support {
    decide(Promise(term: term), after: Promise(term: earlier))
  }

  /// Compares two values of votedFor in one term; nil is a vote for nobody.
  package static func judge(vote: ServerID?, after earlier: ServerID?) -> Support {
    decide(Promise(vote: vote), after: Promise(vote: earlier))
  }

  private static func decide(_ promise: Promise, after earlier: Promise) -> Support {
    guard promise.term == earlier.term else { return Support(promise.term > earlier.term) }
    guard let vote = promise.vote else { return Support(earlier.vote == nil) }
    return Support(RaftCondition.mayVote(for: vote, votedFor: earlier.vote))
  }
}
