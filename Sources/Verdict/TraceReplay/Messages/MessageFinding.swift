package import TraceCore

/// A message that breaks a rule of Raft.
package struct MessageFinding {
  /// What must also be true, which only the lines of other servers can show.
  enum Condition {
    /// The server's acknowledgement reached the leader, and so was on disk before the server restarted.
    ///
    /// If `mustBeFirst`, the condition fails when the restarted server acknowledges the entry again.
    case acknowledgementDelivered(Term, LogIndex, mustBeFirst: Bool)
    /// The server's vote reached this candidate.
    case voteDelivered(Term, ServerID)
    /// No leader up to this term can have committed the index.
    case neverCommitted(LogIndex, through: Term)
  }

  package internal(set) var refutation: Refutation
  /// The term of the message.
  package let term: Term
  /// The index that the finding is about; 0 if there is none.
  package internal(set) var index = LogIndex.zero
  /// The number of voters, if a quorum is missing.
  package internal(set) var voterCount = 0
  /// Whether the finding is void if the membership changes.
  var needsFixedMembership = false
  var condition: Condition?
}
