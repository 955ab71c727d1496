import TraceCore

/// A higher term that a message brought, until a line shows whether the server has adopted it.
///
/// Raft §5.1 and Figure 2 (All Servers).
struct Adoption {
  /// The message and the state before it, from which the replay resumes if the server ignored the message.
  struct Ignoring {
    var message: Witness
    var state: TermState
    /// Whether the divergence `mayIgnoreAnswers` covers the message.
    var isKnownDivergence: Bool
  }

  var term: Term
  /// The server's term before the message.
  var from: Term
  /// Nil unless the message can be ignored without harm.
  var ignoring: Ignoring?
}

/// The part of a server's state that ends with its term.
struct TermState {
  var term: Term?
  var vote: Observed<ServerID?>
  var voteLine: Witness?
  var role: Role?
  var election: ReplayedElection
  var leadership: ReplayedLeadership
  var following: ReplayedFollowing
  /// Whether a request that the state does not reflect may have changed the log.
  var isBlurred = false

  /// Notes that a message of this term arrived that the state does not reflect.
  mutating func blur() {
    (election.isWhole, leadership.isWhole, following.isWhole) = (false, false, false)
    leadership.reads = []
    isBlurred = role != .leader
  }
}
