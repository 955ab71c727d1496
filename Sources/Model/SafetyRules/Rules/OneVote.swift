package import TraceCore

/// Rule 1: a server never lowers its term, and votes for one candidate in a term.
///
/// Raft §5.1, §5.2 and Figure 2 (persistent state). A restart is no exception.
package enum OneVote {
  package static func judge(term: Term, after earlier: Term) -> Support {
    Support(term >= earlier)
  }

  /// Compares two values of votedFor in one term; nil is a vote for nobody.
  package static func judge(vote: ServerID?, after earlier: ServerID?) -> Support {
    guard let vote else { return Support(earlier == nil) }
    return Support(RaftCondition.mayVote(for: vote, votedFor: earlier))
  }
}
